package dev.agora.core.bus.switching;

import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.bus.CoordinatorLoan;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.spi.Coordinator;
import dev.agora.spi.PropertySpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Creates coordinators from the plug-ins found, with this node's resources. Fields marked local-only never leave the
 * node: they are taken from its own settings and left out of the replicated value. Immutable; safe for all threads.
 *
 * @param loader the plug-ins found
 * @param loan the resources that this node lends to a coordinator
 * @param own this node's own settings
 */
public record CoordinatorMaker(CoordinatorLoader loader, CoordinatorLoan loan, CoordinatorConfig own) {
    /** A coordinator, not started. @throws dev.agora.spi.CoordinatorException when there is no plug-in or a field does not fit */
    Coordinator make(String type, Map<String, String> fields) {
        return make(type, fields, loan);
    }

    /** The same with another loan, as for a probe. */
    Coordinator make(String type, Map<String, String> fields, CoordinatorLoan lent) {
        return loader.create(type, withLocal(type, fields), lent);
    }

    /** Whether coordinators of the type listen on this node's address. */
    boolean listens(String type) {
        return loader.listens(type);
    }

    /** Stands in for one that cannot be opened. */
    Coordinator absent(String reason) {
        return CoordinatorLoader.absent(reason, loan);
    }

    /** The fields without those that stay on the node. */
    Map<String, String> shared(String type, Map<String, String> fields) {
        Set<String> local = loader.keys(type, PropertySpec::localOnly);
        Map<String, String> shared = new TreeMap<>(fields);
        shared.keySet().removeAll(local);
        return shared;
    }

    /** The type that this node starts with while the cluster has no value. */
    String ownType() {
        return own.override().orElse(own.type());
    }

    /** The fields that go with {@link #ownType()}. */
    Map<String, String> ownFields() {
        return own.override().map(this::overrideFields).orElseGet(() -> shared(own.type(), own.fields()));
    }

    /** The fields that this node brings into a cluster without a value. Those that are only the override's stay here. */
    Map<String, String> firstFields() {
        if (own.type().equals(CoordinatorLoader.DEFAULT) || own.type().equals(CoordinatorLoader.DISABLED)) {
            return Map.of(); // These types take no fields.
        }
        Set<String> ofType = loader.keys(own.type(), _ -> true);
        Map<String, String> fields = shared(own.type(), own.fields());
        own.override()
                .filter(_ -> loader.find(own.type()).isPresent()) // Without its jar, nobody knows the type's fields.
                .map(override -> loader.keys(override, field -> !ofType.contains(field.key())))
                .ifPresent(fields.keySet()::removeAll);
        return fields;
    }

    /** The names of the settings that this node gives, and for which the cluster's value has something else. */
    List<String> idleSettings(String type, Map<String, String> stored) {
        if (!own.typeWasSet()) {
            return List.of();
        }
        if (!own.type().equals(type)) {
            return List.of("coordinator.@type");
        }
        return shared(type, own.fields()).entrySet().stream()
                .filter(field -> !field.getValue().equals(stored.get(field.getKey())))
                .map(field -> "coordinator." + field.getKey())
                .toList();
    }

    /** The own fields that the type knows; all of them when no other type was set that they could be meant for. */
    private Map<String, String> overrideFields(String type) {
        boolean isOfOther = own.typeWasSet() && !own.type().equals(type);
        Map<String, String> fields = new TreeMap<>(own.fields());
        if (isOfOther) {
            fields.keySet().retainAll(loader.keys(type, _ -> true));
        }
        return fields;
    }

    private Map<String, String> withLocal(String type, Map<String, String> fields) {
        Map<String, String> all = new TreeMap<>(fields);
        for (String key : loader.keys(type, PropertySpec::localOnly)) {
            String value = own.fields().get(key);
            if (value != null) {
                all.put(key, value);
            }
        }
        return all;
    }
}
