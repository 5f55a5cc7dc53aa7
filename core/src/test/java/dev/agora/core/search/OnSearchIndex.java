package dev.agora.core.search;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a store with the account anna, and an index of it. */
abstract class OnSearchIndex {
    @TempDir
    Path folder = Path.of("");

    SingleNodeMail node;
    AccountId account;
    MailSearch search;

    @BeforeEach
    void start() {
        node = new SingleNodeMail(folder);
        account = ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
        search = search();
    }

    @AfterEach
    void stop() {
        search.close();
        node.close();
    }

    MailSearch search() {
        return search(folder.resolve("search"));
    }

    MailSearch search(Path index) {
        return new MailSearch(index, node.store, node.bodies::readIntact);
    }

    void store(String message) {
        store(message, Instant.EPOCH);
    }

    void store(String message, Instant received) {
        byte[] bytes = message.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8);
        node.mail.append(
                account,
                node.inbox(account).id(),
                List.of(new MailService.NewMail(node.spool(bytes), Set.of(), received)));
    }

    List<Long> find(Words.Field field, String words) {
        Optional<FoundEmails> found = search.find(account, new Words(field, words), Duration.ofSeconds(30));
        return LongStream.range(1, 20).filter(found.orElseThrow()).boxed().toList();
    }

    void flag(long uid, String flag) {
        node.write(new Command.ChangeMessages(
                account,
                node.inbox(account).id(),
                UidSet.of(uid),
                new Command.Change.SetFlags(FlagMode.ADD, List.of(flag), Optional.empty())));
    }
}
