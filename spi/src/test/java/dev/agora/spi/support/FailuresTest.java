package dev.agora.spi.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** What an operator reads of what a client threw. */
class FailuresTest {
    @Test
    void saysWhatTheNetworkOrTlsDid() {
        assertConnecting(new UnknownHostException("a"), "HOST_UNKNOWN", Kind.TRANSIENT);
        assertConnecting(new ConnectException("refused"), "SERVER_UNREACHABLE", Kind.TRANSIENT);
        assertConnecting(
                new SSLHandshakeException("Received fatal alert: certificate_required"), "TLS_REFUSED", Kind.CONFIG);
        assertThat(Failures.connecting(new Exception("odd"), "server a")).isEmpty();
    }

    @Test
    void blamesNoCertificateForAServersOwnTrouble() {
        assertConnecting(
                new SSLHandshakeException("Received fatal alert: internal_error"), "TLS_BROKEN_OFF", Kind.TRANSIENT);
    }

    @Test
    void tellsSilenceFromARefusal() {
        assertThat(Failures.connecting(new ConnectException("Connection timed out"), "server a"))
                .hasValueSatisfying(told ->
                        assertThat(told).hasMessageContaining("firewall").hasMessageNotContaining("refuses"));
    }

    private static void assertConnecting(Exception cause, String code, Kind kind) {
        assertThat(Failures.connecting(new RuntimeException(cause), "server a")).hasValueSatisfying(told -> {
            assertThat(told.code()).isEqualTo(code);
            assertThat(told.kind()).isEqualTo(kind);
            assertThat(told).hasMessageStartingWith("server a ");
        });
    }

    @Test
    void tellsOfAllServersAndCallsForTheOperatorWhenOneDoes() {
        CoordinatorException all = Failures.ofAll(List.of(
                CoordinatorException.passing("ABSENT", "a is absent"), CoordinatorException.config("BAD", "mend b")));

        assertThat(all).hasMessage("a is absent; mend b");
        assertThat(all.code()).isEqualTo("BAD");
        assertThat(all.kind()).isEqualTo(Kind.CONFIG);
    }

    @Test
    void bringsAnyMessageOnOneLineOfABoundedLength() {
        assertThat(Failures.words(new Exception(" a\n\tb "))).isEqualTo("a b");
        assertThat(Failures.words(new IllegalStateException())).isEqualTo("IllegalStateException");
        assertThat(Failures.words(new Exception("x".repeat(999)))).hasSize(301);
    }
}
