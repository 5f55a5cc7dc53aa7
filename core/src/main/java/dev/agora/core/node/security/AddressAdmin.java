package dev.agora.core.node.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.Paging;
import dev.agora.core.admin.StateCheck;
import dev.agora.core.model.Listing;
import dev.agora.core.security.AddressBlocking;
import dev.agora.core.security.AddressRange;
import dev.agora.core.security.BlockAnswer;
import dev.agora.core.security.FailureCount;
import dev.agora.core.store.row.BlockChange;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code agora address}: blocks, lifts and lists. An administrator may block any range, loopback and members included; the answer warns. */
public record AddressAdmin(AddressBlocking blocking, MemberAddresses members) {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final AddressRange LOOPBACK_4 = AddressRange.parse("127.0.0.0/8");
    private static final AddressRange LOOPBACK_6 = AddressRange.of(InetAddress.ofLiteral("::1"));

    /** Longest block in words of time; a longer one is one without an end. */
    private static final Duration LONGEST = Duration.ofDays(3650);

    private static final int MOST_LISTED = 100;

    Map<String, AdminHandler> handlers() {
        return Map.of(
                "x:BlockedAddress/block",
                this::block,
                "x:BlockedAddress/unblock",
                this::unblock,
                "x:BlockedAddress/get",
                this::list,
                "x:Failure/get",
                _ -> failures());
    }

    /** How long a block lasts; empty for one without an end. */
    public static Optional<Duration> time(JsonNode arguments) throws AdminException {
        if (!arguments.hasNonNull("forMillis")) {
            return Optional.empty();
        }
        long millis = AdminHandler.number(arguments, "forMillis", 0, LONGEST.toMillis())
                .orElseThrow(() -> new AdminException("a block lasts a whole number of milliseconds, at most "
                        + LONGEST.toDays() + " days; give no time for one without an end"));
        return Optional.of(Duration.ofMillis(millis)).filter(Duration::isPositive);
    }

    /** Why an address is blocked. It is shown in terminals, which would obey a control character. */
    public static String reason(JsonNode arguments) throws AdminException {
        String reason = arguments.path("reason").asText("");
        if (reason.length() > BlockChange.MAX_REASON) {
            throw new AdminException(
                    "the reason has " + reason.length() + " characters: give at most " + BlockChange.MAX_REASON);
        }
        if (reason.chars().anyMatch(Character::isISOControl)) {
            throw new AdminException("the reason has a control character: give one line of text");
        }
        return reason.isEmpty() ? "by an administrator" : reason;
    }

    private JsonNode block(JsonNode arguments) throws AdminException {
        AddressRange range = range(arguments);
        Optional<BlockChange> before = blocking.inForce(range);
        Optional<String> expected = StateCheck.expected(arguments);
        BlockAnswer answer = expected.isEmpty()
                ? blocking.block(range, time(arguments), reason(arguments))
                : blocking.block(range, time(arguments), reason(arguments), expected.get())
                        .orElseThrow(() -> mismatch(range));
        ObjectNode result = row(answer.change(), answer.isStored());
        warn(result, range);
        before.filter(old -> old.until().isAfter(answer.change().until()))
                .ifPresent(old -> result.withArray("warnings")
                        .add("it replaces a block that would have lasted " + old.end() + ": " + old.reason()));
        return result;
    }

    private JsonNode unblock(JsonNode arguments) throws AdminException {
        AddressRange range = range(arguments);
        Optional<String> expected = StateCheck.expected(arguments);
        Optional<BlockAnswer> answer =
                expected.isEmpty() ? blocking.unblock(range) : blocking.unblock(range, expected.get());
        if (answer.isEmpty()
                && expected.filter(state -> !state.equals(blocking.state(range)))
                        .isPresent()) {
            throw mismatch(range);
        }
        Optional<String> wider = blocking.around(range)
                .map(other -> range + " is kept out by the block of " + other + ": 'agora address unblock " + other
                        + "' lifts that");
        if (answer.isEmpty()) {
            throw new AdminException(
                    wider.orElse(
                            range
                                    + " is not blocked, as far as this node knows; 'agora address list' shows what is, in the form to give here"));
        }
        ObjectNode result = row(answer.get().change(), answer.get().isStored());
        wider.ifPresent(result.putArray("warnings")::add);
        return result;
    }

    private AdminException mismatch(AddressRange range) {
        return StateCheck.mismatch(range
                + blocking.inForce(range)
                        .map(block -> " is blocked " + block.end() + " by now (" + block.reason() + ")")
                        .orElse(" is not blocked any more"));
    }

    private JsonNode list(JsonNode arguments) throws AdminException {
        Listing.Request request = Paging.request(arguments);
        // The state is read first, so that it is never newer than the rows.
        Optional<String> state = AddressRange.find(request.text()).map(blocking::state);
        ObjectNode page = Paging.answer(blocking.list(request).map(change -> row(change, blocking.isStored(change))));
        state.ifPresent(named -> page.put("state", named));
        return page.put("total", blocking.count());
    }

    private JsonNode failures() {
        List<FailureCount> counts = blocking.failures();
        ObjectNode answer = JSON.objectNode()
                .put("windowMillis", blocking.policy().window().toMillis())
                .put("loginLimit", blocking.policy().failedLogins())
                .put("protocolErrorLimit", blocking.policy().protocolErrors())
                .put("total", counts.size());
        ArrayNode list = answer.putArray("list");
        counts.stream()
                .limit(MOST_LISTED)
                .forEach(count -> list.addObject()
                        .put("address", count.client())
                        .put("logins", count.logins())
                        .put("protocolErrors", count.protocolErrors()));
        return answer;
    }

    private void warn(ObjectNode result, AddressRange range) {
        ArrayNode warnings = result.putArray("warnings");
        if (range.overlaps(LOOPBACK_4) || range.overlaps(LOOPBACK_6)) {
            warnings.add(
                    "it has loopback addresses: clients that come from them on the nodes' own machines are kept out, an MTA that"
                            + " delivers by LMTP and the web interface included");
        }
        if (members.test(range)) {
            warnings.add(
                    "a node of the cluster is in it: the nodes go on to reach each other, mail clients on that machine do not");
        }
        if (blocking.policy().trusted().overlaps(range)) {
            warnings.add(
                    "it has addresses of lmtp.trusted-ips, security.trusted-ips or proxy.*: an MTA there cannot deliver, and a balancer takes all nodes for down");
        }
        if (blocking.isAllowed(range)) {
            warnings.add("security.allowed-ips has addresses in it: those are not kept out");
        }
    }

    private static AddressRange range(JsonNode arguments) throws AdminException {
        try {
            return AddressRange.parse(AdminHandler.required(arguments, "address"));
        } catch (IllegalArgumentException malformed) {
            throw new AdminException(String.valueOf(malformed.getMessage()), malformed);
        }
    }

    private static ObjectNode row(BlockChange change, boolean isStored) {
        ObjectNode row = JSON.objectNode();
        row.put("address", change.range());
        row.put("blocked", change.isBlocked());
        if (change.isBlocked() && change.isForever()) {
            row.putNull("until");
        } else {
            row.put("until", change.until().toString());
        }
        row.put("reason", change.reason());
        row.put("version", change.version());
        row.put("state", change.state());
        row.put("stored", isStored);
        return row;
    }
}
