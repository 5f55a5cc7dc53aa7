package dev.agora.core.store.blob;

/** The result of checking a large blob's file. */
public enum BlobCondition {
    /** The file has the right digest, or no row names the blob any more. */
    WHOLE,
    /** The file was missing or damaged, and has come from another node. */
    FETCHED,
    /** The file is not here. */
    MISSING,
    /** The file has another digest or cannot be read, and no node gave a sound one. */
    DAMAGED
}
