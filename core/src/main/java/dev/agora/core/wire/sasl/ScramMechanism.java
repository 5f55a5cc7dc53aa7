package dev.agora.core.wire.sasl;

import dev.agora.core.runtime.RandomSource;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.ScramLogins;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The messages of SCRAM-SHA-256 without channel binding. Confined to its login. Source: RFC 5802 §5 and §7. */
final class ScramMechanism implements Mechanism {
    static final String NAME = "SCRAM-SHA-256";

    private static final int NONCE_BYTES = 18;

    /** A login that is left open holds no more than this. */
    private static final int LONGEST_MESSAGE = 1024;

    private static final Pattern FIRST = Pattern.compile(
            "(?<header>[ny],(?:a=(?<actsAs>[^,]+))?,)(?<bare>n=(?<user>[^,]+),r=(?<nonce>[!-+\\--~]+)(?:,.*)?)");
    private static final Pattern LAST =
            Pattern.compile("(?<signed>c=(?<binding>[^,]+),r=(?<nonce>[^,]+)(?:,.*)?),p=(?<proof>[A-Za-z0-9+/]{43}=)");

    private final ScramLogins logins;
    private final Optional<InetAddress> peer;
    private final String ownNonce;
    private Function<String, Step> next = this::first;

    /** The state after the first message of each side. {@code messages} is the text of both, which the proof covers. */
    private record Begun(String user, String header, String nonce, ScramLogins.Salting salting, String messages) {}

    ScramMechanism(ScramLogins logins, Optional<InetAddress> peer, String ownNonce) {
        this.logins = logins;
        this.peer = peer;
        this.ownNonce = ownNonce;
    }

    static Mechanism begin(ScramLogins logins, Optional<InetAddress> peer, RandomSource random) {
        return new ScramMechanism(logins, peer, Base64.getEncoder().encodeToString(random.bytes(NONCE_BYTES)));
    }

    @Override
    public Step respond(String response) {
        return response.length() > LONGEST_MESSAGE
                ? new Step.Malformed("a message of SCRAM has at most " + LONGEST_MESSAGE + " characters")
                : next.apply(response);
    }

    private Step first(String response) {
        Matcher first = FIRST.matcher(response);
        if (!first.matches()) {
            return new Step.Malformed("the response is no first message of SCRAM without channel binding");
        }
        if (first.group("actsAs") != null && !first.group("actsAs").equalsIgnoreCase(first.group("user"))) {
            return new Step.OtherUser();
        }
        String user = first.group("user").replace("=2C", ",").replace("=3D", "=");
        ScramLogins.Salting salting = logins.salting(user);
        String nonce = first.group("nonce") + ownNonce;
        String challenge = "r=" + nonce + ",s=" + salting.salt() + ",i=" + salting.rounds();
        Begun begun = new Begun(user, first.group("header"), nonce, salting, first.group("bare") + "," + challenge);
        next = last -> last(begun, last);
        return new Step.Challenge(challenge);
    }

    private Step last(Begun begun, String response) {
        Matcher last = LAST.matcher(response);
        String binding = Base64.getEncoder().encodeToString(begun.header.getBytes(StandardCharsets.UTF_8));
        if (!last.matches()
                || !last.group("binding").equals(binding)
                || !last.group("nonce").equals(begun.nonce)) {
            return new Step.Malformed("the response is not the last message of this SCRAM exchange");
        }
        String signed = begun.messages + "," + last.group("signed");
        ScramLogins.Verdict verdict =
                logins.verify(new ScramLogins.Proof(begun.user, begun.salting, signed, last.group("proof")), peer);
        if (!(verdict.outcome() instanceof LoginOutcome.Accepted)) {
            return new Step.Done(verdict.outcome());
        }
        // Neither protocol carries data with a success, so the client answers the signature with nothing (RFC 4422
        // §3.6).
        next = _ -> new Step.Done(verdict.outcome());
        return new Step.Challenge("v=" + verdict.serverSignature());
    }
}
