package dev.agora.core.wire.sasl;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.wire.net.PeerGate;
import dev.agora.core.wire.sasl.Mechanism.Step;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Answers an MTA's authentication requests on one connection, in lines of tab-separated fields (the part of Dovecot's
 * authentication protocol, version 1, that MTAs use). For one thread; blocks while a password is verified.
 */
final class SaslDialogue {
    /** Open logins that are kept. A further one ends the oldest, because Postfix does not tell when its client has left. */
    private static final int MOST_OPEN = 64;

    private static final String BLOCKED = "the address is blocked";

    private final Authenticator accounts;
    private final PeerGate gate;
    private final RandomSource random;
    private final SequencedMap<String, Login> open = new LinkedHashMap<>();

    /** A login in progress, and its client's address. */
    private record Login(Mechanism mechanism, Optional<InetAddress> peer) {}

    /** Verifies by {@code accounts}; clients that {@code gate} keeps out may not log in here either. */
    SaslDialogue(Authenticator accounts, PeerGate gate, RandomSource random) {
        this.accounts = accounts;
        this.gate = gate;
        this.random = random;
    }

    /** What the MTA is told first. */
    String greeting(long process, long connection, String cookie) {
        StringBuilder lines = new StringBuilder("VERSION\t1\t2\n");
        for (String name : Mechanism.names(accounts)) {
            lines.append("MECH\t" + name + (name.equals(ScramMechanism.NAME) ? "\tmutual-auth\n" : "\tplaintext\n"));
        }
        return lines + "SPID\t" + process + "\nCUID\t" + connection + "\nCOOKIE\t" + cookie + "\nDONE\n";
    }

    /** The answer to a line; empty when it needs none. @throws UnavailableException when a password cannot be verified now */
    Optional<String> answer(String line) {
        List<String> fields = Arrays.asList(line.split("\t", -1));
        String id = fields.size() > 1 ? fields.get(1) : "";
        return switch (fields.getFirst()) {
            case "AUTH" -> Optional.of(begin(id, fields));
            case "CONT" -> Optional.of(goOn(id, fields.size() > 2 ? fields.get(2) : ""));
            case "CANCEL" -> {
                open.remove(id);
                yield Optional.empty();
            }
            default -> Optional.empty(); // VERSION, CPID, and what later versions may say.
        };
    }

    private String begin(String id, List<String> fields) {
        Optional<InetAddress> peer;
        try {
            peer = field(fields, "rip=").map(InetAddress::ofLiteral);
        } catch (IllegalArgumentException noAddress) {
            return failed(id, "rip is no address");
        }
        String name = fields.size() > 2 ? LinearText.upper(fields.get(2)) : "";
        Optional<Mechanism> mechanism = Mechanism.begin(name, accounts, peer, random);
        if (mechanism.isEmpty()) {
            return failed(id, "the mechanisms are " + String.join(", ", Mechanism.names(accounts)));
        }
        if (open.size() >= MOST_OPEN) {
            open.pollFirstEntry();
        }
        open.put(id, new Login(mechanism.get(), peer));
        return field(fields, "resp=")
                .filter(response -> !response.isEmpty()) // Exim sends the field empty when its client gave none.
                .map(response -> goOn(id, response))
                .orElseGet(() -> challenge(id, mechanism.get().firstChallenge()));
    }

    private static Optional<String> field(List<String> fields, String name) {
        return fields.stream()
                .filter(field -> field.startsWith(name))
                .map(field -> field.substring(name.length()))
                .findFirst();
    }

    private String goOn(String id, String response) {
        Login login = open.remove(id);
        if (login == null) {
            return failed(id, "no such login is open");
        }
        if (isBlocked(login)) {
            return failed(id, BLOCKED);
        }
        String text;
        try {
            text = DecodedText.ofLogin(Base64.getDecoder().decode(response));
        } catch (IllegalArgumentException malformed) {
            return failed(id, "the response is not in Base64");
        }
        Step step = login.mechanism.respond(text);
        if (isBlocked(login)) { // Guesses that were waiting when the block came get no verdict.
            return failed(id, BLOCKED);
        }
        return switch (step) {
            case Step.Challenge(String next) -> {
                open.put(id, login);
                yield challenge(id, next);
            }
            case Step.Done(LoginOutcome outcome) -> ended(id, outcome);
            case Step.Malformed(String reason) -> failed(id, reason);
            case Step.OtherUser _ -> failed(id, "one user cannot log in as another");
        };
    }

    private boolean isBlocked(Login login) {
        return !login.peer.map(gate::admits).orElse(true);
    }

    private static String challenge(String id, String text) {
        return "CONT\t" + id + "\t" + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private String ended(String id, LoginOutcome outcome) {
        return switch (outcome) {
            // A client of SCRAM can hold its last line back for long.
            case LoginOutcome.Accepted(var user, String account, String credential)
            when accounts.isCurrent(user, credential) -> "OK\t" + id + "\tuser=" + account;
            case LoginOutcome.Accepted _, LoginOutcome.Denied _ -> failed(id, "wrong name or password");
            case LoginOutcome.Unavailable(String reason) -> throw new UnavailableException(reason);
        };
    }

    private static String failed(String id, String reason) {
        return "FAIL\t" + id + "\treason=" + reason.replaceAll("[\\t\\r\\n]", " ");
    }
}
