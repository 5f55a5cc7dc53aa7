package dev.agora.core.submission;

import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.DeliveryService.Delivered;
import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mail.Spool;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Delivers outgoing mail to this cluster's own users. Without a smarthost, nobody else can be reached. */
public final class OwnUsers implements Outgoing {
    private final DeliveryService delivery;

    /** Delivers by the way that mail from outside takes. */
    public OwnUsers(DeliveryService delivery) {
        this.delivery = delivery;
    }

    @Override
    public Sent send(Letter letter) {
        List<Recipient> recipients = new ArrayList<>();
        Map<String, String> unknown = new LinkedHashMap<>();
        for (String address : letter.recipients()) {
            switch (delivery.resolve(address)) {
                case Resolution.Found(Recipient recipient) -> recipients.add(recipient);
                case Resolution.NoSuchUser() -> unknown.put(address, "550 5.1.1 No such user here");
                case Resolution.Unavailable(String reason) -> {
                    return new Sent.Unavailable(reason);
                }
            }
        }
        if (!unknown.isEmpty()) {
            return new Sent.Refused(
                    unknown,
                    "smtp.smarthost is not set, so mail goes to users of this cluster only: " + unknown.keySet());
        }
        try (Spool spool = delivery.spool()) {
            spool.submitted();
            letter.message().forEach(spool::write);
            // No bounce would tell the sender of one full mailbox among several.
            Map<String, String> full = new LinkedHashMap<>();
            recipients.stream()
                    .filter(recipient -> delivery.isFull(recipient, spool.octets()))
                    .forEach(recipient -> full.put(recipient.address(), "552 5.2.2 The mailbox is full"));
            if (!full.isEmpty()) {
                return new Sent.Refused(full, "nothing was sent, for these mailboxes are full: " + full.keySet());
            }
            return answer(letter, delivery.deliver(letter.sender(), recipients, spool));
        }
    }

    private static Sent answer(Letter letter, List<WriteResult<Delivered>> results) {
        Map<String, String> replies = new LinkedHashMap<>();
        boolean isTaken = results.stream().anyMatch(WriteResult.Done.class::isInstance);
        for (int index = 0; index < results.size(); index++) {
            String address = letter.recipients().get(index);
            switch (results.get(index)) {
                case WriteResult.Done<Delivered> _ -> replies.put(address, "250 2.0.0 Delivered");
                case WriteResult.Refused<Delivered>(var reason, String text)
                when reason == Reason.NO_SPACE -> {
                    return new Sent.Unavailable(text);
                }
                case WriteResult.Refused<Delivered>(var _, String text) -> replies.put(address, "550 5.2.0 " + text);
                // To send it again would double it for the others.
                case WriteResult.Unavailable<Delivered>(String text)
                when isTaken -> replies.put(address, "550 5.2.0 " + text);
                case WriteResult.Unavailable<Delivered>(String text) -> {
                    return new Sent.Unavailable(text);
                }
                case WriteResult.Unknown<Delivered>(String text) -> {
                    return new Sent.Unknown(text);
                }
            }
        }
        return isTaken ? new Sent.Accepted(replies, true) : new Sent.Refused(replies, String.valueOf(replies.values()));
    }
}
