package dev.agora.core.config.load;

import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.AdminConfig;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.config.CoordinatorConfig;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.core.config.ImapConfig;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.config.LmtpConfig;
import dev.agora.core.config.LogConfig;
import dev.agora.core.config.MetricsConfig;
import dev.agora.core.config.Origin;
import dev.agora.core.config.ProxyConfig;
import dev.agora.core.config.PushConfig;
import dev.agora.core.config.RaftConfig;
import dev.agora.core.config.ReadsConfig;
import dev.agora.core.config.Secret;
import dev.agora.core.config.Secrets;
import dev.agora.core.config.SecurityConfig;
import dev.agora.core.config.TlsFiles;
import dev.agora.core.config.keys.ConfigKey;
import dev.agora.core.config.keys.ConfigKeys;
import dev.agora.core.config.keys.KeyType;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the settings: defaults, then file, environment and command line, where later wins. Reports all problems of one attempt. Reads
 * files and nothing else; confined to one load.
 */
public final class ConfigLoader {
    private static final String ROLES = "cluster.roles.";

    private final Path workingDirectory;
    private final CoordinatorRules coordinatorRules;
    private final List<ConfigProblem> warnings = new ArrayList<>();
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final Secrets secrets;
    /** Whether type and fields are known; if not, what would be said of them might only follow from that. */
    private boolean coordinatorIsReadable = true;

    private ConfigLoader(Map<String, String> environment, Path workingDirectory, CoordinatorRules coordinatorRules) {
        this.workingDirectory = workingDirectory;
        this.coordinatorRules = coordinatorRules;
        this.secrets = new Secrets(environment, workingDirectory);
    }

    /**
     * Loads from arguments without subcommand, environment variables, and a directory against which relative paths are taken.
     * {@code coordinatorRules} judge the coordinator's type and fields, whose problems are reported with all others.
     */
    public static LoadResult load(
            List<String> args, Map<String, String> env, Path cwd, CoordinatorRules coordinatorRules) {
        return new ConfigLoader(env, cwd, coordinatorRules).result(args, env);
    }

    /** A data directory, and whether it depends on the working directory, as the default does. */
    public record DataPath(Path path, boolean isRelative) {}

    /** The data directory that a file and the environment name, whatever is wrong with other values; empty when the file cannot be read. */
    public static Optional<DataPath> dataPath(String file, Map<String, String> env, Path cwd) {
        ConfigLoader loader = new ConfigLoader(env, cwd, _ -> List.of());
        Values values = new Values(loader.read(List.of("--config=" + file), env).merged(), loader.secrets, cwd);
        boolean isClear = loader.problems.isEmpty()
                && values.wasSet("data.path") == values.path("data.path").isPresent();
        boolean isRelative =
                !Path.of(values.find("data.path", String.class).orElse("")).isAbsolute();
        return isClear ? Optional.of(new DataPath(new Relations(values).dataPath(cwd), isRelative)) : Optional.empty();
    }

    private Merge read(List<String> args, Map<String, String> env) {
        SourceReading commandLine = CommandLineSource.read(args);
        Optional<String> file =
                CommandLineSource.takeFile(commandLine).or(() -> Optional.ofNullable(env.get("AGORA_CONFIG")));
        Merge merge = new Merge();
        file.map(name -> FileSource.read(workingDirectory.resolve(name), name))
                .ifPresent(reading -> take(reading, merge));
        Set<String> referredTo = Stream.concat(merge.merged().values().stream(), commandLine.settings.stream())
                .flatMap(setting -> Secrets.variable(setting.value()).stream())
                .collect(Collectors.toSet());
        take(EnvironmentSource.read(env, referredTo), merge);
        take(commandLine, merge);
        problems.addAll(merge.problems());
        return merge;
    }

    private LoadResult result(List<String> args, Map<String, String> env) {
        Merge merge = read(args, env);
        Values values = new Values(merge.merged(), secrets, workingDirectory);
        AgoraConfig config = assemble(values, merge.merged());
        problems.addAll(values.problems());
        if (coordinatorIsReadable) {
            problems.addAll(coordinatorRules.problems(config));
        }
        return problems.isEmpty()
                ? new LoadResult.Loaded(config, warnings)
                : new LoadResult.Problems(problems.stream().distinct().toList(), warnings);
    }

    private void take(SourceReading reading, Merge merge) {
        problems.addAll(reading.problems);
        warnings.addAll(reading.warnings);
        merge.add(reading);
    }

    private AgoraConfig assemble(Values values, Map<String, RawSetting> given) {
        Relations relations = new Relations(values);
        relations.check();
        Optional<TlsFiles> jmapTls = relations.jmapTls();
        ClusterConfig cluster = cluster(values, relations);
        Path dataPath = relations.dataPath(workingDirectory);
        JmapConfig jmap = jmap(values, jmapTls);
        CoordinatorConfig coordinator = coordinator(values, given);
        Optional<TlsFiles> clientTls = relations.clientTls(jmapTls);
        AcmeConfig acme = AcmeReader.read(values, clientTls.isPresent());
        Optional<HostPort> smarthost = relations.smarthost();
        warnings.addAll(values.warnings());
        warnings.addAll(WithoutEffect.warnings(given.values()));
        List<EffectiveSetting> effective = effective(
                values,
                given,
                Map.of(
                        "cluster.advertise-addr", cluster.advertiseAddr(),
                        "cluster.bind-port", Integer.toString(cluster.bindPort().number()),
                        "cluster.bus-port", Integer.toString(cluster.busPort().number()),
                        "data.path", dataPath.toString()));
        return new AgoraConfig(
                cluster,
                raft(values, cluster),
                reads(values),
                dataPath,
                values.find("data.min-free", Long.class).stream()
                        .mapToLong(Long::longValue)
                        .findFirst(),
                values.duration("data.erase-interval"),
                jmap,
                lmtp(values),
                imap(values, cluster),
                admin(values),
                acme,
                metrics(values),
                security(values),
                proxy(values),
                log(values),
                coordinator,
                clientTls,
                smarthost,
                effective);
    }

    private static ClusterConfig cluster(Values values, Relations relations) {

        return new ClusterConfig(
                values.find("cluster.node-id", Long.class).map(id -> new NodeId(Math.toIntExact(id))),
                values.find("cluster.key", String.class).map(Secret::new),
                relations.seeds(),
                ListenAddress.of(values.string("cluster.bind-addr")),
                relations.advertiseAddr(),
                relations.bindPort(),
                values.port("cluster.rpc-port"),
                relations.busPort(),
                values.duration("cluster.heartbeat"),
                values.get("cluster.phi-suspect", Double.class),
                values.get("cluster.phi-convict", Double.class),
                values.choice("cluster.replica", ReplicaKind.class),
                values.find("cluster.zone", String.class),
                roles(values));
    }

    private static Map<String, List<NodeId>> roles(Values values) {
        Map<String, List<NodeId>> roles = new TreeMap<>();
        for (ConfigKey key : ConfigKeys.all()) {
            if (key.name().startsWith(ROLES)) {
                roles.put(key.name().substring(ROLES.length()), values.list(key.name(), NodeId.class));
            }
        }
        return roles;
    }

    private static RaftConfig raft(Values values, ClusterConfig cluster) {
        return new RaftConfig(
                values.duration("raft.election-timeout"),
                values.duration("raft.commit-timeout"),
                values.get("raft.batch-max", Long.class),
                values.duration("rpc.timeout"),
                values.number("raft.max-voters"),
                values.get("raft.snapshot-entries", Long.class),
                values.duration("raft.dead-voter-timeout"),
                values.duration("rpc.inactivity-timeout"),
                cluster.replica(),
                values.find("cluster.expect", Long.class).stream()
                        .mapToInt(Math::toIntExact)
                        .findFirst(),
                cluster.heartbeat());
    }

    private static ReadsConfig reads(Values values) {
        return new ReadsConfig(
                values.string("reads.when-isolated").equals("serve"),
                values.string("reads.logins-when-isolated").equals("all"));
    }

    private static JmapConfig jmap(Values values, Optional<TlsFiles> tls) {
        return new JmapConfig(
                values.find("jmap.url", URI.class),
                values.port("jmap.port"),
                ListenAddress.of(values.string("jmap.bind-addr")),
                tls,
                values.string("jmap.write-routing").equals("redirect"),
                values.duration("jmap.read-timeout"),
                values.duration("jmap.event-source-throttle"),
                values.duration("jmap.ws-throttle"),
                values.duration("jmap.push-throttle"),
                new PushConfig(values.list("push.allow", String.class), values.path("push.trust")),
                values.number("lmtp.max-size"),
                reads(values).serveReadsWhenIsolated());
    }

    private static LmtpConfig lmtp(Values values) {
        return new LmtpConfig(
                values.port("lmtp.port"),
                ListenAddress.of(values.string("lmtp.bind-addr")),
                values.list("lmtp.trusted-ips", String.class),
                values.get("lmtp.max-size", Long.class),
                values.string("lmtp.over-quota").equals("refuse"));
    }

    private static ImapConfig imap(Values values, ClusterConfig cluster) {
        return new ImapConfig(
                values.port("imap.port"),
                values.port("imap.tls-port"),
                ListenAddress.of(values.string("imap.bind-addr")),
                values.duration("imap.idle-keepalive"),
                values.path("imap.sasl-socket"),
                cluster.advertiseAddr(),
                values.number("lmtp.max-size"),
                ImapConfig.LOGIN_LIMIT);
    }

    private static AdminConfig admin(Values values) {
        return new AdminConfig(values.port("admin.port"), ListenAddress.of(values.string("admin.bind-addr")));
    }

    private static MetricsConfig metrics(Values values) {
        return new MetricsConfig(
                values.string("metrics.enabled").equals("true"),
                values.choice("metrics.readers", MetricsConfig.Readers.class),
                values.find("metrics.otlp-url", URI.class));
    }

    private static SecurityConfig security(Values values) {
        return new SecurityConfig(
                values.number("security.failed-logins"),
                values.number("security.protocol-abuse"),
                values.duration("security.window"),
                values.duration("security.block-for"),
                values.list("security.allowed-ips", String.class),
                values.list("security.trusted-ips", String.class),
                values.string("security.scram").equals("on"));
    }

    private static ProxyConfig proxy(Values values) {
        return new ProxyConfig(
                values.list("proxy.imap-ips", String.class),
                values.list("proxy.lmtp-ips", String.class),
                values.list("proxy.jmap-ips", String.class),
                values.list("proxy.http-ips", String.class));
    }

    private static LogConfig log(Values values) {
        return new LogConfig(
                values.string("log.level"), values.string("log.format").equals("json"));
    }

    private CoordinatorConfig coordinator(Values values, Map<String, RawSetting> given) {
        Map<String, String> fields = new TreeMap<>();
        coordinatorSettings(given).forEach(raw -> {
            try {
                String field = raw.name().substring("coordinator.".length());
                fields.put(field, secrets.resolve(raw.value()));
            } catch (Secrets.UnresolvedException unresolved) {
                problems.add(
                        ConfigProblem.of(
                                raw,
                                unresolved.reason()
                                        + ". Once the cluster has stored its coordinator, you may remove @type and its fields here"));
                coordinatorIsReadable = false;
            }
        });
        Optional<String> type = Optional.ofNullable(fields.remove("@type"));
        @Nullable RawSetting rawType = given.get(ConfigKeys.COORDINATOR_TYPE);
        if (rawType != null && type.isPresent() && type.get().isBlank()) {
            problems.add(ConfigProblem.of(rawType, "has no value; 'agora coordinator list' shows the types"));
            coordinatorIsReadable = false;
        }
        return new CoordinatorConfig(
                type.orElse("Default"), type.isPresent(), values.find("coordinator.override", String.class), fields);
    }

    private static Stream<RawSetting> coordinatorSettings(Map<String, RawSetting> given) {
        return given.values().stream()
                .filter(raw -> raw.name().startsWith("coordinator.")
                        && ConfigKeys.find(raw.name()).isEmpty());
    }

    private static List<EffectiveSetting> effective(
            Values values, Map<String, RawSetting> given, Map<String, String> derived) {
        List<EffectiveSetting> effective = new ArrayList<>();
        for (ConfigKey key : ConfigKeys.all()) {
            Origin origin = values.raw(key.name()).map(RawSetting::origin).orElse(Origin.DEFAULT);
            String value = values.wasSet(key.name())
                    ? values.text(key.name())
                    : derived.getOrDefault(key.name(), values.text(key.name()));
            boolean hide = key.secret() && !value.isEmpty();
            String shown = Secrets.withoutCredentials(key.type() == KeyType.URL ? Secrets.withoutQuery(value) : value);
            effective.add(new EffectiveSetting(key.name(), hide ? Secrets.HIDDEN : shown, origin));
        }
        if (!given.containsKey(ConfigKeys.COORDINATOR_TYPE)) {
            effective.add(new EffectiveSetting(ConfigKeys.COORDINATOR_TYPE, "Default", Origin.DEFAULT));
        }
        coordinatorSettings(given)
                .sorted(Comparator.comparing(RawSetting::name))
                .forEach(raw -> effective.add(new EffectiveSetting(
                        raw.name(),
                        Secrets.looksSecret(raw.name()) || Secrets.isReference(raw.value())
                                ? Secrets.HIDDEN
                                : Secrets.withoutCredentials(raw.value()),
                        raw.origin())));
        return effective;
    }
}
