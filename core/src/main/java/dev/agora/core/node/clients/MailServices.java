package dev.agora.core.node.clients;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.DeliveryService;
import dev.agora.core.mail.ReplicatedDelivery;
import dev.agora.core.mail.ReplicatedMail;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.membership.Membership;
import dev.agora.core.model.MemberState;
import dev.agora.core.node.metrics.Deliveries;
import dev.agora.core.node.replica.ChangeRelay;
import dev.agora.core.node.replica.Replication;
import dev.agora.core.push.PushClient;
import dev.agora.core.push.Pushers;
import dev.agora.core.runtime.Closing;
import dev.agora.core.runtime.Sources;
import dev.agora.core.search.WordSearch;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.Authenticator;
import dev.agora.core.store.Store;
import dev.agora.core.store.write.OperationWriter;
import dev.agora.core.submission.AnsweringDelivery;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.submission.OwnUsers;
import dev.agora.core.submission.Smarthost;
import dev.agora.core.wire.jmap.push.PushMethods;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The mail services of one node: mailboxes, objects, search, delivery, submission and push. */
public record MailServices(
        ReplicatedMail mail,
        MailObjects objects,
        WordSearch search,
        MailboxIndexes indexes,
        EmailQuery query,
        Deliveries delivery,
        Outgoing outgoing,
        Pushers pushers,
        WebPushKey pushKey,
        BooleanSupplier foundNoAccounts) {
    /** How long a query waits until the search index has read the latest mail. */
    private static final Duration SEARCH_WAIT = Duration.ofSeconds(10);

    /** Wires them. */
    public static MailServices start(AgoraConfig config, Closing closing, Parts parts) throws IOException {
        Replication replication = parts.replication;
        Store store = replication.served();
        WebPushKey pushKey = replication.secret().pushKey(store);
        MailObjects objects = new MailObjects(store, parts.writer, parts.bodies, replication::noSpace);
        WordSearch search = replication
                .rows()
                .search(
                        config,
                        closing,
                        parts.bodies::readIntact,
                        parts.relay,
                        parts.writer,
                        replication.clock(),
                        replication::isShortOfSpace);
        ReplicatedDelivery delivery = new ReplicatedDelivery(
                store,
                parts.writer,
                parts.bodies,
                replication::noSpace,
                replication.raft().dataLoss()::isImportDue);
        Optional<Outgoing> smarthost = config.smarthost()
                .map(host -> closing.add(
                        "smarthost", new Smarthost(host, config.cluster().advertiseAddr(), parts.sources.ticker())));
        DeliveryService answering = closing.add(
                "vacation answers",
                new AnsweringDelivery(
                        delivery, objects, smarthost.orElseGet(() -> new OwnUsers(delivery)), parts.sources));
        MailboxIndexes indexes = new MailboxIndexes();
        return new MailServices(
                new ReplicatedMail(store, parts.writer, parts.bodies, replication::noSpace),
                objects,
                search,
                indexes,
                new EmailQuery(objects, search, indexes, SEARCH_WAIT),
                new Deliveries(answering, parts.sources.ticker()),
                smarthost.orElseGet(() -> new OwnUsers(answering)),
                pushers(config, closing, objects, pushKey, parts),
                pushKey,
                delivery::foundNoAccounts);
    }

    private static Pushers pushers(
            AgoraConfig config, Closing closing, MailObjects objects, WebPushKey pushKey, Parts parts)
            throws IOException {
        Membership membership = parts.replication.membership();
        PushClient client = new PushClient(
                new PushClient.Reach(
                        AddressRanges.parse(config.jmap().push().allow()),
                        () -> membership.view().inSight().stream()
                                .filter(member -> member.state() != MemberState.LEFT)
                                .map(member -> member.metadata().rpc().host())
                                .collect(Collectors.toSet()),
                        config.jmap().push().trust()),
                pushKey,
                parts.sources);
        Pushers pushers = closing.add(
                "push",
                new Pushers(
                        objects,
                        client,
                        new Pushers.Parts(
                                membership,
                                parts.replication.raft().rpc(),
                                parts.authenticator,
                                config.jmap().pushThrottle(),
                                PushMethods.words(objects),
                                parts.sources)));
        parts.relay.tellOfMail(pushers);
        return pushers;
    }

    /** The dependencies of the mail services. */
    public record Parts(
            Replication replication,
            OperationWriter writer,
            Bodies bodies,
            Authenticator authenticator,
            ChangeRelay relay,
            Sources sources) {}
}
