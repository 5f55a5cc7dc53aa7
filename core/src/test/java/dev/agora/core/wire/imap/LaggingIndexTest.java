package dev.agora.core.wire.imap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import dev.agora.core.security.Authenticator;
import dev.agora.core.store.command.Command;
import dev.agora.core.wire.imap.execute.ImapServices;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search reads messages only until the search index has caught up with it. Only reading summaries takes time here, so much that each round reads one portion. */
class LaggingIndexTest extends OneImapNode implements WordSearch {
    private static final int MESSAGES = 1000;

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong summaries = new AtomicLong();
    private final List<Duration> waits = new CopyOnWriteArrayList<>();
    private volatile int unansweredQuestions;

    @Override
    ImapServices services(Authenticator anna) {
        return Loopback.services(
                node.mail, this, anna, sessions, new Sources(WallClock.system(), nanos::get, RandomSource.seeded(1)));
    }

    @Override
    public Optional<FoundEmails> find(AccountId owner, Words words, Duration timeout) {
        return node.search.find(owner, words, timeout);
    }

    @Override
    public TextHits holding(AccountId owner, Words text, Duration timeout) {
        waits.add(timeout);
        return waits.size() <= unansweredQuestions
                ? TextHits.UNKNOWN
                : node.search.holding(owner, text, Duration.ofMinutes(1));
    }

    @BeforeEach
    void fill() {
        node.write(new Command.SetQuota("anna", 0));
        node.fill(
                account,
                MESSAGES,
                index -> "Subject: n" + (index + 1) + "x\r\n\r\n" + (index % 300 == 0 ? "rain" : "sun"));
        node.counted.afterRead = result -> {
            if (result instanceof List<?> rows && rows.toString().contains("EncodedSummary")) {
                summaries.addAndGet(rows.size());
                nanos.addAndGet(Duration.ofMillis(10L * rows.size()).toNanos());
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 400", "2, 800", "99, 1000"})
    void readsUntilTheIndexAnswers(int unanswered, long read) throws IOException {
        unansweredQuestions = unanswered;

        assertThat(search("TEXT rain")).contains("* SEARCH 1 301 601 901\r\n");
        assertThat(summaries).hasValue(read);
    }

    @ParameterizedTest
    @CsvSource({
        "NOT BODY sun, 1 301 601 901",
        "OR SUBJECT n600x TEXT rain, 1 301 600 601 901",
        "OR 999:1000 (2:* TEXT rain), 301 601 901 999 1000"
    })
    void joinsWhatAllRoundsHaveFound(String key, String numbers) throws IOException {
        unansweredQuestions = 2;

        assertThat(search(key)).contains("* SEARCH " + numbers + "\r\n");
    }

    @Test
    void waitsForTheIndexInTheFirstRoundOnly() throws IOException {
        unansweredQuestions = Integer.MAX_VALUE;

        search("TEXT rain");

        assertThat(waits).map(Duration::isPositive).containsExactly(true, false, false);
    }

    @Test
    void runsNoRoundsForATextWithoutWords() throws IOException {
        assertThat(search("OR TEXT \"?!\" TEXT rain")).contains("* SEARCH 1 301 601 901\r\n");

        assertThat(waits)
                .as("only later rounds ask without a wait")
                .isNotEmpty()
                .allMatch(Duration::isPositive);
    }

    private String search(String key) throws IOException {
        try (Socket socket = connect()) {
            return ask(socket, "a LOGIN anna secret\r\nb SELECT INBOX\r\nc SEARCH " + key, "c OK");
        }
    }
}
