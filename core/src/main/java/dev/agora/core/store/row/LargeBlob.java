package dev.agora.core.store.row;

import dev.agora.core.model.BlobId;

/** A blob whose bytes are a file of each replica and not a row. */
public record LargeBlob(BlobId blob, long octets) {
    /** The row's bytes: octets 8. */
    public byte[] encode() {
        return Keys.number(octets);
    }

    /** Reads a row. @throws StoreFormatException when it is damaged */
    public static LargeBlob decode(byte[] key, byte[] row) {
        if (key.length != BlobId.BYTES || row.length != Long.BYTES) {
            throw new StoreFormatException("the row of a large blob has " + key.length + " and " + row.length
                    + " bytes, not " + BlobId.BYTES + " and " + Long.BYTES
                    + ": rebuild this node's data directory from the other nodes");
        }
        return new LargeBlob(BlobId.of(key), Keys.number(row));
    }
}
