package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client chooses the names in its JSON objects, and may choose them to do harm. */
final class ChosenNamesTest {
    private static final int MANY = 1 << 17;

    /** A name that the parser remembers comes back as the same object. */
    @Test
    void remembersNoNameOfAnEarlierRequest() throws IOException {
        byte[] text = "{\"chosen\":1}".getBytes(StandardCharsets.UTF_8);

        assertThat(Json.request(text).fieldNames().next())
                .isNotSameAs(Json.request(text).fieldNames().next());
        assertThat(Json.read(text).fieldNames().next())
                .isNotSameAs(Json.read(text).fieldNames().next());
    }

    @Test
    void readsLongNamesWithoutCopyingThemAgainAndAgain() throws IOException {
        ObjectNode names = Json.object();
        IntStream.range(0, 400).forEach(number -> names.put(number + "n".repeat(6200), 1));
        byte[] text = Json.write(names);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(Json.request(text).size()).isEqualTo(400);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20L * text.length);
    }

    @Test
    void readsOnlyUtf8AndPassesOverItsMark() throws IOException {
        assertThat(Json.request("\uFEFF{\"ü\":1}".getBytes(StandardCharsets.UTF_8))
                        .has("ü"))
                .isTrue();
        assertThatThrownBy(() -> Json.request("{\"ü\":1}".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(IOException.class);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void keepsCreationIdsAndKeywordsThatHaveOneHashCode() {
        Map<String, String> names = new HashMap<>();
        for (int number = 0; number < MANY; number++) {
            names.put(Integer.toBinaryString(MANY | number).replace("0", "an").replace("1", "c0"), "e1");
        }

        var request = new JmapRequest(Set.of(), List.of(), Optional.of(names));
        var placing = new MailObjects.Placing(List.of(), names.keySet(), Instant.EPOCH, Optional.empty());

        assertThat(request.createdIds().map(Map::size)).contains(MANY);
        assertThat(placing.flags()).hasSize(MANY);
    }

    @Test
    void refusesALongIdThatErrorsWouldRepeat() {
        ObjectNode request = Json.object();
        request.putArray("using");
        request.putArray("methodCalls");
        request.putObject("createdIds").put("long", "m".repeat(256));

        assertThatThrownBy(() -> JmapRequest.of(request)).hasMessageContaining("must hold ids");
    }
}
