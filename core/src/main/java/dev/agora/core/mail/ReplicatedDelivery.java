package dev.agora.core.mail;

import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Reason;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.write.OperationWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Deliveries into the replicated store. What is stored for a recipient is the line {@code Return-Path: <sender>}, the line
 * {@code Delivered-To: recipient}, the {@link Spool#trace() Received line} if there is one, and then the message byte for byte as it came.
 * The fingerprint leaves the Received line out, so a repeat on another node is the same delivery.
 */
public final class ReplicatedDelivery implements DeliveryService {
    /** Recipients that share one operation. */
    private static final int MAX_RECIPIENTS = 500;

    /** The sender is stored for each recipient, on a line of at most 998 octets (RFC 5322 §2.1.1). */
    private static final int LONGEST_SENDER = 980;

    /** Fields that an MTA and its filters put above the MTA's own Received field. */
    private static final Pattern ABOVE_RECEIVED = Pattern.compile(
            "Authentication-Results|Received-SPF|X-Original-To|(ARC|DKIM|DMARC)-.*", Pattern.CASE_INSENSITIVE);

    private final Store store;
    private final OperationWriter writer;
    private final Bodies bodies;
    private final Supplier<Optional<String>> noSpace;
    private final BooleanSupplier isImportDue;
    private volatile boolean foundNoAccounts; // Published to the health checks.

    /** Reads from {@code store}, writes by {@code writer}; {@code noSpace} says why the disks have no room for new mail, if so. No address is unknown while {@code isImportDue}. */
    public ReplicatedDelivery(
            Store store,
            OperationWriter writer,
            Bodies bodies,
            Supplier<Optional<String>> noSpace,
            BooleanSupplier isImportDue) {
        this.store = store;
        this.writer = writer;
        this.bodies = bodies;
        this.noSpace = noSpace;
        this.isImportDue = isImportDue;
    }

    @Override
    public Resolution resolve(String address) {
        int at = address.lastIndexOf('@');
        if (at <= 0 || at == address.length() - 1 || hasControl(address)) {
            return new Resolution.NoSuchUser();
        }
        Optional<String> isolation = writer.isolation();
        if (isolation.isPresent()) {
            return new Resolution.Unavailable(isolation.get());
        }
        String local = address.substring(0, at);
        if (local.length() > 2 && local.charAt(0) == '"' && local.charAt(local.length() - 1) == '"') {
            local = local.substring(1, local.length() - 1);
        }
        int plus = local.indexOf('+');
        String user = plus < 0 ? local : local.substring(0, plus);
        Optional<String> folder = plus < 0 || plus == local.length() - 1
                ? Optional.empty()
                : Optional.of(LinearText.composed(local.substring(plus + 1)));
        if (folder.isPresent() && !writer.catchUp()) {
            return new Resolution.Unavailable(
                    "the other nodes did not confirm in time whether the folder exists: try again");
        }
        String name = LinearText.lower(user + address.substring(at));
        return find(
                name,
                account -> new Resolution.Found(new Recipient(
                        address,
                        account.id(),
                        account.address().equals(name) ? name : "",
                        folder.flatMap(wanted -> mailbox(account.id(), wanted)))));
    }

    /** The mailbox of that name, else one whose name differs in case alone. */
    private Optional<MailboxId> mailbox(AccountId account, String name) {
        Turns.next(); // A stranger can send a thousand addresses at once, and an account have 10,000 names.
        return store.read(reads -> reads.mailbox(account, MailboxName.canonical(name))
                .map(StoredMailbox::id)
                .or(() -> reads.mailboxIgnoringCase(account, name)));
    }

    @Override
    public Optional<String> noSpace() {
        return noSpace.get();
    }

    @Override
    public boolean isFull(Recipient recipient, long octets) {
        return new EarlyRefusal(store, writer)
                .isConfirmed(reads -> EarlyRefusal.isOverQuota(reads, recipient.account(), octets));
    }

    @Override
    public Spool spool() {
        return bodies.spool();
    }

    @Override
    public List<WriteResult<Delivered>> deliver(String sender, List<Recipient> recipients, Spool message) {
        if (sender.getBytes(StandardCharsets.UTF_8).length > LONGEST_SENDER) {
            return all(
                    recipients,
                    new WriteResult.Refused<>(Reason.INVALID, "a sender has at most " + LONGEST_SENDER + " octets"));
        }
        if (hasControl(sender) || recipients.stream().anyMatch(recipient -> hasControl(recipient.address()))) {
            return all(
                    recipients,
                    new WriteResult.Refused<>(Reason.INVALID, "an address must not have control characters"));
        }
        Optional<String> refusal = noSpace.get();
        if (refusal.isPresent()) {
            return all(recipients, new WriteResult.Refused<>(Reason.NO_SPACE, refusal.get()));
        }
        if (areFull(sender, recipients, message)) {
            return recipients.stream().map(ReplicatedDelivery::full).toList();
        }
        return switch (bodies.keep(message)) {
            case Bodies.Kept.Failed(String text) -> all(recipients, new WriteResult.Unavailable<>(text));
            case Bodies.Kept.As(Body body, MessageBytes bytes) -> {
                NewMessage taken = Bodies.message(body, bytes);
                boolean isTraced = !message.isSubmitted() && isTraced(bytes);
                List<WriteResult<Delivered>> results = new ArrayList<>();
                for (int from = 0; from < recipients.size(); from += MAX_RECIPIENTS) {
                    int to = Math.min(from + MAX_RECIPIENTS, recipients.size());
                    results.addAll(deliverSome(sender, recipients.subList(from, to), message, taken, isTraced));
                }
                yield results;
            }
        };
    }

    /** Whether the log would refuse all recipients. It acknowledges a repeat whatever the quota. */
    private boolean areFull(String sender, List<Recipient> recipients, Spool message) {
        long octets = message.octets();
        Predicate<MailReads> refusesAll = reads -> recipients.stream()
                .allMatch(recipient -> EarlyRefusal.isOverQuota(reads, recipient.account(), octets)
                        && !reads.isRemembered(DeliveryFingerprint.of(sender, recipient.address(), message.digest())));
        return new EarlyRefusal(store, writer).holds(octets, refusesAll);
    }

    private static WriteResult<Delivered> full(Recipient recipient) {
        return new WriteResult.Refused<>(Reason.OVER_QUOTA, "the mailbox of " + recipient.address() + " is full");
    }

    private static List<WriteResult<Delivered>> all(List<Recipient> recipients, WriteResult<Delivered> result) {
        return Collections.nCopies(recipients.size(), result);
    }

    /** Whether the MTA has put a Received field on top, which tells two messages with the same text apart (ADR 79). */
    private static boolean isTraced(MessageBytes message) {
        return HeaderBlock.of(message)
                .firstNameBut(ABOVE_RECEIVED.asMatchPredicate())
                .equalsIgnoreCase("Received");
    }

    private List<WriteResult<Delivered>> deliverSome(
            String sender, List<Recipient> recipients, Spool message, NewMessage taken, boolean isTraced) {
        List<Command.Deliver.Target> targets = new ArrayList<>();
        for (Recipient recipient : recipients) {
            String header =
                    "Return-Path: <" + sender + ">\r\nDelivered-To: " + recipient.address() + "\r\n" + message.trace();
            byte[] fingerprint =
                    isTraced ? DeliveryFingerprint.of(sender, recipient.address(), message.digest()) : new byte[0];
            targets.add(new Command.Deliver.Target(
                    recipient.account(),
                    recipient.ownAddress(),
                    recipient.mailbox(),
                    header.getBytes(StandardCharsets.UTF_8),
                    fingerprint));
        }
        return answers(writer.commit(new Command.Deliver(taken, targets)), recipients);
    }

    private static List<WriteResult<Delivered>> answers(CommitOutcome<Applied> outcome, List<Recipient> recipients) {
        if (outcome instanceof CommitOutcome.Committed<Applied>(Applied applied)
                && applied.result() instanceof OperationResult.Delivered(var outcomes)) {
            return IntStream.range(0, recipients.size())
                    .mapToObj(index -> answer(recipients.get(index), outcomes.get(index)))
                    .toList();
        }
        return all(recipients, Writes.answer(outcome, _ -> new Delivered(false)));
    }

    private static WriteResult<Delivered> answer(Recipient recipient, OperationResult.Recipient outcome) {
        return switch (outcome.outcome()) {
            case DELIVERED -> new WriteResult.Done<>(new Delivered(false), outcome.position());
            case REPEAT -> new WriteResult.Done<>(new Delivered(true), outcome.position());
            case OVER_QUOTA -> full(recipient);
            // The address may be another account's by now. The next RCPT finds that out.
            case NO_ACCOUNT ->
                new WriteResult.Unavailable<>(
                        "the account of " + recipient.address() + " was just deleted or renamed: try again");
        };
    }

    private Resolution find(String name, Function<StoredAccount, Resolution> found) {
        Optional<StoredAccount> here =
                account(name).filter(account -> account.address().equals(name));
        if (here.isPresent()) {
            foundNoAccounts = false;
            return found.apply(here.get());
        }
        // An MTA bounces the mail for good when it hears that there is no such user, and an alias may have gone to
        // somebody else. So this replica must first prove that it is up to date.
        if (!writer.catchUp()) {
            return new Resolution.Unavailable(
                    "the other nodes did not confirm in time whether the address exists: try again");
        }
        // Read before the account: a restore that ends in between has then brought the account.
        Resolution otherwise = store.read(this::unknown);
        return account(name).map(found).orElse(otherwise);
    }

    /** The answer for an address that no account has. */
    private Resolution unknown(MailReads reads) {
        if (isImportDue.getAsBoolean()) {
            return new Resolution.Unavailable(
                    "this node still imports its former data, which may have this address: try again");
        }
        if (reads.isRestoring()) {
            return new Resolution.Unavailable(
                    "the restore of a backup has not ended, and this address may not be back yet: try again");
        }
        // A machine that boots before its data disk is mounted may have formed a cluster of its own.
        boolean hasAccounts = reads.hasAccounts();
        foundNoAccounts = !hasAccounts;
        return hasAccounts
                ? new Resolution.NoSuchUser()
                : new Resolution.Unavailable(
                        "this cluster has no account yet: 'agora restore' its backup, or if it is new, 'agora account add'");
    }

    /** Whether the cluster had no account at all when this node last looked for a recipient. */
    public boolean foundNoAccounts() {
        return foundNoAccounts;
    }

    private Optional<StoredAccount> account(String name) {
        return store.read(reads -> reads.recipient(name));
    }

    private static boolean hasControl(String text) {
        return text.chars().anyMatch(character -> character < ' ' || character == 0x7F);
    }
}
