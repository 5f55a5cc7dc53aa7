package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.AdminSink;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.bus.BusHealth;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.bus.CoordinatorLoader;
import dev.agora.core.bus.switching.CoordinatorChange;
import dev.agora.core.bus.switching.CoordinatorProbe;
import dev.agora.core.config.EffectiveSetting;
import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.coordinator.ClusterCoordinator;
import dev.agora.core.node.coordinator.CoordinatorListing;
import dev.agora.core.store.row.StoredCoordinator;
import dev.agora.core.store.row.StoredCoordinator.Phase;
import dev.agora.spi.PropertySpec;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code agora coordinator get|set|test|list} on a running node. Secrets are never shown. Safe for all threads; blocks. */
public final class CoordinatorAdmin {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String UNREADABLE =
            "its fields were sealed with another cluster key: set it again with 'agora coordinator set'";

    private final ClusterCoordinator coordinator;
    private final ClusterBus bus;
    private final CoordinatorState state;

    /** Administers {@code coordinator}; the bus says how it is, and {@code state} serves {@code ifInState}. */
    public CoordinatorAdmin(ClusterCoordinator coordinator, ClusterBus bus, CoordinatorState state) {
        this.coordinator = coordinator;
        this.bus = bus;
        this.state = state;
    }

    JsonNode list() {
        return CoordinatorListing.json(
                coordinator.maker().loader(), bus.health().type());
    }

    JsonNode get() {
        ObjectNode answer = JSON.objectNode();
        Optional<StoredCoordinator> stored = coordinator.follower().present();
        stored.ifPresent(row -> {
            answer.put("@type", row.value().type());
            answer.put("epoch", row.epoch());
            answer.put("state", CoordinatorState.of(row));
            Optional<Map<String, String>> fields = coordinator.follower().presentFields();
            answer.set(
                    "fields",
                    texts(fields.map(given -> coordinator.shown(row.value().type(), given))
                            .orElse(Map.of())));
            if (fields.isEmpty()) {
                answer.put("problem", UNREADABLE);
            }
            answer.put("phase", CoordinatorChange.phase(row));
            if (row.phase() instanceof Phase.Prepare prepare) {
                answer.putObject("target").put("@type", prepare.target().type()).put("epoch", prepare.epoch());
            }
            row.last().ifPresent(last -> {
                ObjectNode ended = answer.putObject("last");
                ended.put("epoch", last.epoch());
                ended.put("outcome", last.switched() ? "switched" : "rolled back");
                ended.set("reasons", reasons(last.reasons()));
            });
        });
        BusHealth health = bus.health();
        answer.putObject("inUse").put("type", health.type()).put("health", health.words());
        answer.set("nodes", nodes(coordinator.follower().reports()));
        return answer;
    }

    JsonNode set(JsonNode arguments, AdminSink items) throws AdminException {
        String type = AdminHandler.required(arguments, "type");
        Map<String, String> fields = fields(arguments);
        Consumer<CoordinatorChange.Progress> tell = progress -> {
            ObjectNode item = JSON.objectNode();
            item.put("epoch", progress.epoch());
            item.put("phase", progress.phase());
            item.set("nodes", nodes(progress.nodes()));
            boolean unusedRead = items.send(item);
        };
        CoordinatorChange change = new CoordinatorChange(coordinator.follower());
        Optional<String> expected = StateCheck.expected(arguments);
        state.requireCurrent(); // By an old row, the value might seem to be in use already.
        CoordinatorChange.Result result = expected.isPresent()
                ? change.replace(state.require(expected.get()), type, fields, tell)
                : change.set(type, fields, tell);
        ObjectNode answer = JSON.objectNode().put("@type", type);
        return switch (result) {
            case CoordinatorChange.Result.Switched(long epoch) ->
                answer.put("outcome", "switched").put("epoch", epoch);
            case CoordinatorChange.Result.Unchanged(long epoch) ->
                answer.put("outcome", "unchanged").put("epoch", epoch);
            case CoordinatorChange.Result.RolledBack(long epoch, var reasons) -> {
                answer.put("outcome", "rolled back").put("epoch", epoch);
                yield answer.set("reasons", reasons(reasons));
            }
            case CoordinatorChange.Result.Overtaken(String reason) ->
                throw expected.isPresent() ? CoordinatorState.mismatch() : new AdminException(reason);
            case CoordinatorChange.Result.Refused(String reason) -> throw new AdminException(reason);
            case CoordinatorChange.Result.Unknown(String reason) -> throw AdminException.unknownOutcome(reason);
        };
    }

    JsonNode test(JsonNode arguments) throws AdminException {
        String given = arguments.path("type").asText("");
        if (given.isEmpty() && !fields(arguments).isEmpty()) {
            throw new AdminException(
                    "the fields need a type: give one, or leave them out to test the coordinator in use");
        }
        String type = given.isEmpty() ? coordinator.follower().presentType() : given;
        if (type.equals(CoordinatorLoader.DISABLED)) {
            throw new AdminException("without a coordinator there is no connection to test: the nodes call each other");
        }
        Map<String, String> fields = given.isEmpty() ? presentFields() : fields(arguments);
        CoordinatorProbe probe;
        try {
            probe = coordinator.probe();
        } catch (IOException failed) {
            throw new AdminException("no free port for the test (" + failed + ")", failed);
        }
        List<CoordinatorProbe.Step> steps = probe.run(type, fields);
        ObjectNode answer = JSON.objectNode().put("@type", type);
        answer.set("fields", texts(coordinator.shown(type, fields)));
        answer.put("works", steps.getLast().trouble().isEmpty());
        probe.smallLimitBytes().ifPresent(bytes -> answer.put("smallLimitBytes", bytes));
        ArrayNode rows = answer.putArray("steps");
        steps.forEach(step -> rows.addObject()
                .put("step", step.name())
                .put("millis", step.millis())
                .put("trouble", step.trouble()));
        return answer;
    }

    private Map<String, String> presentFields() throws AdminException {

        return coordinator.follower().presentFields().orElseThrow(() -> new AdminException(UNREADABLE));
    }

    /** The fields that were given; a secret that came as it is shown stays what it is. */
    private Map<String, String> fields(JsonNode arguments) throws AdminException {
        if (arguments.hasNonNull("fields") && !arguments.get("fields").isObject()) {
            throw new AdminException("fields must be an object, such as {\"addresses\":\"host:4222\"}");
        }
        Map<String, String> given = new TreeMap<>();
        for (var field : arguments.path("fields").properties()) {
            JsonNode value = field.getValue();
            List<JsonNode> entries = value.isArray() ? value.valueStream().toList() : List.of(value);
            if (entries.stream().anyMatch(entry -> !entry.isValueNode() || entry.isNull())) {
                throw new AdminException(
                        "the field '" + field.getKey() + "' must be a text, a number, true, false or a list of these");
            }
            given.put(field.getKey(), entries.stream().map(JsonNode::asText).collect(Collectors.joining(" ; ")));
        }
        String type = arguments.path("type").asText();
        CoordinatorLoader loader = coordinator.maker().loader();
        // The stored type may be an alias.
        boolean isPresent = loader.find(type).isPresent()
                && coordinator
                        .follower()
                        .present()
                        .filter(row -> loader.find(row.value().type()).equals(loader.find(type)))
                        .isPresent();

        boolean needsStored = isPresent && given.containsValue(EffectiveSetting.HIDDEN);
        return withSecrets(given, needsStored ? presentFields() : Map.of(), loader.properties(type));
    }

    /**
     * Puts the stored secrets in place of those that came as they are shown.
     *
     * @throws AdminException when none is stored, or it would go to another server, or with other protection, so that somebody could read it
     */
    static Map<String, String> withSecrets(
            Map<String, String> given, Map<String, String> stored, List<PropertySpec> properties)
            throws AdminException {
        Map<String, String> fields = new TreeMap<>(given);
        fields.replaceAll(
                (key, value) -> value.equals(EffectiveSetting.HIDDEN) ? stored.getOrDefault(key, value) : value);
        if (fields.containsValue(EffectiveSetting.HIDDEN)) {
            throw new AdminException(
                    EffectiveSetting.HIDDEN
                            + " stands for a stored secret, and none is stored for this type and field: type it again, or remove it");
        }
        boolean isMoved = properties.stream()
                .filter(CoordinatorAdmin::mayExposeSecrets)
                .anyMatch(spec -> !meaning(spec, fields).equals(meaning(spec, stored)));
        if (isMoved && !fields.equals(given)) {
            throw new AdminException(
                    "stored secrets go only to the servers that they were given for, and with the same protection: type them again, or remove them");
        }
        return fields;
    }

    /** A plug-in does not say which of its flags and choices switch TLS off, nor which of its texts choose a server. */
    private static boolean mayExposeSecrets(PropertySpec spec) {
        return switch (spec.type()) {
            case ADDRESSES, PEM, FLAG, CHOICE -> true;
            case TEXT, LIST -> !spec.secret();
            case NUMBER, DURATION -> false;
        };
    }

    /** A form may name a default that the command line has left out, or write a value in its own way. */
    private static List<String> meaning(PropertySpec spec, Map<String, String> fields) {
        String value =
                fields.getOrDefault(spec.key(), spec.defaultValue().orElse("")).strip();
        return switch (spec.type()) {
            case FLAG, CHOICE -> List.of(LinearText.lower(value));
            case ADDRESSES, LIST ->
                Stream.of(value.split(";", -1))
                        .map(String::strip)
                        .filter(entry -> !entry.isEmpty())
                        .toList();
            case PEM, TEXT, NUMBER, DURATION -> value.lines().toList();
        };
    }

    private static ObjectNode texts(Map<String, String> texts) {
        ObjectNode node = JSON.objectNode();
        texts.forEach(node::put);
        return node;
    }

    private static ObjectNode reasons(Map<NodeId, String> reasons) {
        ObjectNode node = JSON.objectNode();
        reasons.forEach((id, reason) -> node.put(id.toString(), reason));
        return node;
    }

    private static ArrayNode nodes(Map<NodeId, CoordinatorReport> reports) {
        ArrayNode nodes = JSON.arrayNode();
        reports.forEach((id, report) -> nodes.addObject()
                .put("node", id.value())
                .put("epoch", report.epoch())
                .put("stage", report.stage().name().toLowerCase(Locale.ROOT).replace('_', ' '))
                .put("reason", report.words()));
        return nodes;
    }
}
