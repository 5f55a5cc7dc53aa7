package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import java.io.IOException;
import java.util.List;

/** Searches among many signed messages, and mailboxes created one after another. */
final class SearchAndCreate implements Row {
    private static final String WORD = "nightingale";

    /** Each so many messages, one has the word. */
    private static final int RARITY = 100;

    private static final String IN_TEXT = "SEARCH TEXT " + WORD;

    /** As a mail program's search box asks. */
    private static final String IN_LIST = "SEARCH OR SUBJECT " + WORD + " FROM herald";

    /** The index knows the words of an address, but not that they stand together. */
    private static final String BY_ADDRESS = "SEARCH TEXT news@herald.example";

    /** As a mail program looks for a message that it has appended. */
    private static final String BY_ID = "SEARCH HEADER Message-ID <" + WORD + "@herald.example>";

    /** As a mail program fills the folder of a tag. */
    private static final String BY_KEYWORD = "SEARCH KEYWORD $Work";

    private static final int SEARCHES = 5;
    private static final double SECOND_MILLIS = 1e3;

    @Override
    public String name() {
        return "search";
    }

    /** Milliseconds of the first search, while the index is behind, and of later ones; mailboxes created in a second. */
    private record Found(
            double first,
            double search,
            double inList,
            double byAddress,
            double byId,
            double byKeyword,
            double create) {}

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Found theirs = measure(stage, stage.dovecot());
        Found ours = measure(stage, Stage.door(stage.agora(1).getFirst()));
        String what = "SEARCH TEXT over " + Figure.number(stage.scale().searched());
        return List.of(
                Figure.of(what + ", right after their delivery", "ms", theirs.first(), ours.first(), Bar.NONE),
                Figure.of(what + ", later", "ms", theirs.search(), ours.search(), Bar.atMost(ours.search(), 20, "ms")),
                Figure.of("`SEARCH OR SUBJECT … FROM …`, later", "ms", theirs.inList(), ours.inList(), Bar.NONE),
                Figure.of("`SEARCH TEXT` for an address, later", "ms", theirs.byAddress(), ours.byAddress(), Bar.NONE),
                Figure.of("`SEARCH HEADER Message-ID …`, later", "ms", theirs.byId(), ours.byId(), Bar.NONE),
                Figure.of("`SEARCH KEYWORD …`, later", "ms", theirs.byKeyword(), ours.byKeyword(), Bar.NONE),
                Figure.of(
                        stage.scale().created() + " × CREATE",
                        "/s",
                        theirs.create(),
                        ours.create(),
                        Bar.atLeast(ours.create(), 300, "/s")));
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
            double inList = median(session, IN_LIST, messages);
            double byAddress = median(session, BY_ADDRESS, messages);
            double byId = median(session, BY_ID, 0);
            session.command("STORE 1:" + messages / RARITY + " +FLAGS.SILENT ($Work)");
            double byKeyword = median(session, BY_KEYWORD, messages / RARITY);
            Times create = new Times();
            create.take(() -> {
                for (int number = 0; number < stage.scale().created(); number++) {
                    session.command("CREATE folder" + number);
                }
            });
            return new Found(
                    first.median(),
                    inText,
                    inList,
                    byAddress,
                    byId,
                    byKeyword,
                    stage.scale().created() * SECOND_MILLIS / create.median());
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
