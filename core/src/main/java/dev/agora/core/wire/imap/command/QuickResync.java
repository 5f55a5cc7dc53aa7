package dev.agora.core.wire.imap.command;

import java.util.Optional;

/**
 * The QRESYNC arguments of SELECT: the mailbox's state as the client last knew it (RFC 7162 §3.2.5). The fourth
 * argument, pairs of numbers and UIDs, would spare a server that forgets what was expunged; this one does not.
 *
 * @param uidValidity the UIDVALIDITY it knew
 * @param modSeq the last MODSEQ it knew
 * @param known the UIDs it knew; empty for all
 */
public record QuickResync(long uidValidity, long modSeq, Optional<SequenceSet> known) {}
