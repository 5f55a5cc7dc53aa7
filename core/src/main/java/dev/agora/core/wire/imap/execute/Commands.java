package dev.agora.core.wire.imap.execute;

import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.NoRoomException;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.imap.command.MessageSet;
import dev.agora.core.wire.imap.command.SearchReturn;
import dev.agora.core.wire.imap.decode.ImapParser;
import dev.agora.core.wire.imap.decode.ParseResult;
import dev.agora.core.wire.imap.decode.RawCommand;
import dev.agora.core.wire.imap.decode.Stake;
import java.util.Optional;

/**
 * Dispatches each command to the class that carries it out. The switches have no {@code default}: a new case of
 * {@link ImapCommand} does not compile before it has its place here. Confined to the connection's serial thread.
 */
public final class Commands {
    private final Client client;
    private final LoginCommands logins;
    private final Pipeline pipeline = new Pipeline();

    /** The commands of one client. */
    public Commands(Client client) {
        this.client = client;
        this.logins = new LoginCommands(client);
    }

    /** Carries out a command and writes its replies, or holds it in the {@link Pipeline} until {@link #finish}. */
    public void take(RawCommand raw) {
        if (logins.isAwaitingResponse()) {
            logins.response(raw.firstLine());
            return;
        }
        switch (ImapParser.parse(raw, client.out.isUtf8())) {
            case ParseResult.Parsed(ImapCommand command) -> take(command, raw.octets());
            case ParseResult.ParseFailure(String tag, String text) -> {
                finish();
                client.broken(tag, text);
            }
            case ParseResult.ParseRefusal(String tag, String text, Stake stake) -> {
                finish();
                lose(stake);
                client.out.tagged(tag, "NO " + text);
            }
        }
    }

    private void take(ImapCommand command, long octets) {
        if (!pipeline.continuesWith(command, octets)) {
            finish();
        }
        if (client.isLoggedIn() && Pipeline.mayHold(command)) {
            pipeline.hold(command, octets);
        } else {
            carryOut(command);
        }
    }

    /** Whether commands wait for {@link #finish}. */
    public boolean holdsAny() {
        return !pipeline.isEmpty();
    }

    /** Carries out the commands that are held. To be called before anything else is said to the client, and when it has sent no more. */
    public void finish() {
        if (holdsAny()) {
            pipeline.finish(this::carryOut);
        }
    }

    private void carryOut(ImapCommand command) {
        client.byeIfEnded();
        if (!client.connection.isClosing()) {
            client.during(() -> performInRoom(command));
            client.drain(); // If the next command fails, what is still in the writer is lost.
        }
    }

    private void performInRoom(ImapCommand command) {
        try {
            perform(command);
        } catch (NoRoomException full) {
            lose(stakeOf(command));
            client.out.tagged(command.tag(), "NO [LIMIT] " + full.getMessage());
        }
    }

    private void perform(ImapCommand command) {
        if (command instanceof ImapCommand.Append append && client.isLoggedIn()) {
            client.recognize(append);
        }
        switch (command) {
            case ImapCommand.OfAnybody anybody -> ofAnybody(anybody);
            case ImapCommand.Select select -> {
                if (isLoggedIn(command.tag())) {
                    new SelectCommand(client).select(select);
                }
            }
            case ImapCommand.OfAccount account -> {
                if (isLoggedIn(command.tag()) && client.mayTouchMail(command.tag())) {
                    ofAccount(account);
                }
            }
            case ImapCommand.OfMailbox mailbox -> {
                if (isLoggedIn(command.tag()) && hasSelected(command.tag())) {
                    if (isReadyFor(mailbox)) {
                        ofMailbox(mailbox);
                    } else {
                        lose(stakeOf(mailbox));
                    }
                }
            }
        }
    }

    /** Whether this node can carry out a command in the selected mailbox; if not, the command is answered. */
    private boolean isReadyFor(ImapCommand.OfMailbox command) {
        return client.mayTouchMail(command.tag())
                && (!(command instanceof ImapCommand.OfMessages messages) || client.news.tellBefore(messages))
                && (!changesUnknownUids(command) || learnsAllUids(command.tag()));
    }

    private boolean learnsAllUids(String tag) {
        boolean isNewest = client.isNewest(tag);
        if (isNewest) {
            client.news.tellAll(true);
        }
        return isNewest && !client.connection.isClosing();
    }

    /** The client may have such UIDs from another node. An OK would make it forget a change that nobody made. */
    private boolean changesUnknownUids(ImapCommand.OfMailbox command) {
        Optional<MessageSet> uids = command instanceof ImapCommand.Changing change && change.uid()
                ? Optional.of(change.set())
                : command instanceof ImapCommand.Expunge expunge ? expunge.uids() : Optional.empty();
        // RFC 5465 §5: without notifications a client reads a snapshot. Its "*" must not reach mail that its FETCH did
        // not show.
        return uids.filter(client.selected()::mayLackSomeOf)
                .filter(set -> client.news.wantsMessages() || !client.selected().endsAtLastKnown(set))
                .isPresent();
    }

    private static Stake stakeOf(ImapCommand command) {
        return command instanceof ImapCommand.Search search && search.returns().contains(SearchReturn.SAVE)
                ? Stake.SAVED_RESULT
                : Stake.NOTHING;
    }

    private void lose(Stake stake) {
        if (client.hasSelected()) {
            switch (stake) {
                case NOTHING -> {}
                case SELECTION -> new SelectCommand(client).closeSelected();
                case SAVED_RESULT -> client.selected().save(UidSet.EMPTY);
            }
        }
    }

    private boolean isLoggedIn(String tag) {
        if (!client.isLoggedIn()) {
            client.bad(tag, "Log in first");
        }
        return client.isLoggedIn();
    }

    private boolean hasSelected(String tag) {
        if (!client.hasSelected()) {
            client.bad(tag, "Select a mailbox first");
        }
        return client.hasSelected();
    }

    private void ofAnybody(ImapCommand.OfAnybody command) {
        switch (command) {
            case ImapCommand.Capability(String tag) -> {
                client.out.untagged("CAPABILITY " + Capabilities.of(client));
                client.ok(tag, "CAPABILITY");
            }
            case ImapCommand.Noop(String tag) -> client.news.poll(tag, "NOOP");
            case ImapCommand.Logout(String tag) -> {
                client.out.untagged("BYE Logging out");
                client.ok(tag, "LOGOUT");
                client.drain();
                client.connection.close();
            }
            case ImapCommand.Id id -> {
                client.recognize(id);
                client.out.untagged("ID (\"name\" \"Agora\")");
                client.ok(id.tag(), "ID");
            }
            case ImapCommand.StartTls(String tag) -> startTls(tag);
            case ImapCommand.Login login -> logins.login(login);
            case ImapCommand.Authenticate authenticate -> logins.authenticate(authenticate);
        }
    }

    private void ofAccount(ImapCommand.OfAccount command) {
        switch (command) {
            case ImapCommand.Enable enable -> new EnableCommand(client).enable(enable);
            case ImapCommand.Namespace(String tag) -> {
                client.out.untagged("NAMESPACE ((\"\" \"/\")) NIL NIL");
                client.ok(tag, "NAMESPACE");
            }
            case ImapCommand.GetQuota get -> new QuotaCommand(client).quota(get);
            case ImapCommand.GetQuotaRoot get -> new QuotaCommand(client).quotaRoot(get);
            case ImapCommand.Compress compress -> compress(compress);
            case ImapCommand.Create create -> new MailboxCommands(client).create(create);
            case ImapCommand.Delete delete -> new MailboxCommands(client).delete(delete);
            case ImapCommand.Rename rename -> new MailboxCommands(client).rename(rename);
            case ImapCommand.Subscribe subscribe -> new MailboxCommands(client).subscribe(subscribe);
            case ImapCommand.Unsubscribe unsubscribe -> new MailboxCommands(client).unsubscribe(unsubscribe);
            case ImapCommand.ListMailboxes list -> new ListCommand(client).list(list);
            case ImapCommand.Lsub lsub -> new ListCommand(client).lsub(lsub);
            case ImapCommand.Status status -> new StatusCommand(client).status(status);
            case ImapCommand.Append append -> new AppendCommand(client, pipeline).append(append);
            case ImapCommand.GetMetadata get -> new MetadataCommands(client).get(get);
            case ImapCommand.SetMetadata set -> new MetadataCommands(client).set(set);
            case ImapCommand.Notify notify -> client.news.notify(notify);
            case ImapCommand.Idle(String tag) -> client.transport.idle(tag);
        }
    }

    private void ofMailbox(ImapCommand.OfMailbox command) {
        switch (command) {
            case ImapCommand.Check(String tag) -> client.news.poll(tag, "CHECK");
            case ImapCommand.Close close -> new ExpungeCommand(client).close(close);
            case ImapCommand.Unselect(String tag) -> {
                client.unselect();
                client.ok(tag, "UNSELECT");
            }
            case ImapCommand.Expunge expunge -> new ExpungeCommand(client).expunge(expunge);
            case ImapCommand.Copy copy -> new CopyCommand(client).copy(copy);
            case ImapCommand.Move move -> new CopyCommand(client).move(move);
            case ImapCommand.Search search -> new SearchCommand(client).search(search);
            case ImapCommand.Sort sort -> new SortCommand(client).sort(sort);
            case ImapCommand.Threads threads -> new SortCommand(client).threads(threads);
            case ImapCommand.Fetch fetch -> new FetchCommand(client, fetch).fetch();
            case ImapCommand.Replace replace -> new ReplaceCommand(client).replace(replace);
            case ImapCommand.Store store -> new StoreCommand(client, pipeline).store(store);
        }
    }

    private void startTls(String tag) {
        if (client.isLoggedIn() || !client.connection.canStartTls()) {
            client.bad(tag, "STARTTLS is not possible now");
        } else {
            client.drain();
            client.transport.startTls(tag);
        }
    }

    private void compress(ImapCommand.Compress compress) {
        if (!compress.mechanism().equals("DEFLATE")) {
            client.out.tagged(compress.tag(), "NO [CANNOT] Only DEFLATE is offered");
        } else if (client.transport.isCompressed()) {
            client.out.tagged(compress.tag(), "NO [COMPRESSIONACTIVE] DEFLATE is in use already");
        } else {
            client.drain();
            client.transport.compress(compress.tag());
        }
    }
}
