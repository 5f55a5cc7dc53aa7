package dev.agora.core.wire.imap.execute;

import dev.agora.core.wire.sasl.Mechanism;

/** The capabilities that the server announces (RFC 9051 §6.1.1), each implemented in full. */
public final class Capabilities {
    private static final String ALWAYS = "IMAP4rev1 IMAP4rev2 LITERAL+ SASL-IR ID ENABLE";
    private static final String AFTER_LOGIN =
            " IDLE NAMESPACE UIDPLUS MULTIAPPEND MOVE UNSELECT CONDSTORE QRESYNC ESEARCH SEARCHRES SORT THREAD=ORDEREDSUBJECT THREAD=REFERENCES"
                    + " LIST-EXTENDED LIST-STATUS SPECIAL-USE CREATE-SPECIAL-USE CHILDREN STATUS=SIZE BINARY OBJECTID PREVIEW QUOTA QUOTA=RES-STORAGE"
                    + " UTF8=ACCEPT WITHIN SAVEDATE REPLACE PARTIAL METADATA LIST-METADATA NOTIFY APPENDLIMIT=";

    private Capabilities() {}

    /** The names, parted by spaces, as of now. */
    public static String of(Client client) {
        if (client.isLoggedIn()) {
            return ALWAYS
                    + AFTER_LOGIN
                    + client.appendLimit
                    + (client.transport.isCompressed() ? "" : " COMPRESS=DEFLATE");
        }
        return ALWAYS
                + (client.connection.canStartTls() ? " STARTTLS" : "")
                + (client.isPrivate()
                        ? " AUTH=" + String.join(" AUTH=", Mechanism.names(client.services.authenticator()))
                        : " LOGINDISABLED");
    }
}
