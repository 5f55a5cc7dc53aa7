package dev.agora.core.mail;

import dev.agora.core.model.UidSet;

/** The source and target UIDs of a COPY or MOVE, pairwise in ascending order (COPYUID, RFC 4315 §3). */
public record CopiedUids(long uidValidity, UidSet source, UidSet target) {}
