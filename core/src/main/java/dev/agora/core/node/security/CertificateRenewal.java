package dev.agora.core.node.security;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.bus.BusListener;
import dev.agora.core.bus.EventPlace;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.acme.AcmeMemory;
import dev.agora.core.certificate.acme.AcmeMemory.Outlook;
import dev.agora.core.certificate.acme.AcmeRenewal;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.Secrets;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.ClusterEvent.SettingsChanged;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.role.Roles;
import dev.agora.core.role.TaskName;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's share of the ACME renewal. Where {@code acme.names} is set the node may hold the task; an operator's
 * request for a new certificate is passed to the holder. Safe for all threads.
 */
final class CertificateRenewal implements BusListener, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final AcmeConfig settings;
    private final AcmeRenewal.Parts parts;
    private final Supplier<List<KeyedChain>> shown;
    private final OperationWriter writer;
    private final Consumer<ClusterEvent> publish;
    private final Lane lane = new Lane("certificate-orders");
    /** Published to those who hear of a wish. */
    private volatile Runnable run = () -> {};
    /** Why orders failed, as of the last look. Published to those who ask what is wrong. */
    private volatile Optional<String> problem = Optional.empty();

    /** The times that the task was woken for; confined to the lane. */
    private List<Instant> wokenFor = List.of();

    /** Whether the last look found a certificate for the names; confined to the lane. */
    private boolean wasServed;

    /** @param publish tells the other nodes */
    CertificateRenewal(
            AcmeConfig settings,
            AcmeRenewal.Parts parts,
            Supplier<List<KeyedChain>> shown,
            OperationWriter writer,
            Consumer<ClusterEvent> publish) {
        this.settings = settings;
        this.parts = parts;
        this.shown = shown;
        this.writer = writer;
        this.publish = publish;
    }

    /** Takes turns in the task from now on. A node whose settings name no hosts leaves it to those that know them. */
    void join(Roles roles) {
        if (ordersByItself()) {
            roles.add(AcmeRenewal.task(settings, parts));
            wakeBy(() -> roles.runSoon(TaskName.ACME_RENEW));
            lane.execute(this::look);
            var _ = lane.every(LOOK, this::look);
        }
    }

    boolean ordersByItself() {
        return !settings.names().isEmpty();
    }

    /** Sets what has the task run soon. */
    void wakeBy(Runnable task) {
        run = task;
    }

    /** Why there is no new certificate, as of a few seconds ago. Reads nothing: on a front end a read waits for a replica. */
    Optional<String> problem() {
        return problem;
    }

    /** Reads whether orders fail, and wakes the task when it has something to do: a certificate may not last for its period, or be removed. May block. */
    void look() {
        try {
            Outlook outlook = outlook();
            problem = outlook.problem().or(() -> otherDirectory(outlook)).or(() -> fewerNames(outlook));
            Instant now = parts.sources().clock().instant();
            List<Instant> due = outlook.appointments().stream()
                    .filter(time -> !time.isAfter(now))
                    .toList();
            boolean isServed = shown.get().stream()
                    .anyMatch(chain ->
                            chain.hasAuthority() && settings.names().stream().allMatch(chain::isFor));
            if (!wokenFor.containsAll(due) || (wasServed && !isServed)) {
                wokenFor = due;
                run.run();
            }
            wasServed = isServed;
        } catch (UnavailableException unreadable) {
            log.debug("what is known of orders stays: {}", unreadable.getMessage());
        }
    }

    /** A node that was missed when the others left a staging server would replace their certificate as soon as it holds the task. */
    private Optional<String> otherDirectory(Outlook outlook) {
        return outlook.directory()
                .filter(last -> !last.equals(settings.directory().toString()))
                .map(last -> "the last certificate came from " + Secrets.withoutQuery(last)
                        + ", but this node would order from "
                        + Secrets.withoutQuery(settings.directory().toString())
                        + ": set the same acme.directory on all nodes; if this stays, run 'agora certificate renew'");
    }

    /** A node that was missed when the others got a further name would renew the certificate without it. */
    private Optional<String> fewerNames(Outlook outlook) {
        return shown.get().stream()
                .filter(chain -> chain.fingerprint().equals(outlook.fingerprint()))
                .flatMap(chain -> chain.names().stream())
                .filter(name -> settings.names().stream().noneMatch(name::equalsIgnoreCase))
                .findFirst()
                .map(
                        name -> "this node would renew the certificate without " + name
                                + ": set the same acme.names on all nodes; if that name is given up, run 'agora certificate renew'");
    }

    /** How it stands with the certificate. Without {@code acme.names} no order follows, so a failure of earlier days is no problem any more. */
    Outlook outlook() {
        Outlook stored = parts.memory().outlook();
        return settings.names().isEmpty()
                ? new Outlook(stored.fingerprint(), Optional.empty(), Optional.empty(), stored.directory(), List.of())
                : stored;
    }

    /** {@code x:Certificate/renew}: wishes for a new certificate, and returns at once. */
    JsonNode wish() throws AdminException {
        if (settings.names().isEmpty()) {
            throw new AdminException(
                    "this node orders no certificate: set acme.names on all nodes, or ask a node that has it");
        }
        // A replica that is behind would repeat a wish that was granted already.
        if (!writer.catchUp()) {
            throw new AdminException(
                    "this node cannot reach the others, so nothing is ordered; 'agora cluster status' says why");
        }
        if (!(writer.write(AcmeMemory.wish(parts.memory().lastWish() + 1)) instanceof CommitOutcome.Committed)) {
            throw AdminException.unknownOutcome(
                    "the cluster did not confirm the wish: look with 'agora certificate list' before trying again");
        }
        publish.accept(new SettingsChanged(List.of(AcmeMemory.WISH)));
        changed(AcmeMemory.WISH);
        ArrayNode names = JsonNodeFactory.instance.arrayNode();
        settings.names().forEach(names::add);
        return JsonNodeFactory.instance.objectNode().set("names", names);
    }

    /** The log brought another value of a setting. */
    void changed(String setting) {
        if (setting.equals(AcmeMemory.WISH)) {
            run.run();
        }
    }

    @Override
    public void event(EventPlace place, ClusterEvent event) {
        if (event instanceof SettingsChanged(List<String> objects)) {
            objects.forEach(this::changed);
        }
    }

    @Override
    public void resync(NodeId origin, String reason) {
        // A wish that was missed is found by the next run.
    }

    @Override
    public void close() {
        lane.close();
    }
}
