package dev.agora.core.wire.lmtp;

import dev.agora.core.fuzz.Pieces;
import dev.agora.core.mail.DeliveryService.Delivered;
import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Allowance;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A client of LMTP that says anything: each line gets an answer, and however the bytes come in pieces, the same ones. */
public final class LmtpFuzz {
    private static final int MOST_OCTETS = 200;

    private LmtpFuzz() {}

    /** One run. Throws when a rule is broken. */
    public static void fuzzerTestOneInput(byte[] bytes) {
        List<String> whole = answers(List.of(ByteBuffer.wrap(bytes)));
        List<String> pieces = answers(Pieces.of(bytes));
        if (!whole.equals(pieces)) {
            throw new AssertionError("at once " + whole + ", in pieces " + pieces);
        }
    }

    private static List<String> answers(List<ByteBuffer> pieces) {
        LmtpSession session = new LmtpSession(
                "mx.example", MOST_OCTETS, false, LmtpFuzz::spool, Optional::empty, Allowance.UNBOUNDED, () -> {});
        List<String> answers = new ArrayList<>();
        for (ByteBuffer piece : pieces) {
            Optional<LmtpAction> action = session.next(piece, true);
            while (action.isPresent()) {
                answers.add(answer(session, action.get()));
                if (action.get() instanceof LmtpAction.Close) {
                    return answers;
                }
                action = session.next(piece, true);
            }
        }
        session.ended();
        return answers;
    }

    private static String answer(LmtpSession session, LmtpAction action) {
        return switch (action) {
            case LmtpAction.DeferSmtp(String text) -> requireLine(text);
            case LmtpAction.Reply(String text) -> requireLine(text);
            case LmtpAction.Close(String text) -> requireLine(text);
            case LmtpAction.Resolve(String address) ->
                address + ": "
                        + session.resolved(
                                        address.length() % 4 == 0
                                                ? new Resolution.NoSuchUser()
                                                : new Resolution.Found(
                                                        new Recipient(address, new AccountId(1), "", Optional.empty())))
                                .text();
            case LmtpAction.Deliver(String sender, var recipients, Spool message) -> {
                String told = sender + " to " + recipients + ", " + message.octets() + " octets: ";
                WriteResult<Delivered> result = new WriteResult.Unavailable<>("later");
                yield told
                        + session.delivered(Collections.nCopies(recipients.size(), result))
                                .text();
            }
            case LmtpAction.StartTls(String text) -> {
                session.tlsStarted();
                yield requireLine(text);
            }
        };
    }

    private static String requireLine(String text) {
        if (!text.isEmpty() && !text.endsWith("\r\n")) {
            throw new AssertionError("the answer '" + text + "' does not end");
        }
        return text;
    }

    private static Spool spool() {
        return new Spool(() -> {
            throw new AssertionError("so small a message needs no file");
        });
    }
}
