package dev.agora.core.security;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.row.StoredAppPassword;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Generates the text of an app password, and derives its hash and its credential. The text has 24 random letters out of
 * 25, which is 111 bits: nobody finds it from a fast hash. Dashes, blanks and capitals make no difference. Pure.
 */
public final class AppSecret {
    /** Letters alone are quick to type on a phone. The letter l is left out, as it looks like 1 and I. */
    private static final String ALPHABET = "abcdefghijkmnopqrstuvwxyz";

    private static final int LETTERS = 24;
    private static final int GROUP = 4;
    private static final Pattern FORM = Pattern.compile("[" + ALPHABET + "]{" + LETTERS + "}");
    private static final Pattern SEPARATORS = Pattern.compile("[- ]");
    /** The credential of a main password is hexadecimal, so it never begins so. */
    private static final String CREDENTIAL_PREFIX = "app-";

    private AppSecret() {}

    /** Whether a credential is that of an app password. Tokens carry the credential that they were made from. */
    public static boolean isCredential(String credential) {
        return credential.startsWith(CREDENTIAL_PREFIX);
    }

    /** A new password: six groups of four letters. */
    static String generate(RandomSource random) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < LETTERS; index++) {
            text.append(index > 0 && index % GROUP == 0 ? "-" : "");
            text.append(ALPHABET.charAt(random.below(ALPHABET.length())));
        }
        return text.toString();
    }

    /** What is stored of a password. */
    static String hash(String password) {
        return sha256(letters(password));
    }

    /** Whether a text could be an app password, by its length and its letters. */
    static boolean hasForm(String password) {
        return FORM.matcher(letters(password)).matches();
    }

    /** The credential of {@code password}, when it is an app password of the account. */
    static Optional<String> credential(MailReads reads, AccountId account, String password) {
        return Optional.of(password)
                .filter(AppSecret::hasForm)
                .map(text -> credential(hash(text)))
                .filter(credential -> holds(reads, account, credential));
    }

    /** Whether the account has the app password of that credential. Compares hashes of hashes, so its time tells nothing of a password. */
    static boolean holds(MailReads reads, AccountId account, String credential) {
        return reads.objects(account, ObjectKind.APP_PASSWORD).stream()
                .map(object ->
                        credential(StoredAppPassword.decode(object.value()).hash()))
                .anyMatch(credential::equals);
    }

    private static String credential(String hash) {
        return CREDENTIAL_PREFIX + sha256("credential " + hash);
    }

    private static String letters(String password) {
        return LinearText.lower(SEPARATORS.matcher(password).replaceAll(""));
    }

    static String sha256(String text) {
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
    }
}
