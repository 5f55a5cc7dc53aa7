package dev.agora.core.node.coordinator;

import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.core.config.Origin;
import dev.agora.core.config.keys.ConfigKeys;
import dev.agora.core.config.load.ConfigProblem;
import dev.agora.core.config.load.CoordinatorRules;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates a node's coordinator settings against the plug-ins found. It checks the type and each field, then creates a
 * coordinator without starting it. Safe for all threads.
 */
public final class CoordinatorCheck implements CoordinatorRules {
    private static final String PREFIX = "coordinator.";
    private static final String OVERRIDE = PREFIX + "override";
    /** Codes of failures that are about the type, whatever its fields. */
    private static final Set<String> ABOUT_TYPE = Set.of("NO_SUCH_COORDINATOR", "SPI_VERSION");

    private final Supplier<CoordinatorLoader> plugins;

    CoordinatorCheck(Supplier<CoordinatorLoader> plugins) {
        this.plugins = plugins;
    }

    /** Judges by the plug-ins of this process. */
    public static CoordinatorCheck ofPlugins() {
        return new CoordinatorCheck(CoordinatorListing::find);
    }

    /** What keeps a node from starting: all problems but the faults of a plug-in, without which the node runs. */
    public List<ConfigProblem> refusals(AgoraConfig config) {
        return problems(config, false);
    }

    @Override
    public List<ConfigProblem> problems(AgoraConfig config) {
        return problems(config, true);
    }

    /** The faults of all plug-ins. The cluster may have been switched to one that no setting of this node names. */
    public List<ConfigProblem> faults() {
        CoordinatorLoader loader = plugins.get();
        return Stream.concat(
                        loader.broken().stream(),
                        loader.providers().stream().flatMap(provider -> lack(provider.type(), loader).stream()))
                .map(ConfigProblem::general)
                .toList();
    }

    /** Names the classes that the jar of a type lacks. Such a plug-in may fail only when it connects. */
    private static Optional<String> lack(String type, CoordinatorLoader loader) {
        List<String> lacking = loader.lacking(type);
        return loader.find(type)
                .filter(_ -> !lacking.isEmpty())
                .map(provider -> CoordinatorLoader.jarOf(provider) + " lacks classes that it needs: "
                        + lacking.getFirst() + (lacking.size() == 1 ? "" : ", and " + (lacking.size() - 1) + " more")
                        + "; put a jar in its place that holds its libraries");
    }

    private List<ConfigProblem> problems(AgoraConfig config, boolean withFaults) {
        try (DryLoan dry = new DryLoan()) {
            CoordinatorLoader loader = plugins.get();
            Given given = new Given(CoordinatorListing.withoutSecrets(config.effective(), loader));
            return values(config.coordinator(), loader).stream()
                    .flatMap(value -> problems(value, loader, dry, given, withFaults).stream())
                    .distinct()
                    .toList();
        } catch (CoordinatorException wrong) {
            return List.of(ConfigProblem.general(wrong.getMessage()));
        }
    }

    /** A type with its fields, and the key by which it was chosen. */
    private record Value(String key, String type, Map<String, String> fields) {}

    /** What the node may open by its own settings: the override, or the value that it may bring into a new cluster. */
    private static List<Value> values(CoordinatorConfig config, CoordinatorLoader loader) {
        if (config.override().isEmpty()) {
            return List.of(new Value(ConfigKeys.COORDINATOR_TYPE, config.type(), config.fields()));
        }
        String override = config.override().get();
        if (!config.typeWasSet() || override.equals(config.type())) {
            return List.of(new Value(OVERRIDE, override, config.fields()));
        }
        Set<String> known = loader.keys(override, _ -> true);
        Map<String, String> overriding = new TreeMap<>(config.fields());
        overriding.keySet().retainAll(known);
        List<Value> values = new ArrayList<>(List.of(new Value(OVERRIDE, override, overriding)));
        boolean isJarMissing = loader.find(config.type()).isEmpty(); // An override is the way out of that.
        if (!isJarMissing) {
            Set<String> own = loader.keys(config.type(), _ -> true);
            Map<String, String> rest = new TreeMap<>(config.fields());
            rest.keySet().removeIf(key -> known.contains(key) && !own.contains(key));
            values.add(new Value(ConfigKeys.COORDINATOR_TYPE, config.type(), rest));
        }
        return values;
    }

    private static List<ConfigProblem> problems(
            Value value, CoordinatorLoader loader, DryLoan dry, Given given, boolean withFaults) {
        Optional<String> lack = withFaults ? lack(value.type, loader) : Optional.empty();
        if (lack.isPresent()) {
            return List.of(given.problem(value.key, lack.get()));
        }
        Optional<CoordinatorException> refusal = dry.refusal(loader, value.type, value.fields);
        if (refusal.isEmpty() || (!withFaults && CoordinatorLoader.isFault(refusal.get()))) {
            return List.of();
        }
        String why = refusal.get().getMessage();
        if (ABOUT_TYPE.contains(refusal.get().code()) || CoordinatorLoader.isFault(refusal.get())) {
            return List.of(given.problem(value.key, why));
        }
        List<ConfigProblem> ofFields = loader.find(value.type)
                .map(found -> ofFields(value, found, given))
                .orElse(List.of());
        return ofFields.isEmpty() ? List.of(given.problem(blamed(value, why, loader, dry), why)) : ofFields;
    }

    /** What is wrong with each field alone, and the fields that lack. */
    private static List<ConfigProblem> ofFields(Value value, CoordinatorProvider provider, Given given) {
        List<ConfigProblem> problems = new ArrayList<>();
        new TreeMap<>(value.fields).forEach((key, text) -> {
            List<PropertySpec> table = provider.properties().stream()
                    .map(spec -> optional(spec, spec.secret() || given.isHidden(PREFIX + key)))
                    .toList();
            // An unknown name may be that of a secret, misspelt.
            boolean isKnown = table.stream().anyMatch(spec -> spec.key().equals(key));
            refusal(table, Map.of(key, text))
                    .map(why -> given.problem(PREFIX + key, why))
                    .map(found -> isKnown ? found : new ConfigProblem(found.where(), found.key(), "", found.message()))
                    .ifPresent(problems::add);
        });
        provider.properties().stream()
                .filter(spec -> spec.required() && !value.fields.containsKey(spec.key()))
                .forEach(spec ->
                        refusal(List.of(spec), Map.of()).ifPresent(why -> problems.add(given.problem(value.key, why))));
        return problems;
    }

    private static PropertySpec optional(PropertySpec spec, boolean secret) {
        PropertySpec alone = spec.required() ? spec.asOptional() : spec;
        return secret ? alone.asSecret() : alone;
    }

    private static Optional<String> refusal(List<PropertySpec> table, Map<String, String> fields) {
        try {
            var _ = CoordinatorSettings.of(table, fields);
            return Optional.empty();
        } catch (CoordinatorException wrong) {
            return Optional.of(wrong.getMessage());
        }
    }

    /** The key of the first field that causes the refusal, else that of the type. */
    private static String blamed(Value value, String refusal, CoordinatorLoader loader, DryLoan dry) {
        Set<String> required = loader.keys(value.type, PropertySpec::required);
        for (String field : new TreeMap<>(value.fields).keySet()) {
            // Without a required field another refusal would be heard whatever its value.
            boolean causes = required.contains(field)
                    ? refusal.matches("(?s).*\\b" + Pattern.quote(field) + "\\b.*")
                    : !isHeardWithout(field, value, refusal, loader, dry);
            if (causes) {
                return PREFIX + field;
            }
        }
        return value.key;
    }

    private static boolean isHeardWithout(
            String field, Value value, String refusal, CoordinatorLoader loader, DryLoan dry) {
        Map<String, String> others = new TreeMap<>(value.fields);
        others.remove(field);
        return dry.refusal(loader, value.type, others)
                .filter(other -> other.getMessage().equals(refusal))
                .isPresent();
    }

    /** The settings as they were given and may be shown. */
    private record Given(List<EffectiveSetting> settings) {
        ConfigProblem problem(String key, String message) {
            Optional<EffectiveSetting> setting =
                    settings.stream().filter(each -> each.name().equals(key)).findFirst();
            String where = setting.map(EffectiveSetting::origin)
                    .filter(origin -> origin.source() != Origin.Source.DEFAULT)
                    .map(Origin::toString)
                    .orElse("");
            return new ConfigProblem(
                    where,
                    key,
                    setting.map(EffectiveSetting::value)
                            .map(ConfigProblem::withoutLogin)
                            .orElse(""),
                    message);
        }

        boolean isHidden(String key) {
            return settings.stream()
                    .anyMatch(each -> each.name().equals(key) && each.value().equals(EffectiveSetting.HIDDEN));
        }
    }
}
