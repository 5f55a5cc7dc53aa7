package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.store.command.Command;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** An account without a limit; {@code imap/mailboxes.txt} shows one with a limit. */
final class QuotaRootTest extends OneImapNode {
    /** RFC 9208 §7 has no empty list of resources, and Thunderbird cannot parse one. */
    @Test
    void namesNoQuotaRootOfAnAccountWithoutALimit() throws IOException {
        node.write(new Command.SetQuota("anna", 0));

        assertThat(talk("a LOGIN anna secret\r\nb GETQUOTAROOT INBOX\r\nc GETQUOTA \"\"\r\nd LOGOUT\r\n"))
                .contains("* QUOTAROOT \"INBOX\"\r\nb OK GETQUOTAROOT completed\r\nc NO [NONEXISTENT]");
    }
}
