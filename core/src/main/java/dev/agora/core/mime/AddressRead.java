package dev.agora.core.mime;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads address lists leniently and at most {@value #MOST} of them (RFC 5322 §3.4). */
final class AddressRead {
    static final int MOST = 4096;

    /**
     * Some senders leave the comma of "Doe, Jane" or a colon in an encoded word, against RFC 2047 §5. It is taken as a part of the name only where a strict reader would
     * find no address before it.
     */
    private static final Pattern ENCODED_NAME =
            Pattern.compile("=\\?[\\w-]++\\?[qQ]\\?[\\w=.!&'-]*+[,:][\\w=.!&'-]*+\\?=");

    /** A blank in place of the comma before another address in angle brackets. */
    private static final Pattern BEFORE_NEXT = Pattern.compile("[ \\t]++(?=(?:\"[^\"\\\\]*+\")?[^,;:<(\"]*+<)");

    private final FieldReader reader;
    private final List<Address> addresses = new ArrayList<>();
    private boolean inGroup;

    /** Whether one of the words gathered so far was quoted. */
    private boolean hasQuotes;

    private AddressRead(String text) {
        reader = new FieldReader(text);
    }

    /** Reads the value of a field. */
    static List<Address> parse(String text) {
        return new AddressRead(text).list();
    }

    private List<Address> list() {
        while (!reader.atEnd() && addresses.size() < MOST) {
            one();
        }
        if (inGroup) {
            addresses.add(Address.groupEnd());
        }
        return List.copyOf(addresses);
    }

    /** Reads to the next separator: words gather until a special character says what they were. */
    private void one() {
        List<String> words = new ArrayList<>();
        String comment = "";
        hasQuotes = false;
        while (true) {
            String seen = reader.blanks();
            comment = seen.isEmpty() ? comment : seen;
            if (reader.atEnd()) {
                bare(words, comment);
                return;
            }
            char next = reader.peek();
            switch (next) {
                case ',', ';' -> {
                    reader.take();
                    bare(words, comment);
                    if (next == ';' && inGroup) {
                        addresses.add(Address.groupEnd());
                        inGroup = false;
                    }
                    return;
                }
                case ':' -> {
                    reader.take();
                    if (!inGroup) {
                        addresses.add(Address.groupStart(String.join(" ", words)));
                        inGroup = true;
                    }
                    return;
                }
                case '<' -> {
                    reader.take();
                    angle(String.join(" ", words));
                    return;
                }
                default -> word(words, next);
            }
        }
    }

    private void word(List<String> words, char next) {
        hasQuotes |= next == '"';
        String word = switch (next) {
            case '"' -> reader.quoted();
            case '=' -> words.isEmpty() ? reader.matching(ENCODED_NAME).orElseGet(this::atom) : atom();
            default -> atom();
        };
        if (!word.isEmpty()) {
            words.add(word);
        }
    }

    private String atom() {
        StringBuilder out = new StringBuilder();
        out.append(reader.take());
        // RFC 5322 §3.4.1: a domain in brackets may have colons.
        boolean inBrackets = false;
        while (!reader.atEnd() && " \t\"(),;<".indexOf(reader.peek()) < 0 && (inBrackets || reader.peek() != ':')) {
            char next = reader.take();
            inBrackets = inBrackets ? next != ']' : next == '[' && out.charAt(out.length() - 1) == '@';
            out.append(next);
        }
        return out.toString();
    }

    private void angle(String name) {
        reader.skip('<'); // Some programs put brackets around an address that has them.
        StringBuilder path = new StringBuilder();
        while (!reader.atEnd() && reader.peek() != '>') {
            reader.blanks();
            if (reader.peek() == '"') {
                path.append(reader.quoted());
            } else if (!reader.atEnd() && reader.peek() != '>') {
                path.append(reader.take());
            }
        }
        reader.skip('>');
        String text = path.toString();
        int route = text.startsWith("@") ? text.indexOf(':') : -1;
        add(text.substring(0, Math.max(0, route)), text.substring(route + 1), name);
        if (reader.matching(BEFORE_NEXT).isEmpty()) {
            reader.untilAny(",;");
            reader.skip(',');
        }
    }

    private void bare(List<String> words, String comment) {
        if (words.isEmpty()) {
            return;
        }
        String text = glued(words);
        List<String> apart = List.of(text.split(" ", MOST - addresses.size()));
        // Some senders put only a blank between addresses.
        boolean isList = !hasQuotes && apart.stream().allMatch(word -> word.contains("@"));
        List<String> found = isList ? apart : List.of(text);
        found.subList(0, found.size() - 1).forEach(address -> add("", address, ""));
        add("", found.getLast(), comment); // Given to each, a long comment would fill the heap.
    }

    /** RFC 5322 §4.4: blanks may stand around the dots and the at sign of an address. */
    private static String glued(List<String> words) {
        StringBuilder text = new StringBuilder();
        boolean isOpen = true;
        for (String word : words) {
            boolean isGlued = isOpen || word.startsWith(".") || word.startsWith("@");
            text.append(isGlued ? "" : " ").append(word);
            isOpen = word.endsWith(".") || word.endsWith("@");
        }
        return text.toString();
    }

    private void add(String route, String address, String name) {
        Optional<String> shown = name.isEmpty() ? Optional.empty() : Optional.of(name);
        int at = address.lastIndexOf('@');
        // RFC 9051 §7.5.2: a missing host is an empty text, for NIL would begin a group.
        String mailbox = at < 0 ? address : address.substring(0, at);
        String host = at < 0 ? "" : address.substring(at + 1);
        addresses.add(new Address(
                shown,
                route.isEmpty() ? Optional.empty() : Optional.of(route),
                Optional.of(mailbox),
                Optional.of(host)));
    }
}
