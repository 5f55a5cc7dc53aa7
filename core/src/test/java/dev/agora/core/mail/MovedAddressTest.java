package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.AccountId;
import dev.agora.core.store.command.Command;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.submission.OwnUsers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mail for an address that has just gone to another account. */
final class MovedAddressTest {
    private static final String ANN = "ann@example.org";
    private static final String BOB = "bob@example.org";
    private static final String INFO = "info@example.org";

    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.write(new Command.CreateAccount(ANN, "hash"));
        node.write(new Command.CreateAccount(BOB, "hash"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void followsAnAliasThatMovedOnAnotherNode() {
        node.write(new Command.SetAlias(ANN, INFO, true));
        node.log.commitElsewhere(new Command.SetAlias(ANN, INFO, false));
        node.log.commitElsewhere(new Command.SetAlias(BOB, INFO, true));

        assertThat(found(INFO).recipient().account())
                .isEqualTo(found(BOB).recipient().account());
    }

    @Test
    void defersMailForAnOwnAddressThatWasGivenAwayOnAnotherNode() {
        node.useLatestFormat();
        AccountId ann = found(ANN).recipient().account();
        node.log.commitElsewhere(new Command.RenameAccount(ann, INFO));
        node.log.commitElsewhere(new Command.MoveAlias(ANN, INFO, BOB));
        Resolution.Found stale = found(ANN);

        assertThat(stale.recipient().account()).isEqualTo(ann);
        assertThat(deliver(stale)).isInstanceOf(WriteResult.Unavailable.class);
        assertThat(found(ANN).recipient().account())
                .isEqualTo(found(BOB).recipient().account());
    }

    @Test
    void takesMailWhoseAccountWasRenamedAfterRcpt() {
        node.useLatestFormat();
        Resolution.Found before = found(ANN);
        node.write(new Command.RenameAccount(before.recipient().account(), INFO));

        assertThat(deliver(before)).isInstanceOf(WriteResult.Done.class);
    }

    @Test
    void findsAFolderThatWasMadeOnAnotherNode() {
        node.log.commitElsewhere(
                new Command.CreateMailbox(found(ANN).recipient().account(), "lists"));

        assertThat(found("ann+lists@example.org").recipient().mailbox()).isPresent();
    }

    @Test
    void defersMailWhoseAccountWasDeletedAfterRcpt() {
        Resolution.Found before = found(ANN);
        node.write(new Command.DeleteAccount(ANN));

        assertThat(deliver(before)).isInstanceOf(WriteResult.Unavailable.class);
        assertThat(node.delivery.resolve(ANN)).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void asksNoSenderToRepeatWhatOneRecipientHasGot() {
        node.log.before(Command.Deliver.class, () -> node.writeMany(1, _ -> new Command.DeleteAccount(BOB)));

        Outgoing.Sent sent = new OwnUsers(node.delivery)
                .send(new Outgoing.Letter(ANN, List.of(BOB, ANN), List.of(Slice.of(new byte[] {'x'}))));

        assertThat(sent)
                .isInstanceOfSatisfying(
                        Outgoing.Sent.Accepted.class,
                        taken -> assertThat(taken.replies().get(BOB)).startsWith("550 "));
    }

    private WriteResult<?> deliver(Resolution.Found to) {
        try (Spool message = node.spool(new byte[] {'x'})) {
            return node.delivery.deliver("", List.of(to.recipient()), message).getFirst();
        }
    }

    private Resolution.Found found(String address) {
        return (Resolution.Found) node.delivery.resolve(address);
    }
}
