package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.query.Collation;
import dev.agora.core.model.Ids;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.wire.http.HttpRequest;
import dev.agora.core.wire.jmap.account.AccountMethods;
import dev.agora.core.wire.jmap.call.Capability;
import dev.agora.core.wire.jmap.call.GetMethod;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.SetMethod;
import dev.agora.core.wire.jmap.call.User;
import dev.agora.core.wire.jmap.email.EmailMethods;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** Builds the JMAP Session object: a user's accounts, capabilities and URLs (RFC 8620 §2). Immutable. */
record SessionResource(JmapConfig settings, MailObjects mail, WebPushKey pushKey, AccessTokens tokens) {
    /** How long browsers can come back to the URLs that know who the user is. */
    static final Duration LINK_VALIDITY = Duration.ofDays(1);

    /** The session object. Its state does not depend on URLs, so a client that is led to another node need not fetch it anew. The tokens in its URLs end after {@code validity}. */
    ObjectNode of(User user, HttpRequest request, Duration validity) {
        List<AccountAccess> usable = mail.accounts(user.account());
        ObjectNode session = contents(user, usable);
        String place = settings.url()
                .map(URI::toString)
                .orElseGet(() -> "https://" + request.field("Host").orElse(""));
        String url = place.replaceAll("/$", "") + "/jmap/";
        ((ObjectNode) session.path("capabilities").path(Capability.WEB_SOCKET.uri()))
                .put("url", url.replaceFirst("^http", "ws") + "ws?" + token(user, AccessTokens.Use.SOCKET, validity));
        return session.put("apiUrl", url + "api")
                .put("downloadUrl", url + "download/{accountId}/{blobId}/{name}?type={type}")
                .put("uploadUrl", url + "upload/{accountId}/")
                .put(
                        "eventSourceUrl",
                        url + "eventsource/?types={types}&closeafter={closeafter}&ping={ping}&"
                                + token(user, AccessTokens.Use.LINK, validity))
                .put("state", state(user, usable));
    }

    /** Browsers cannot say who asks when they open a WebSocket or an event source, so the URL does. */
    private String token(User user, AccessTokens.Use use, Duration validity) {
        return Login.PARAMETER + "=" + tokens.issue(user.account(), user.credential(), use, validity);
    }

    /** The session's state, which every response names. */
    String state(User user) {
        return state(user, mail.accounts(user.account()));
    }

    /** Shared accounts differ only in id, name and rights. Their capabilities would be megabytes to write for each request. */
    private String state(User user, List<AccountAccess> usable) {
        int hash = Arrays.hashCode(
                Json.write(contents(user, usable.stream().limit(1).toList())));
        for (AccountAccess shared : usable.stream().skip(1).toList()) {
            hash = 31 * hash + Objects.hash(shared.account().value(), shared.name(), shared.isReadOnly());
        }
        return Integer.toHexString(hash);
    }

    private ObjectNode contents(User user, List<AccountAccess> usable) {
        // A WebSocket keeps the name of its login, and the account may have been renamed since.
        ObjectNode session = Json.object()
                .put(
                        "username",
                        usable.isEmpty() ? user.name() : usable.getFirst().name());
        ObjectNode capabilities = session.putObject("capabilities");
        for (Capability capability : Capability.values()) {
            capabilities.set(
                    capability.uri(),
                    switch (capability) {
                        case CORE -> core();
                        case WEB_SOCKET -> Json.object().put("supportsPush", true);
                        case WEB_PUSH -> Json.object().put("applicationServerKey", pushKey.publicKey());
                        default -> Json.object();
                    });
        }
        ObjectNode accounts = session.putObject("accounts");
        ObjectNode primary = session.putObject("primaryAccounts");
        for (AccountAccess access : usable) {
            ObjectNode account = accounts.putObject(Ids.of(access.account()))
                    .put("name", access.name())
                    .put("isPersonal", access.isPersonal())
                    .put("isReadOnly", access.isReadOnly());
            ObjectNode ofAccount = account.putObject("accountCapabilities");
            for (Capability capability : Capability.values()) {
                if (!capability.isOfServer() && (access.isPersonal() || capability.isShared())) {
                    ofAccount.set(capability.uri(), ofAccount(capability));
                }
                if (!capability.isOfServer() && access.isPersonal()) {
                    primary.put(capability.uri(), Ids.of(access.account()));
                }
            }
        }
        return session;
    }

    private ObjectNode core() {
        ObjectNode core = Json.object()
                .put("maxSizeUpload", settings.mostOctets())
                .put("maxConcurrentUpload", JmapLimits.MOST_UPLOADS)
                .put("maxSizeRequest", JmapLimits.MOST_REQUEST_OCTETS)
                .put("maxConcurrentRequests", JmapLimits.MOST_REQUESTS)
                .put("maxCallsInRequest", JmapRequest.MOST_CALLS)
                .put("maxObjectsInGet", GetMethod.MOST_OBJECTS)
                .put("maxObjectsInSet", SetMethod.MOST_OBJECTS);
        core.putArray("collationAlgorithms").add(Collation.NAME);
        return core;
    }

    private ObjectNode ofAccount(Capability capability) {
        return switch (capability) {
            case MAIL -> EmailMethods.limits(settings.mostOctets());
            case BLOB -> AccountMethods.limits(settings.mostOctets());
            case SUBMISSION -> Json.object().put("maxDelayedSend", 0).set("submissionExtensions", Json.object());
            case CORE, WEB_SOCKET, WEB_PUSH, VACATION_RESPONSE, QUOTA -> Json.object();
        };
    }
}
