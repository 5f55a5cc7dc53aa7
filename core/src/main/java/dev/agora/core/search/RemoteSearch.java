package dev.agora.core.search;

import com.google.protobuf.UnsafeByteOperations;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Turns;
import dev.agora.core.store.Store;
import dev.agora.core.store.remote.RemoteStore;
import dev.agora.core.wireformat.read.FindAnswer;
import dev.agora.core.wireformat.read.FindRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The search of a node without a replica: that of the replica which serves it. */
public final class RemoteSearch implements WordSearch {
    private static final String METHOD = "search-find";

    private final RemoteStore store;

    /** Asks whoever serves {@code store}. */
    public RemoteSearch(RemoteStore store) {
        this.store = store;
    }

    /** Lets nodes without a replica search by {@code search}, which follows {@code store}. */
    public static void serve(NodeRpc rpc, WordSearch search, Store store) {
        rpc.serve(METHOD, (caller, request) -> {
            try {
                return find(FindRequest.parseFrom(request), search, store).toByteArray();
            } catch (IOException garbage) {
                throw new IllegalArgumentException("a search is unreadable: the nodes run different versions", garbage);
            }
        });
    }

    private static FindAnswer find(FindRequest request, WordSearch search, Store store) {
        AccountId account = new AccountId(request.getAccount());
        Turns.takeFor("searches in " + account); // The asker may be a guest of the account.
        Duration timeout = Duration.ofMillis(request.getMillis());
        if (!store.awaitApplied(request.getLeast(), timeout)) {
            return FindAnswer.getDefaultInstance();
        }
        Words words = new Words(Words.Field.valueOf(request.getField()), request.getText());
        if (request.getPart()) {
            TextHits hits = search.holding(account, words, timeout);
            return answer(hits.may()).setOpen(answer(hits.open())).build();
        }
        return search.find(account, words, timeout)
                .map(found -> answer(found).build())
                .orElseGet(FindAnswer::getDefaultInstance);
    }

    private static FindAnswer.Builder answer(FoundEmails found) {
        return FindAnswer.newBuilder()
                .setFound(true)
                .setEmails(UnsafeByteOperations.unsafeWrap(found.emails()))
                .setOthers(found.isOthers())
                .addAllLatest(found.latest().orElse(List.of()).stream()
                        .map(EmailId::value)
                        .toList());
    }

    private static Optional<FoundEmails> found(FindAnswer answer) {
        if (!answer.getFound()) {
            return Optional.empty();
        }
        try {
            return Optional.of(FoundEmails.of(
                    answer.getEmails().toByteArray(),
                    answer.getOthers(),
                    answer.getLatestList().stream().map(EmailId::new).toList()));
        } catch (IOException garbage) {
            throw unreadable(garbage);
        }
    }

    private static IllegalStateException unreadable(IOException garbage) {
        return new IllegalStateException(
                "the answer to a search is unreadable: the nodes run different versions", garbage);
    }

    @Override
    public Optional<FoundEmails> find(AccountId account, Words words, Duration timeout) {
        return found(ask(account, words, false, timeout));
    }

    @Override
    public TextHits holding(AccountId account, Words text, Duration timeout) {
        FindAnswer answer = ask(account, text, true, timeout);
        return found(answer)
                .map(may -> new TextHits(may, found(answer.getOpen()).orElse(FoundEmails.ALL)))
                .orElse(TextHits.UNKNOWN);
    }

    private FindAnswer ask(AccountId account, Words words, boolean isPart, Duration timeout) {
        FindRequest request = FindRequest.newBuilder()
                .setAccount(account.value())
                .setField(words.field().name())
                .setText(words.text())
                .setPart(isPart)
                .setMillis((int) timeout.toMillis())
                .setLeast(store.appliedIndex())
                .build();
        try {
            return FindAnswer.parseFrom(store.ask(METHOD, request.toByteArray()));
        } catch (IOException garbage) {
            throw unreadable(garbage);
        }
    }
}
