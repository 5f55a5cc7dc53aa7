package dev.agora.core.node.coordinator;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.PropertySpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The plug-ins found and their tables of properties, as JSON. Pure; needs no running node. */
public final class CoordinatorListing {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static @Nullable CoordinatorLoader found; // guarded by the class; null until somebody asks

    private CoordinatorListing() {}

    /** The plug-ins of this process, those in {@code plugins/} and on the class path: looked for once, so that the classes of each are loaded once. */
    public static synchronized CoordinatorLoader find() {
        CoordinatorLoader present = found;
        if (present == null) {
            present = CoordinatorLoader.find(Path.of(System.getProperty("agora.home", "."), "plugins"));
            found = present;
        }
        return present;
    }

    /** The list; {@code inUse} is the type in use, empty without a running node. */
    public static ArrayNode json(CoordinatorLoader loader, String inUse) {
        ArrayNode list = JSON.arrayNode();
        for (CoordinatorProvider provider : loader.providers()) {
            ObjectNode entry = list.addObject();
            entry.put("type", provider.type());
            entry.put(
                    "active",
                    provider.type().equals(inUse) || provider.aliases().contains(inUse));
            provider.aliases().stream().sorted().forEach(entry.putArray("aliases")::add);
            entry.put("spi", provider.spiVersion().toString());
            entry.put("jar", CoordinatorLoader.jarOf(provider));
            ArrayNode properties = entry.putArray("properties");
            provider.properties().forEach(property -> properties.add(property(property)));
        }
        builtIn(
                list,
                CoordinatorLoader.DEFAULT,
                inUse,
                "the bundled peer-to-peer coordinator, configured by the cluster itself");
        builtIn(list, CoordinatorLoader.DISABLED, inUse, "no backend: events travel by node RPC alone");
        for (String broken : loader.broken()) {
            list.addObject().put("type", "").put("broken", broken);
        }
        return list;
    }

    /** The settings with each field hidden that a plug-in calls secret. The loader of the settings knows no plug-in, and goes by the sound of a name. */
    public static List<EffectiveSetting> withoutSecrets(List<EffectiveSetting> settings, CoordinatorLoader loader) {
        Set<String> secret = loader.providers().stream()
                .flatMap(provider -> provider.properties().stream())
                .filter(PropertySpec::secret)
                .map(property -> "coordinator." + property.key())
                .collect(Collectors.toSet());
        return settings.stream()
                .map(one -> secret.contains(one.name())
                        ? new EffectiveSetting(one.name(), EffectiveSetting.HIDDEN, one.origin())
                        : one)
                .toList();
    }

    /** The fields of a coordinator as they may be shown. Only its plug-in knows which are secret, so without it all are hidden. */
    static Map<String, String> withoutSecrets(String type, Map<String, String> fields, CoordinatorLoader loader) {
        Set<String> secret = loader.find(type).isPresent() ? loader.keys(type, PropertySpec::secret) : fields.keySet();
        Map<String, String> shown =
                new TreeMap<>(new CoordinatorConfig(type, true, Optional.empty(), fields).shown(secret));
        // A flag such as useToken only sounds like a secret, and a form cannot keep it hidden.
        Set<PropertySpec.Type> closed = Set.of(PropertySpec.Type.FLAG, PropertySpec.Type.CHOICE);
        loader.keys(type, property -> !property.secret() && closed.contains(property.type()))
                .forEach(key -> shown.computeIfPresent(key, (_, _) -> fields.get(key)));
        return shown;
    }

    private static void builtIn(ArrayNode list, String type, String inUse, String doc) {
        ObjectNode entry = list.addObject();
        entry.put("type", type);
        entry.put("active", type.equals(inUse));
        entry.putArray("aliases");
        entry.put("jar", "");
        entry.put("doc", doc);
        entry.putArray("properties");
    }

    private static ObjectNode property(PropertySpec spec) {
        ObjectNode row = JSON.objectNode();
        row.put("key", spec.key());
        row.put("type", spec.type().name().toLowerCase(Locale.ROOT));
        row.put("default", spec.secret() ? "" : spec.defaultValue().orElse(""));
        row.put("required", spec.required());
        row.put("minimum", spec.minimum());
        row.put("maximum", spec.maximum());
        row.put("unit", spec.unit());
        row.put("secret", spec.secret());
        row.put("localOnly", spec.localOnly());
        row.put("doc", spec.doc());
        spec.choices().forEach(row.putArray("choices")::add);
        return row;
    }
}
