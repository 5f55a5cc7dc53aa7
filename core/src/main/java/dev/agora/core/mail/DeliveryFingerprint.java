package dev.agora.core.mail;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/** Identifies a repeated delivery: the SHA-256 of sender, recipient and the message's own SHA-256. */
public final class DeliveryFingerprint {
    private DeliveryFingerprint() {}

    /** Of a delivery, with the paths as the MTA gave them. */
    public static byte[] of(String sender, String recipient, BlobId message) {
        return of(List.of(sender, recipient), message);
    }

    /** Of a message and the texts that belong to it, none of which may hold a zero byte. */
    public static byte[] of(List<String> texts, BlobId message) {
        MessageDigest digest = Sha256.begin();
        for (String text : texts) {
            digest.update(text.getBytes(StandardCharsets.UTF_8));
            digest.update((byte) 0);
        }
        return digest.digest(message.toByteArray());
    }
}
