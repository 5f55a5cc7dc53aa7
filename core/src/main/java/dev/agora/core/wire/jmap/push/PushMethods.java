package dev.agora.core.wire.jmap.push;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.crypto.WebPushCipher;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.objects.SmallObject;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.Ids;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.push.Pushers;
import dev.agora.core.push.Subscription;
import dev.agora.core.runtime.Sources;
import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.ChangeTypes;
import dev.agora.core.wire.jmap.call.ChangeTypes.Wanted;
import dev.agora.core.wire.jmap.call.ChangesMethod;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.Patch;
import dev.agora.core.wire.jmap.call.QuotaState;
import dev.agora.core.wire.jmap.call.Results;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.call.SmallObjects;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code PushSubscription/get} and {@code set}. They are about the user, not an account, so they neither take nor give an account's id or a state. */
public final class PushMethods {
    private static final Duration LONGEST = ObjectKind.LIFE;
    private static final int LONGEST_HOST = 253;

    private static final int LONGEST_URL = 64 * 1024;
    private static final String URL = "url";
    private static final String KEYS = "keys";
    private static final String DEVICE = "deviceClientId";
    private static final String EXPIRES = "expires";
    private static final String TYPES = "types";
    private static final String CODE = "verificationCode";
    private static final List<String> OF_ACCOUNTS = List.of("accountId", "state", "oldState", "newState");

    private final Pushers pushers;
    private final Sources sources;

    private PushMethods(Pushers pushers, Sources sources) {
        this.pushers = pushers;
        this.sources = sources;
    }

    /** Both methods. */
    public static List<JmapMethod> all(Pushers pushers, Sources sources) {
        PushMethods methods = new PushMethods(pushers, sources);
        return List.of(
                ofUser(GetMethod.of(
                        "PushSubscription/get",
                        Capability.CORE,
                        Set.of("id", DEVICE, CODE, EXPIRES, TYPES),
                        PushMethods::read)),
                ofUser(SetMethod.of("PushSubscription/set", Capability.CORE, ChangeType.EMAIL, methods::set)));
    }

    /** What is posted to subscriptions. */
    public static Pushers.Words words(MailObjects mail) {
        return (account, changed, types) -> change(mail, Map.of(account, changed), Wanted.of(types));
    }

    /** What a client hears of changes of its accounts (RFC 8620 §7.1). A quota is named beside Email, whose changes move it. */
    public static ObjectNode change(
            MailObjects mail, Map<AccountId, Map<ChangeType, Position>> accounts, Wanted wanted) {
        ObjectNode change = Json.object().put("@type", "StateChange");
        ObjectNode changed = change.putObject("changed");
        accounts.forEach((account, types) -> {
            ObjectNode states = changed.putObject(Ids.of(account));
            types.forEach((type, position) -> states.put(ChangeTypes.name(type), ChangesMethod.State.of(position)));
            if (wanted.hasQuota() && types.containsKey(ChangeType.EMAIL)) {
                mail.read(account, QuotaState::of)
                        .filter(QuotaState::exists)
                        .ifPresent(quota -> states.put(QuotaState.TYPE, quota.text()));
            }
        });
        return change;
    }

    /** A method whose account is the user's own. */
    private static JmapMethod ofUser(JmapMethod method) {
        return new JmapMethod(method.name(), method.capability(), method.writes(), (arguments, context) -> {
            boolean isPrivate = arguments.texts("properties").orElse(List.of()).stream()
                    .anyMatch(name -> name.equals(URL) || name.equals(KEYS));
            if (isPrivate) {
                throw new MethodError("forbidden", "the address and the keys of a subscription are given to nobody");
            }
            ObjectNode own = arguments.json().deepCopy();
            own.put("accountId", Ids.of(context.user().account()));
            return method.answer().call(new Arguments(own), context).remove(OF_ACCOUNTS);
        });
    }

    /** Only those that were made with the credential of this request (RFC 8620 §7.2.1). */
    private static GetMethod.Objects read(AccountId account, Optional<Set<String>> ids, CallContext context) {
        List<ObjectNode> found = new ArrayList<>();
        for (SmallObject stored : context.read(account, view -> view.objects(ObjectKind.PUSH_SUBSCRIPTION))) {
            Subscription subscription = Subscription.decode(stored.value());
            if (subscription.credential().equals(context.user().credential())) {
                found.add(json(subscription).put("id", Ids.PUSH.of(stored.id())));
            }
        }
        return new GetMethod.Objects("", found);
    }

    /** All but the address and the keys, which are nobody's to read (RFC 8620 §7.2.1). */
    private static ObjectNode json(Subscription subscription) {
        ObjectNode json = Json.object()
                .put(DEVICE, subscription.device())
                .put(CODE, subscription.isVerified() ? subscription.code() : null)
                .put(EXPIRES, Json.date(subscription.expires()));
        boolean isAll = subscription.types().size() == ChangeType.values().length;
        return json.set(TYPES, isAll ? null : Json.array(subscription.types(), ChangeTypes::name));
    }

    private void set(SetCall call) {
        call.createEach(object -> {
            Subscription made = subscription(call, object);
            if (!pushers.mayGreet(call.account())) {
                throw new MethodError("rateLimit", "too many subscriptions were made lately: try again in an hour");
            }
            removeRevoked(call);
            long id = SmallObjects.put(call, ObjectKind.PUSH_SUBSCRIPTION, 0, Optional.of(made.encode()));
            pushers.greet(
                    call.account(),
                    id,
                    Json.object()
                            .put("@type", "PushVerification")
                            .put("pushSubscriptionId", Ids.PUSH.of(id))
                            .put(CODE, made.code()));
            ObjectNode created = Json.object().put("id", Ids.PUSH.of(id)).put(EXPIRES, Json.date(made.expires()));
            return object.has(KEYS) ? created : created.putNull(KEYS);
        });
        call.updateEach((id, patch) -> {
            Subscription before = find(call, id);
            Subscription after = updated(before, Patch.changes(json(before).put("id", id), patch));
            SmallObjects.put(call, ObjectKind.PUSH_SUBSCRIPTION, number(id), Optional.of(after.encode()));
            boolean isAsAsked =
                    !patch.has(EXPIRES) || Json.date(patch.get(EXPIRES)).equals(Optional.of(after.expires()));
            return isAsAsked ? Optional.empty() : Optional.of(Json.object().put(EXPIRES, Json.date(after.expires())));
        });
        call.destroyEach(id -> {
            var _ = find(call, id);
            SmallObjects.put(call, ObjectKind.PUSH_SUBSCRIPTION, number(id), Optional.empty());
        });
    }

    /** Nobody sees the subscriptions of a revoked password, and they would keep their places for a week. */
    private static void removeRevoked(SetCall call) {
        List<ObjectChange> removals =
                call.context().read(call.account(), view -> view.objects(ObjectKind.PUSH_SUBSCRIPTION)).stream()
                        .filter(stored -> !call.context()
                                .isCurrent(Subscription.decode(stored.value()).credential()))
                        .map(stored -> new ObjectChange(stored.id(), Optional.empty()))
                        .toList();
        if (!removals.isEmpty()) {
            var _ = Results.require(call.context()
                    .mail()
                    .setObjects(call.account(), ObjectKind.PUSH_SUBSCRIPTION, removals, Optional.empty()));
        }
    }

    private static long number(String id) {
        return Ids.PUSH.number(id).orElseThrow(() -> missing(id));
    }

    /** One of another credential is not there for this one. */
    private static Subscription find(SetCall call, String id) {
        return call.context()
                .read(call.account(), view -> view.object(ObjectKind.PUSH_SUBSCRIPTION, number(id)))
                .map(stored -> Subscription.decode(stored.value()))
                .filter(found -> found.credential().equals(call.context().user().credential()))
                .orElseThrow(() -> missing(id));
    }

    private static MethodError missing(String id) {
        return new MethodError("notFound", "there is no push subscription " + id);
    }

    private Subscription subscription(SetCall call, ObjectNode object) {
        for (String property : object.propertyStream().map(Map.Entry::getKey).toList()) {
            boolean isNoCode = property.equals(CODE) && object.path(CODE).isNull(); // RFC 8620 §7.2
            if (!isNoCode && !List.of(DEVICE, URL, KEYS, EXPIRES, TYPES).contains(property)) {
                throw MethodError.notSettable(property);
            }
        }
        if (object.path(DEVICE).asText().isEmpty()) {
            throw MethodError.invalidProperties("a subscription needs a deviceClientId", DEVICE);
        }
        return new Subscription(
                object.path(DEVICE).asText(),
                url(object.path(URL).asText()),
                keys(object.path(KEYS)),
                HexFormat.of().formatHex(sources.random().bytes(16)),
                false,
                expires(object.path(EXPIRES)),
                types(object.path(TYPES)),
                call.context().user().credential());
    }

    private static String url(String url) {
        if (url.length() > LONGEST_URL) {
            throw MethodError.invalidProperties("an address has at most " + LONGEST_URL + " characters", URL);
        }
        try {
            URI place = URI.create(url);
            boolean hasHost = place.getHost() != null && place.getHost().length() <= LONGEST_HOST;
            if ("https".equals(place.getScheme()) && hasHost && place.getRawUserInfo() == null) {
                return url;
            }
        } catch (IllegalArgumentException none) {
            throw MethodError.invalidProperties("'" + url + "' is no address: " + none.getMessage(), URL);
        }
        throw MethodError.invalidProperties("'" + url + "' must begin with https:// and name a host", URL);
    }

    private static Optional<Subscription.Keys> keys(JsonNode keys) {
        if (keys.isNull() || keys.isMissingNode()) {
            return Optional.empty();
        }
        String key = keys.path("p256dh").asText();
        String secret = keys.path("auth").asText();
        try {
            // Only the cipher knows whether the key is a point of its curve (RFC 8291 §7).
            var _ = WebPushCipher.encrypt(
                    new byte[0],
                    Base64.getUrlDecoder().decode(key),
                    Base64.getUrlDecoder().decode(secret),
                    new byte[WebPushCipher.SECRET_BYTES]);
            return Optional.of(new Subscription.Keys(key, secret));
        } catch (IllegalArgumentException unusable) {
            throw MethodError.invalidProperties(
                    "p256dh is an uncompressed point of P-256 and auth has 16 octets, both in URL-safe Base64", KEYS);
        }
    }

    private Instant expires(JsonNode wish) {
        Instant latest = sources.clock().instant().plus(LONGEST);
        if (wish.isNull() || wish.isMissingNode()) {
            return latest;
        }
        return Json.date(wish)
                .map(date -> date.isBefore(latest) ? date : latest)
                .orElseThrow(() -> MethodError.invalidProperties("'expires' must be a UTCDate", EXPIRES));
    }

    private static Set<ChangeType> types(JsonNode types) {
        return ChangeTypes.of(types)
                .orElseThrow(() -> MethodError.invalidProperties("'types' must be a list, or null for all", TYPES));
    }

    private Subscription updated(Subscription before, ObjectNode patch) {
        boolean isVerified = before.isVerified();
        Instant expires = before.expires();
        Set<ChangeType> types = before.types();
        for (Map.Entry<String, JsonNode> property : patch.properties()) {
            JsonNode value = property.getValue();
            switch (property.getKey()) {
                case CODE -> {
                    if (!value.asText().equals(before.code())) {
                        throw MethodError.invalidProperties("this is not the code that was posted", CODE);
                    }
                    isVerified = true;
                }
                case EXPIRES -> expires = expires(value);
                case TYPES -> types = types(value);
                default ->
                    throw MethodError.invalidProperties(
                            "'" + property.getKey() + "' of a subscription does not change", property.getKey());
            }
        }
        return before.with(isVerified, expires, types);
    }
}
