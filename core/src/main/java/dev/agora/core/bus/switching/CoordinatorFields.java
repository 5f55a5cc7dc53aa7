package dev.agora.core.bus.switching;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.store.row.CoordinatorValue;
import dev.agora.core.store.row.StoredCoordinator;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Seals the coordinator's settings for the store as a JSON object of strings, and opens them again. Safe for all
 * threads.
 */
public final class CoordinatorFields {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TypeReference<TreeMap<String, String>> TEXTS = new TypeReference<>() {};

    private final SecretSealer sealer;

    /** Seals with {@code sealer}. */
    public CoordinatorFields(SecretSealer sealer) {
        this.sealer = sealer;
    }

    /** A value to store. @throws IllegalArgumentException when it is larger than may be stored */
    CoordinatorValue seal(String type, Map<String, String> fields) {
        try {
            byte[] json = JSON.writeValueAsBytes(new TreeMap<>(fields));
            return new CoordinatorValue(type, ByteString.copyFrom(sealer.seal(json, StoredCoordinator.OBJECT)));
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("texts are always JSON", impossible);
        }
    }

    /** The same row, its fields sealed with the key in use: for a node that has no row yet that would tell it the keys before. */
    StoredCoordinator sealAnew(StoredCoordinator row) {
        StoredCoordinator.Phase phase = row.phase()
                        instanceof StoredCoordinator.Phase.Prepare(long epoch, CoordinatorValue target, Instant since)
                ? new StoredCoordinator.Phase.Prepare(epoch, sealAnew(target), since)
                : row.phase();
        return new StoredCoordinator(row.revision(), row.epoch(), sealAnew(row.value()), phase, row.last());
    }

    private CoordinatorValue sealAnew(CoordinatorValue value) {
        return open(value).map(fields -> seal(value.type(), fields)).orElse(value);
    }

    /** The fields of a stored value; empty when they were sealed with a cluster key that this node does not have. */
    Optional<Map<String, String>> open(CoordinatorValue value) {
        return sealer.open(value.sealedFields().toByteArray(), StoredCoordinator.OBJECT)
                .map(CoordinatorFields::parse);
    }

    /** Whether two values are known to say different things. Their bytes do not tell, for each sealing gives others. */
    boolean differ(CoordinatorValue one, CoordinatorValue other) {
        return !one.equals(other)
                && (!one.type().equals(other.type())
                        || open(one)
                                .flatMap(first -> open(other).filter(second -> !second.equals(first)))
                                .isPresent());
    }

    private static Map<String, String> parse(byte[] json) {
        try {
            return JSON.readValue(json, TEXTS);
        } catch (IOException malformed) {
            throw new IllegalStateException("stored fields of the coordinator are no JSON object of texts", malformed);
        }
    }
}
