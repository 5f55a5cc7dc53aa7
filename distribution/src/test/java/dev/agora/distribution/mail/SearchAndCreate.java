package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Searches among many signed messages, and mailboxes created one after another. */
final class SearchAndCreate implements Row {
    private static final String WORD = "nightingale";

    /** Each so many messages, one has the word. */
    private static final int RARITY = 100;

    private static final String IN_TEXT = "SEARCH TEXT " + WORD;

    /** Searches of mail programs: the search box, a contact, an appended message, a tag, and a filter for lists. */
    private static final List<Search> OTHERS = List.of(
            new Search("`SEARCH OR SUBJECT … FROM …`", "SEARCH OR SUBJECT " + WORD + " FROM herald", RARITY),
            new Search("`SEARCH TEXT` for an address", "SEARCH TEXT news@herald.example", RARITY),
            new Search("`SEARCH HEADER Message-ID …`", "SEARCH HEADER Message-ID <" + WORD + "@herald.example>", 0),
            new Search("`SEARCH KEYWORD …`", "SEARCH KEYWORD $Work", 1),
            new Search("`SEARCH HEADER List-Id \"\"`", "SEARCH HEADER List-Id \"\"", 0));

    private static final int SEARCHES = 5;
    private static final double SECOND_MILLIS = 1e3;

    @Override
    public String name() {
        return "search";
    }

    /** Milliseconds of the first search, while the index is behind, and of later ones; mailboxes created in a second. */
    private record Found(double first, double search, Map<Search, Double> others, double create) {}

    /** A search that finds {@code hits} among each {@link #RARITY} messages. */
    private record Search(String name, String command, int hits) {}

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Found theirs = measure(stage, stage.dovecot());
        Found ours = measure(stage, Stage.door(stage.agora(1).getFirst()));
        String what = "SEARCH TEXT over " + Figure.number(stage.scale().searched());
        List<Figure> figures = new ArrayList<>(List.of(
                Figure.of(what + ", right after their delivery", "ms", theirs.first(), ours.first(), Bar.NONE),
                Figure.of(
                        what + ", later", "ms", theirs.search(), ours.search(), Bar.atMost(ours.search(), 20, "ms"))));
        for (Search search : OTHERS) {
            figures.add(Figure.of(
                    search.name + ", later",
                    "ms",
                    theirs.others.getOrDefault(search, Double.NaN),
                    ours.others.getOrDefault(search, Double.NaN),
                    Bar.NONE));
        }
        figures.add(Figure.of(
                stage.scale().created() + " × CREATE",
                "/s",
                theirs.create(),
                ours.create(),
                Bar.atLeast(ours.create(), 300, "/s")));
        return figures;
    }

    private static Found measure(Stage stage, Door server) throws Exception {
        String account = Stage.accounts().getFirst();
        int messages = stage.scale().searched();
        LmtpLoad.fill(
                server,
                account,
                messages,
                number -> Letters.signatures(number)
                        + stage.letters()
                                .next(
                                        account,
                                        Letters.USUAL_BYTES,
                                        number % RARITY == 0 ? "A " + WORD + " sang." : "Nothing sang."));
        try (Imap session = server.open(account)) {
            Times first = new Times();
            first.take(() -> search(session, IN_TEXT, messages / RARITY));
            stage.pass(stage.scale().warmUp());
            double inText = median(session, IN_TEXT, messages / RARITY);
            session.command("STORE 1:" + messages / RARITY + " +FLAGS.SILENT ($Work)");
            Map<Search, Double> others = new HashMap<>();
            for (Search search : OTHERS) {
                others.put(search, median(session, search.command, messages / RARITY * search.hits));
            }
            Times create = new Times();
            create.take(() -> {
                for (int number = 0; number < stage.scale().created(); number++) {
                    session.command("CREATE folder" + number);
                }
            });
            return new Found(first.median(), inText, others, stage.scale().created() * SECOND_MILLIS / create.median());
        }
    }

    private static double median(Imap session, String command, int expected) throws IOException {
        Times times = new Times();
        for (int round = 0; round < SEARCHES; round++) {
            times.take(() -> search(session, command, expected));
        }
        return times.median();
    }

    private static void search(Imap session, String command, int expected) throws IOException {
        List<String> answers = session.command(command);
        int found = answers.stream()
                .filter(answer -> answer.startsWith("* SEARCH"))
                .mapToInt(answer -> answer.split(" ").length - 2)
                .sum();
        if (found != expected) {
            throw new IOException(command + " found " + found + " messages instead of " + expected);
        }
    }
}
