package dev.agora.distribution.attacks;

import static dev.agora.distribution.attacks.Attacker.UTF8;
import static dev.agora.distribution.attacks.Attacker.joined;

import dev.agora.distribution.LineConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Mail and requests that take long to read, so that others wait for a processor or for the search index (ADR 117). */
final class TimeAttacks {
    private static final int AT_ONCE = 16;
    private static final int CONNECTIONS = 50;
    private static final String MULTIPART = "MIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n";

    /** Accents in the wrong order, which normalization sorts by insertion. */
    private static final String ACCENTS = UTF8 + "\r\n" + ("\u0301".repeat(256) + "\u0316".repeat(256)).repeat(1_950);

    static final List<Attack> ALL = List.of(
            new Attack(
                    "padded-boundary",
                    "from anybody: 32 nested parts, and 40 MB of blanks behind the last boundary",
                    TimeAttacks::paddedBoundary),
            new Attack(
                    "accents-mail",
                    "from anybody: one mail with a million accents, to 100 sub-addresses",
                    attacker -> deliverAndSearch(attacker, ACCENTS, 100)),
            new Attack(
                    "sigmas-mail",
                    "from anybody: addresses made of `Σ`, 32 mails, each to 100 sub-addresses of a user who is away",
                    TimeAttacks::sigmas),
            new Attack(
                    "accents-search",
                    "16 sessions each send 99 searches of that text at once",
                    TimeAttacks::accentsSearch),
            new Attack(
                    "header-phrases", "16 queries for 23,000 phrases in a header of 1 MB", TimeAttacks::headerPhrases),
            new Attack(
                    "parameters",
                    "16 sessions fetch the structure of a mail with 3,700 long parameters",
                    TimeAttacks::parameters),
            new Attack(
                    "near-boundaries",
                    "16 sessions fetch the structure of a mail with five million lines like boundaries",
                    TimeAttacks::nearBoundaries),
            new Attack(
                    "near-phrases",
                    "16 queries for a phrase of 400 words that eight long texts nearly have",
                    TimeAttacks::nearPhrases),
            new Attack(
                    "endless-header", "16 sessions fetch ten fields of a header of 40 MB", TimeAttacks::endlessHeader),
            new Attack(
                    "soft-breaks",
                    "16 sessions fetch one octet that stands behind 40 MB of line breaks",
                    TimeAttacks::softBreaks),
            new Attack(
                    "enclosed-breaks",
                    "16 drafts with 30 parts, each an enclosed message that is 40 MB of line breaks",
                    TimeAttacks::enclosedBreaks),
            new Attack(
                    "repeated-text",
                    "16 clients write drafts with 1,000 parts that name one text of 50,000 lines",
                    TimeAttacks::repeatedText),
            new Attack(
                    "empty-html",
                    "from anybody: 16 mails with 10 MB of HTML that shows nothing",
                    TimeAttacks::emptyHtml),
            new Attack(
                    "many-flags",
                    "200 sessions search 32,768 messages for a flag that they name 1,000 times",
                    TimeAttacks::manyFlags),
            new Attack(
                    "pipelined-http",
                    "from anybody: 50 connections send 2,000 requests at a time",
                    TimeAttacks::pipelinedHttp),
            new Attack(
                    "small-chunks",
                    "from anybody: 50 connections send a body in chunks of one letter",
                    TimeAttacks::smallChunks),
            new Attack(
                    "small-frames",
                    "50 WebSockets send 9,000 texts of one letter at a time",
                    TimeAttacks::smallFrames));

    private TimeAttacks() {}

    private static void paddedBoundary(Attacker attacker) throws Exception {
        deliverAndSearch(attacker, nested("x\r\n--b00--" + " ".repeat(40_000_000)), 5);
    }

    /** The search only spares the wait until the index comes to the mail by itself. */
    private static void deliverAndSearch(Attacker attacker, String message, int recipients) throws Exception {
        String reply = attacker.deliver(message, recipients);
        attacker.strike(
                1, _ -> reply + ", then " + attacker.call("Email/query", Map.of("filter", Map.of("text", "x"))));
    }

    private static void nearBoundaries(Attacker attacker) throws Exception {
        attacker.append("", nested("--zzz--\r\n".repeat(5_000_000)), 1);
        attacker.repeat(AT_ONCE, "FETCH 1:2 BODYSTRUCTURE");
    }

    /** The subject is too long for a stored summary, so each reader parses the message again. */
    private static String nested(String text) {
        return "Subject: " + "x".repeat(17_000) + "\r\nMIME-Version: 1.0\r\n"
                + joined(
                        32,
                        depth -> "Content-Type: multipart/mixed; boundary=b%02d\r\n\r\n--b%02d\r\n"
                                .formatted(depth, depth))
                + "\r\n" + text;
    }

    private static void sigmas(Attacker attacker) throws Exception {
        attacker.strike(
                1,
                _ -> attacker.call(
                        "VacationResponse/set",
                        Map.of("update", Map.of("singleton", Map.of("isEnabled", true, "textBody", "Away.")))));
        String header = "To:" + (" " + "Σ".repeat(1_000) + "@x,\r\n").repeat(31) + " y@x\r\n";
        attacker.strike(32, client -> attacker.deliver(header + "\r\n" + client, 100));
    }

    private static void accentsSearch(Attacker attacker) throws Exception {
        attacker.append("", ACCENTS, 0);
        attacker.awaitIndexed();
        attacker.repeat(AT_ONCE, "SEARCH BODY !" + "\r\nu SEARCH BODY !".repeat(98));
    }

    private static void headerPhrases(Attacker attacker) throws Exception {
        attacker.append("", ("x: " + "a ".repeat(60_000) + "b\r\n").repeat(8) + "\r\nx", 0);
        attacker.awaitIndexed();
        var conditions = Collections.nCopies(137, Map.of("header", List.of("x", "b ".repeat(169) + "c")));
        attacker.strike(
                AT_ONCE,
                _ -> attacker.call(
                        "Email/query", Map.of("filter", Map.of("operator", "OR", "conditions", conditions))));
    }

    private static void parameters(Attacker attacker) throws Exception {
        String part = "--b\r\nContent-Type: text/plain"
                + joined(64, number -> ";\r\n p" + number + "*123456789".repeat(95) + "x=ä") + "\r\n\r\nx\r\n";
        attacker.append("", MULTIPART + part.repeat(58) + "--b--\r\n", 0);
        attacker.repeat(AT_ONCE, "FETCH 1 BODYSTRUCTURE");
    }

    private static void nearPhrases(Attacker attacker) throws Exception {
        attacker.append("", "\r\n" + ("a ".repeat(399) + "b ").repeat(1_250), 3);
        attacker.awaitIndexed();
        attacker.strike(
                AT_ONCE,
                _ -> attacker.call("Email/query", Map.of("filter", Map.of("body", "\"" + "a ".repeat(400) + "\""))));
    }

    private static void endlessHeader(Attacker attacker) throws Exception {
        attacker.append("", "a:\r\n".repeat(10_000_000), 0);
        fetchTen(attacker, number -> "BODY.PEEK[HEADER.FIELDS (x" + number + ")]");
    }

    private static void softBreaks(Attacker attacker) throws Exception {
        attacker.append(
                "", UTF8 + "Content-Transfer-Encoding: quoted-printable\r\n\r\n" + "=\r\n".repeat(13_000_000) + "x", 0);
        fetchTen(attacker, number -> "BINARY.PEEK[1]<0." + (number + 1) + ">");
    }

    private static void fetchTen(Attacker attacker, IntFunction<String> item) throws Exception {
        attacker.repeat(AT_ONCE, "FETCH 1 (" + String.join(" ", Attacker.listOf(10, item)) + ")");
    }

    private static void enclosedBreaks(Attacker attacker) throws Exception {
        String header =
                "MIME-Version: 1.0\r\nContent-Type: message/rfc822\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n";
        attacker.append("", header + "=\r\n".repeat(13_000_000), 0);
        String part = attacker.post(List.of(attacker.invocation("Email/get", Map.of("ids", List.of("e1")), "c")))
                .requiredAt("/list/0/attachments/0/blobId")
                .asText();
        writeDrafts(attacker, Map.of("attachments", Collections.nCopies(30, Map.of("blobId", part))));
    }

    private static void repeatedText(Attacker attacker) throws Exception {
        var parts = Map.of("type", "multipart/mixed", "subParts", Collections.nCopies(1_000, Map.of("partId", "t")));
        writeDrafts(
                attacker,
                Map.of("bodyStructure", parts, "bodyValues", Map.of("t", Map.of("value", "\n".repeat(50_000)))));
    }

    private static void writeDrafts(Attacker attacker, Map<String, ?> content) throws InterruptedException {
        Map<String, Object> draft = new HashMap<>(content);
        draft.put("mailboxIds", Map.of("m1", true));
        attacker.strike(
                AT_ONCE, Integer.MAX_VALUE, _ -> attacker.call("Email/set", Map.of("create", Map.of("c", draft))));
    }

    private static void emptyHtml(Attacker attacker) throws Exception {
        String part = "--b\r\nContent-Type: text/html\r\n\r\n<a alt=\"" + "&zzzzzz".repeat(18_000) + "\">\r\n";
        String message = MULTIPART + part.repeat(80) + "--b--\r\n";
        attacker.strike(AT_ONCE, client -> attacker.deliver(message + client, 1));
    }

    private static void manyFlags(Attacker attacker) throws Exception {
        attacker.append("\\Seen", "\r\nx", 0);
        attacker.append("", "\r\ny", 14);
        attacker.repeat(200, "SEARCH RETURN (COUNT)" + " SEEN".repeat(1_000));
    }

    private static void pipelinedHttp(Attacker attacker) throws Exception {
        int requests = 2_000;
        String request = "GET /x HTTP/1.1\r\nHost:a\r\n";
        List<LineConnection> connections = new ArrayList<>();
        while (connections.size() < CONNECTIONS) {
            connections.add(attacker.encrypted());
        }
        attacker.strike(CONNECTIONS, Integer.MAX_VALUE, client -> {
            connections.get(client).write((request + "\r\n").repeat(requests - 1) + request);
            for (int answered = 0; answered < requests; ) {
                answered += connections.get(client).read().isEmpty() ? 1 : 0;
            }
            return "ok";
        });
    }

    private static void smallChunks(Attacker attacker) throws Exception {
        String chunks = "1\r\nx\r\n".repeat(10_000) + "1\r\nx";
        attacker.strike(CONNECTIONS, _ -> {
            LineConnection connection = attacker.encrypted();
            connection.write("POST /x HTTP/1.1\r\nHost:a\r\nTransfer-Encoding: chunked\r\n");
            while (!Thread.interrupted()) {
                connection.write(chunks);
            }
            return "unfinished";
        });
    }

    /** Frames as in RFC 6455 §5.2, with a mask of zeros. The last is a ping with the end of the line, so its pong ends the answers. */
    private static void smallFrames(Attacker attacker) throws Exception {
        String frames = "\u0081\u0081\0\0\0\0x".repeat(9_000) + "\u0089\u0082\0\0\0\0";
        List<LineConnection> sockets = new ArrayList<>();
        while (sockets.size() < CONNECTIONS) {
            LineConnection socket = attacker.http(
                    "GET /jmap/ws HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Protocol: jmap",
                    "");
            String line = socket.read();
            if (!line.contains(" 101 ")) {
                throw new IOException("no WebSocket was opened: " + line);
            }
            while (!line.isEmpty()) {
                line = socket.read();
            }
            sockets.add(socket);
        }
        attacker.strike(CONNECTIONS, Integer.MAX_VALUE, client -> {
            sockets.get(client).write(frames);
            var _ = sockets.get(client).read();
            return "ok";
        });
    }
}
