package dev.agora.core.store.row;

import dev.agora.core.model.Position;

/**
 * A small object of an account, see {@link dev.agora.core.model.ObjectKind}.
 *
 * @param created position at which it came to be
 * @param changed position of its last change
 * @param value as whoever owns its kind wrote it; not to be changed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredObject(long id, Position created, Position changed, byte[] value) {}
