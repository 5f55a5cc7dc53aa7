package dev.agora.core.bootstrap.files;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Flags in a Maildir's file names: capitals for those that all know, {@code a} to {@code z} for the folder's keywords in {@code dovecot-keywords}. */
final class MaildirFlags {
    private static final String FILE = "dovecot-keywords";
    private static final String BYTE_ORDER_MARK = "^\\xEF\\xBB\\xBF";
    private static final int LETTERS = 26;
    /**
     * Windows allows no colon: mail programs write {@code ;} or {@code !} for it, and programs that copy files one of the others. The flags end at a comma,
     * as in Dovecot, or at a suffix such as {@code .gz}.
     */
    private static final Pattern INFO = Pattern.compile(".+(?:[:;!\\uF022\\uF03A]|%3A|_(?=2,[A-Za-z]*$))2,([^,.]*).*");

    private static final Map<Character, String> CAPITALS = Map.of(
            'D', "\\Draft", 'F', "\\Flagged", 'P', "$Forwarded", 'R', "\\Answered", 'S', "\\Seen", 'T', "\\Deleted");

    private final List<String> keywords;
    private boolean hasNewKeywords;

    private MaildirFlags(List<String> keywords) {
        this.keywords = keywords;
    }

    /** Those of a folder that is new. */
    static MaildirFlags none() {
        return new MaildirFlags(new ArrayList<>());
    }

    /** Those of a folder. The reader is told of keywords in Courier's form, which are not read, and of letters of these files that have no keyword. */
    static MaildirFlags read(Path folder, List<Path> files, MailSource.Reader reader) throws IOException {
        Path courier = folder.resolve("courierimapkeywords/:list");
        if (Files.exists(courier) && Files.size(courier) > 1 && !Files.exists(folder.resolve(FILE))) {
            reader.leftOut(
                    courier.toString(),
                    "Courier's keywords are not read; Dovecot's courier-dovecot-migrate.pl converts them before the first import");
        }
        MaildirFlags flags = read(folder);
        Path file = folder.resolve(FILE);
        boolean isToldOf = Files.exists(file) && Links.isForeign(file);
        if (!isToldOf && files.stream().anyMatch(flags::lacksKeywordOf)) {
            reader.leftOut(file.toString(), "it lacks keywords that messages have, so they come without these");
        }
        return flags;
    }

    /** Those of a folder's file, whose lines are {@code NUMBER KEYWORD}. */
    static MaildirFlags read(Path folder) throws IOException {
        List<String> keywords = new ArrayList<>();
        Path file = folder.resolve(FILE);
        if (Files.isRegularFile(file) && !Links.isForeign(file)) {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).replaceFirst(BYTE_ORDER_MARK, "");
            for (String line : text.split("\n", -1)) {
                String[] words = line.strip().split(" ", 2);
                if (words.length == 2 && words[0].matches("\\d{1,2}")) {
                    int number = Integer.parseInt(words[0]);
                    while (keywords.size() <= number) {
                        keywords.add("");
                    }
                    keywords.set(number, words[1]);
                }
            }
        }
        return new MaildirFlags(keywords);
    }

    /** The flags that a file name has behind {@code :2,}. */
    List<String> of(String fileName) {
        List<String> flags = new ArrayList<>();
        for (char letter : info(fileName).toCharArray()) {
            keyword(letter).ifPresent(flags::add);
            Optional.ofNullable(CAPITALS.get(letter)).ifPresent(flags::add);
        }
        return flags;
    }

    private boolean lacksKeywordOf(Path message) {
        return info(message.getFileName().toString())
                .chars()
                .anyMatch(letter ->
                        letter >= 'a' && letter <= 'z' && keyword(letter).isEmpty());
    }

    private static String info(String fileName) {
        Matcher info = INFO.matcher(fileName);
        return info.matches() ? info.group(1) : "";
    }

    private Optional<String> keyword(int letter) {
        return Optional.of(letter - 'a')
                .filter(number -> number >= 0 && number < keywords.size())
                .map(keywords::get)
                .filter(name -> !name.isEmpty());
    }

    /** The letters for flags, in order; {@code lost} gets keywords for which there is no letter left. */
    String letters(Collection<String> flags, Collection<String> lost) {
        SortedSet<Character> letters = new TreeSet<>();
        for (String flag : flags) {
            CAPITALS.keySet().stream()
                    .filter(capital -> flag.equalsIgnoreCase(CAPITALS.get(capital)))
                    .findFirst()
                    .or(() -> number(flag).map(number -> (char) ('a' + number)))
                    .ifPresentOrElse(letters::add, () -> lost.add(flag));
        }
        return letters.stream().map(String::valueOf).collect(Collectors.joining());
    }

    private Optional<Integer> number(String keyword) {
        for (int number = 0; number < keywords.size(); number++) {
            if (keywords.get(number).equalsIgnoreCase(keyword)) {
                return Optional.of(number);
            }
        }
        if (keywords.size() >= LETTERS) {
            return Optional.empty();
        }
        keywords.add(keyword);
        hasNewKeywords = true;
        return Optional.of(keywords.size() - 1);
    }

    /** Writes the keywords into a folder, durably, when some were added. */
    void write(Path folder) throws IOException {
        if (!hasNewKeywords) {
            return;
        }
        StringBuilder lines = new StringBuilder();
        for (int number = 0; number < keywords.size(); number++) {
            if (!keywords.get(number).isEmpty()) {
                lines.append(number).append(' ').append(keywords.get(number)).append('\n');
            }
        }
        DurableFiles.replace(folder.resolve(FILE), lines.toString().getBytes(StandardCharsets.ISO_8859_1));
        hasNewKeywords = false;
    }
}
