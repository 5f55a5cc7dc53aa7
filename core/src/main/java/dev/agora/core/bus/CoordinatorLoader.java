package dev.agora.core.bus;

import dev.agora.core.config.load.Nearest;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.CoordinatorProvider;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import dev.agora.spi.SpiVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the coordinator plug-ins and creates a coordinator of the chosen type. Immutable; safe for all threads. */
public final class CoordinatorLoader {
    /** The type that means: no backend. */
    public static final String DISABLED = "Disabled";

    /** The type that means: the bundled peer-to-peer coordinator, configured by the cluster itself. */
    public static final String DEFAULT = "Default";

    private static final Logger log = LoggerFactory.getLogger(CoordinatorLoader.class);
    private static final String DEFAULT_PROVIDER = "Zenoh";

    private final Map<String, Plugin> byType;
    private final List<Plugin> providers;
    private final List<String> broken;
    private final boolean mayHideType;
    private final String searched;

    private CoordinatorLoader(PluginJars jars, String searched) {
        this.providers = List.copyOf(jars.found());
        this.broken = List.copyOf(jars.broken());
        this.mayHideType = jars.mayHideType();
        this.searched = searched;
        this.byType = index(this.providers);
        this.providers.stream()
                .filter(provider -> provider.spiVersion().isNewerThan(SpiVersion.CURRENT))
                .forEach(CoordinatorLoader::sayNewer);
    }

    private static void sayNewer(Plugin provider) {
        log.warn(
                "coordinator {} of {} is built for version {} of the SPI, this node has {}: it may call what is not there and fail then; update the"
                        + " node, or put a jar for {} in its place",
                provider.type(),
                provider.jar(),
                provider.spiVersion(),
                SpiVersion.CURRENT,
                SpiVersion.CURRENT);
    }

    /**
     * A loader of given providers, for who brings them along.
     *
     * @param origin where they come from, for people
     * @throws CoordinatorException of kind CONFIG when two have one type
     */
    public static CoordinatorLoader of(List<CoordinatorProvider> providers, String origin) {
        return new CoordinatorLoader(new PluginJars(CoordinatorLoader.class.getClassLoader()).of(providers), origin);
    }

    /**
     * Looks through the class path and the jars of a folder, each of which has classes of its own.
     *
     * @param folder where plug-ins are put; need not be there
     * @throws CoordinatorException of kind CONFIG when two have one type; the message names both jars
     */
    public static CoordinatorLoader find(Path folder) {
        PluginJars jars = new PluginJars(CoordinatorLoader.class.getClassLoader());
        return new CoordinatorLoader(jars.ofClassPath().in(folder), folder + "/*.jar and the class path");
    }

    /** All providers found. */
    public List<CoordinatorProvider> providers() {
        return List.copyOf(providers);
    }

    /** Jars and classes that cannot be used, each with why. */
    public List<String> broken() {
        return broken;
    }

    /** Logs them, for a node that starts: the cluster may be switched to one of them later. */
    public void warnOfBroken() {
        broken.forEach(why -> log.warn("a plug-in is left out: {}", why));
    }

    /** The jar or folder that a provider comes from. */
    public static String jarOf(CoordinatorProvider provider) {
        return provider instanceof Plugin found ? found.jar() : new PluginCalls(provider.getClass()).jar();
    }

    /**
     * Classes that the plug-in of a type needs and that are not in its jar, each with one that uses it. Empty for a plug-in of the class path:
     * who puts it there sees to that.
     */
    public List<String> lacking(String type) {
        return Optional.ofNullable(byType.get(type)).map(Plugin::lacking).orElse(List.of());
    }

    /** Whether a failure is the fault of a plug-in's program or jar, which no setting mends: the node runs on without it. */
    public static boolean isFault(CoordinatorException failure) {
        return failure.code().equals(PluginCalls.FAULT);
    }

    /** The provider of a type or alias; empty also for {@link #DEFAULT} and {@link #DISABLED}, which need none. */
    public Optional<CoordinatorProvider> find(String type) {
        return Optional.ofNullable(byType.get(type));
    }

    /** The keys of those properties of a type that are of a kind; none for an unknown type. */
    public Set<String> keys(String type, Predicate<PropertySpec> kind) {
        return properties(type).stream().filter(kind).map(PropertySpec::key).collect(Collectors.toSet());
    }

    /** The properties of a type; none of an unknown one. */
    public List<PropertySpec> properties(String type) {
        return find(type).map(CoordinatorProvider::properties).orElse(List.of());
    }

    /** Whether coordinators of a type listen on the node's own address, so that only one of them can be open; false for an unknown type. */
    public boolean listens(String type) {
        return find(type.equals(DEFAULT) ? DEFAULT_PROVIDER : type)
                .filter(CoordinatorProvider::listens)
                .isPresent();
    }

    /**
     * Fails unless the type is known here, or may be that of a plug-in that cannot be used.
     *
     * @throws CoordinatorException of kind CONFIG that lists what was found and where
     */
    public void require(String type) {
        if (!type.equals(DEFAULT) && !type.equals(DISABLED) && !byType.containsKey(type) && !mayHideType) {
            throw absent(type);
        }
    }

    /** A fault when there is a plug-in that cannot be used, for it may be of that type. */
    private CoordinatorException absent(String type) {
        return mayHideType
                ? new CoordinatorException(Kind.BUG, PluginCalls.FAULT, absence(type))
                : new CoordinatorException(Kind.CONFIG, "NO_SUCH_COORDINATOR", absence(type));
    }

    /** Stands in for a coordinator that cannot be opened: degraded for that reason, the bus runs on node calls alone. */
    public static Coordinator absent(String reason, CoordinatorLoan loan) {
        return new AbsentCoordinator(reason, loan.clock().instant());
    }

    /**
     * Makes the coordinator of a type, not started.
     *
     * @param type {@code @type} of the singleton; {@link #DEFAULT} and {@link #DISABLED} need no jar
     * @param given its properties, unvalidated
     * @throws CoordinatorException of kind CONFIG when there is no such type, it is of another major version of the SPI, or its properties do
     *     not fit; the message names what was found and where it was looked for
     */
    public Coordinator create(String type, Map<String, String> given, CoordinatorLoan loan) {
        if (type.equals(DISABLED)) {
            refuseFields(type, given, "choose the type that they are meant for");
            return new AbsentCoordinator(
                    "disabled by setting; events travel by node RPC alone",
                    loan.clock().instant());
        }
        if (type.equals(DEFAULT)) {
            return createDefault(given, loan);
        }
        Plugin provider = Optional.ofNullable(byType.get(type)).orElseThrow(() -> absent(type));
        return create(provider, given, loan);
    }

    private Coordinator createDefault(Map<String, String> given, CoordinatorLoan loan) {
        refuseFields(
                DEFAULT, given, "set @type to " + DEFAULT_PROVIDER + ", the same coordinator with settings of its own");
        Plugin provider = byType.get(DEFAULT_PROVIDER);
        if (provider == null) {
            return new AbsentCoordinator(absence(DEFAULT_PROVIDER), loan.clock().instant());
        }
        try {
            return create(provider, Map.of(), loan);
        } catch (CoordinatorException failure) {
            return new AbsentCoordinator(
                    failure.code() + ": " + failure.getMessage(), loan.clock().instant());
        }
    }

    private static void refuseFields(String type, Map<String, String> given, String otherwise) {
        if (!given.isEmpty()) {
            throw new CoordinatorException(
                    Kind.CONFIG,
                    "INVALID_SETTINGS",
                    "the type " + type + " takes no fields, given: " + String.join(", ", new TreeMap<>(given).keySet())
                            + "; leave them out, or " + otherwise);
        }
    }

    private static Coordinator create(Plugin provider, Map<String, String> given, CoordinatorLoan loan) {
        SpiVersion version = provider.spiVersion();
        if (!SpiVersion.CURRENT.accepts(version)) {
            throw new CoordinatorException(
                    Kind.CONFIG,
                    "SPI_VERSION",
                    "coordinator " + provider.type() + " of " + provider.jar() + " is built for version " + version
                            + " of the SPI, this is " + SpiVersion.CURRENT + "; put a jar for "
                            + SpiVersion.CURRENT.major() + ".x in its place");
        }
        CoordinatorSettings settings = CoordinatorSettings.of(provider.properties(), given);
        return provider.create(new BusCoordinatorContext(loan, settings));
    }

    private String absence(String type) {
        String failed = broken.isEmpty() ? "" : "; not loadable: " + String.join("; ", broken);
        Set<String> choices = new TreeSet<>(byType.keySet());
        choices.addAll(List.of(DEFAULT, DISABLED));
        String meant = Nearest.ignoringCase(type, choices)
                .map(name -> ", did you mean '" + name + "'? Found ")
                .orElse("; found ");
        return "no coordinator of type '" + type + "' was found" + meant + byType.keySet() + " in " + searched + failed
                + "; put its jar there and restart this node, or choose one of these, " + DEFAULT + " or " + DISABLED;
    }

    private static Map<String, Plugin> index(List<Plugin> providers) {
        Map<String, Plugin> byType = new TreeMap<>();
        for (Plugin provider : providers) {
            Stream.concat(Stream.of(provider.type()), provider.aliases().stream())
                    .distinct()
                    .forEach(name -> put(byType, name, provider));
        }
        return byType;
    }

    private static void put(Map<String, Plugin> byType, String name, Plugin provider) {
        Plugin other = byType.putIfAbsent(name, provider);
        if (other != null) {
            throw new CoordinatorException(
                    Kind.CONFIG,
                    "TWO_COORDINATORS",
                    "two coordinators have the type '" + name + "': " + other.jar() + " and " + provider.jar()
                            + "; remove one of the jars");
        }
    }
}
