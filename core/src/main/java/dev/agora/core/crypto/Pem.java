package dev.agora.core.crypto;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.encoders.DecoderException;

/** Text form of certificates and keys. Source: RFC 7468. */
public final class Pem {
    private static final int LINE_CHARACTERS = 64;

    private static final Pattern KEY_BLOCK = Pattern.compile(
            "-----BEGIN ([A-Z ]*(?:PRIVATE KEY|PARAMETERS))-----.*?-----END \\1-----\\s*", Pattern.DOTALL);

    private static final Pattern BOUNDARY = Pattern.compile("-----(?:BEGIN|END) [A-Z0-9 ]+-----");

    private Pem() {}

    /** A block with that label, such as {@code CERTIFICATE}. */
    public static String encode(String label, byte[] der) {
        String body = Base64.getMimeEncoder(LINE_CHARACTERS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /**
     * The first private key in a text, as PKCS #8. It may be in that form, in RSA's PKCS #1 or in SEC 1, and among other blocks.
     *
     * @throws IllegalArgumentException when there is none, or it is encrypted or damaged; the message says the remedy
     */
    public static byte[] privateKey(String text) {
        try (PEMParser blocks = new PEMParser(new StringReader(tidy(text)))) {
            for (Object block = blocks.readObject(); block != null; block = blocks.readObject()) {
                if ((block instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : block)
                        instanceof PrivateKeyInfo key) {
                    return key.getEncoded();
                }
            }
        } catch (IOException | DecoderException damaged) {
            throw new IllegalArgumentException(
                    "the private key cannot be read as PEM: " + damaged.getMessage(), damaged);
        }
        throw new IllegalArgumentException(
                "there is no private key in PEM without a passphrase; 'openssl pkey -in key.pem' takes a passphrase off");
    }

    /** A text without the blocks of private keys and their parameters. */
    public static String withoutKeys(String text) {
        return tidy(KEY_BLOCK.matcher(text).replaceAll(""));
    }

    /** Gives each boundary a line of its own, as the parsers need it. Files that were joined may lack a line end, or have a byte order mark between them. */
    private static String tidy(String text) {
        return BOUNDARY.matcher(text).replaceAll("\n$0\n");
    }
}
