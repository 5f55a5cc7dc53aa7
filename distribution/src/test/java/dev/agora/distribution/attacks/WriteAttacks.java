package dev.agora.distribution.attacks;

import static dev.agora.distribution.attacks.Attacker.listOf;
import static dev.agora.distribution.attacks.Attacker.ok;

import dev.agora.distribution.Imap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes that take long to apply, or that take far more of the disks than of the quota (ADR 117, ADR 118). */
final class WriteAttacks {
    private static final int MAILBOXES = 9_000;
    private static final int GROUP_SIZE = 99;
    private static final int GROUPS = MAILBOXES / GROUP_SIZE;
    private static final int LARGE_OCTETS = 40_000_000;

    static final List<Attack> ALL = List.of(
            new Attack(
                    "heavy-flags",
                    "48 sessions on three nodes flag mail that is in 100 mailboxes with 100 long keywords",
                    Attack.Target.THREE_NODES,
                    WriteAttacks::heavyFlags),
            new Attack(
                    "wide-flags", "16 sessions flag 90 messages that are in 9,000 mailboxes", WriteAttacks::wideFlags),
            new Attack(
                    "one-hash",
                    "a session flags 512 messages whose sets of keywords have one hash code",
                    WriteAttacks::oneHash),
            new Attack(
                    "taken-role",
                    "16 sessions ask for a second trash, among 9,000 such mailboxes",
                    WriteAttacks::takenRole),
            new Attack(
                    "wide-thread",
                    "16 sessions append 250 messages each to a thread that is in 9,000 mailboxes",
                    WriteAttacks::wideThread),
            new Attack(
                    "tiny-copies",
                    "a message of one octet with 127 long keywords, copied without end",
                    WriteAttacks::tinyCopies),
            new Attack("open-appends", "60 appends of 40 MB that never end", WriteAttacks::openAppends),
            new Attack(
                    "derived-blobs",
                    "60 blobs, each made of a stored one of 40 MB and one more letter",
                    WriteAttacks::derivedBlobs));

    private WriteAttacks() {}

    /** Puts a message into the inbox and into each group of new mailboxes, which are named by their numbers. */
    private static void spread(Attacker attacker, int groups, List<String> keywords, IntFunction<String> messageId)
            throws Exception {
        List<String> mailboxes =
                attacker.create("Mailbox", groups * GROUP_SIZE, number -> Map.of("name", "box" + number));
        List<String> emails = attacker.create(
                "Email",
                groups,
                group -> Map.of(
                        "messageId", List.of(messageId.apply(group)),
                        "keywords", setOf(keywords.stream()),
                        "mailboxIds", Map.of("m1", true)));
        // Afterwards, for no message joins a thread that is wide already (ADR 144).
        for (int group = 0; group < groups; group++) {
            List<String> own = mailboxes.subList(group * GROUP_SIZE, (group + 1) * GROUP_SIZE);
            var patch = Map.of("mailboxIds", setOf(Stream.concat(Stream.of("m1"), own.stream())));
            var _ = attacker.post(List.of(
                            attacker.invocation("Email/set", Map.of("update", Map.of(emails.get(group), patch)), "c")))
                    .requiredAt("/updated/" + emails.get(group));
        }
    }

    private static Map<String, Boolean> setOf(Stream<String> names) {
        return names.collect(Collectors.toMap(name -> name, _ -> true));
    }

    /** Keywords that differ only at their ends take long to compare. */
    private static void spreadKeywords(Attacker attacker, int groups) throws Exception {
        spread(attacker, groups, listOf(100, number -> "k".repeat(250) + number), group -> group + "@x");
    }

    private static void heavyFlags(Attacker attacker) throws Exception {
        int groups = 16;
        spreadKeywords(attacker, groups);
        List<Imap> sessions = new ArrayList<>();
        for (int client = 0; client < 48; client++) {
            sessions.add(attacker.imap());
            sessions.getLast().command("SELECT box" + client % groups * GROUP_SIZE);
        }
        toggle(attacker, sessions);
    }

    private static void wideFlags(Attacker attacker) throws Exception {
        spread(attacker, GROUPS, List.of(), group -> group + "@x");
        List<Imap> sessions = new ArrayList<>();
        for (int client = 0; client < 16; client++) {
            sessions.add(attacker.imap());
        }
        toggle(attacker, sessions);
    }

    private static void toggle(Attacker attacker, List<Imap> sessions) throws InterruptedException {
        attacker.strike(sessions.size(), Integer.MAX_VALUE, client -> {
            sessions.get(client).command("STORE 1:* +FLAGS.SILENT (f" + client + ")");
            return ok(sessions.get(client), "STORE 1:* -FLAGS.SILENT (f" + client + ")");
        });
    }

    /** In Java, {@code a~} and {@code b_} have the same hash code. */
    private static void oneHash(Attacker attacker) throws Exception {
        IntFunction<String> keyword =
                number -> "k".repeat(200) + Attacker.joined(9, bit -> (number >> bit & 1) == 0 ? "a~" : "b_");
        attacker.append(String.join(" ", listOf(126, number -> "k".repeat(200) + number)), "x", 9);
        Imap session = attacker.imap();
        for (int number = 0; number < 512; number++) {
            session.command("STORE " + (number + 1) + " +FLAGS.SILENT (" + keyword.apply(number) + ")");
        }
        toggle(attacker, List.of(session));
    }

    private static void takenRole(Attacker attacker) throws Exception {
        spreadKeywords(attacker, GROUPS);
        attacker.repeat(16, "NOOP" + "\r\nu CREATE x (USE (\\Trash))".repeat(3));
    }

    private static void wideThread(Attacker attacker) throws Exception {
        spread(attacker, GROUPS, List.of(), _ -> "wide@x");
        String message = "Message-ID: <wide@x>\r\n\r\n";
        attacker.repeat(16, "APPEND Junk" + (" {" + message.length() + "+}\r\n" + message).repeat(250));
    }

    private static void tinyCopies(Attacker attacker) throws Exception {
        attacker.append(String.join(" ", Attacker.longKeywords(127)), "x", 8);
        for (int round = 0; round < 3; round++) {
            attacker.repeat(4, "COPY 1:256 Junk");
        }
    }

    private static void openAppends(Attacker attacker) throws Exception {
        String beginning = "a APPEND INBOX {" + (LARGE_OCTETS + 100) + "+}\r\n" + "x".repeat(LARGE_OCTETS);
        attacker.strike(2, 30, _ -> attacker.sendAndStall(beginning));
    }

    private static void derivedBlobs(Attacker attacker) throws Exception {
        attacker.append("", "\r\n" + ("x".repeat(98) + "\r\n").repeat(LARGE_OCTETS / 100), 0);
        String blob = attacker.post(
                        List.of(attacker.invocation("Email/get", Map.of("properties", List.of("blobId")), "c")))
                .requiredAt("/list/0/blobId")
                .asText();
        AtomicInteger made = new AtomicInteger();
        attacker.strike(2, 30, _ -> {
            var data = List.of(Map.of("data:asText", Integer.toString(made.incrementAndGet())), Map.of("blobId", blob));
            return attacker.call("Blob/upload", Map.of("create", Map.of("c", Map.of("data", data))));
        });
    }
}
