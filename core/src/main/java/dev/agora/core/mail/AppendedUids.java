package dev.agora.core.mail;

import dev.agora.core.model.UidSet;

/** The UIDs of appended messages, in their order (APPENDUID, RFC 4315 §3). */
public record AppendedUids(long uidValidity, UidSet uids) {}
