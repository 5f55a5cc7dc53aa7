package dev.agora.core.mime;

/**
 * A summary as it is stored, of which only what is asked for is decoded. Both methods throw {@link IllegalArgumentException} when what they read is damaged
 * or of another version.
 *
 * @param bytes what {@link Summary#encode} gave; not to be changed
 * @param prefix octets of the header lines that were put before the message since
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EncodedSummary(byte[] bytes, int prefix) {
    /** All of it. */
    public Summary decode() {
        return Summary.decode(bytes).shifted(prefix);
    }

    /** The envelope alone, which costs a fraction of that. */
    public Envelope envelope() {
        return SummaryCodec.decodeEnvelope(bytes);
    }
}
