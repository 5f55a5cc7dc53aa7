package dev.agora.core.wire.imap.execute;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.runtime.Sources;
import dev.agora.core.search.WordSearch;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.session.Sessions;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The services that IMAP commands depend on.
 *
 * @param mail mail
 * @param search finds it by its text
 * @param indexes of the mailboxes that were listed lately
 * @param authenticator who may log in
 * @param sessions who is connected
 * @param watch who hears of broken protocol
 * @param isolation why this node cannot reach the cluster, empty when it can; asked before each command that touches mail, cheap
 * @param readsWhenIsolated whether mail is read meanwhile
 * @param sources the date, the time of connections, and the nonces of SCRAM
 */
public record ImapServices(
        MailService mail,
        WordSearch search,
        MailboxIndexes indexes,
        Authenticator authenticator,
        Sessions sessions,
        ProtocolWatch watch,
        Supplier<Optional<String>> isolation,
        boolean readsWhenIsolated,
        Sources sources) {}
