package dev.agora.core.mail.objects;

/**
 * A small object of an account, see {@link dev.agora.core.model.ObjectKind}.
 *
 * @param value as whoever owns its kind wrote it; not to be changed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SmallObject(long id, byte[] value) {}
