package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only long runs of Base64 go, and only from the fields of signers and filters. */
class OpaqueFieldsTest {
    @ParameterizedTest
    @CsvSource({
        "DKIM-Signature, 'd=example.org; b=K1nQzPj0xW7v+Lm3Tq9/Yb5R;', 'd=example.org;  ;'",
        "arc-seal, 'K1nQzPj0xW7v_Lm3Tq9-Yb5R', ' '",
        "Autocrypt, 'K1nQzPj0xW7v+Lm3Tq9/Yb5 é', 'K1nQzPj0xW7v+Lm3Tq9/Yb5 é'",
        "ARC-Seal, 'a K1nQzPj0xW7v+Lm3Tq9/Yb5Rxx;K1nQzPj0xW7v+Lm3Tq9/Yb5R b', 'a  ;  b'",
        "X-Gm-Message-State, '', ''",
        "Archived-At, K1nQzPj0xW7v+Lm3Tq9/Yb5R, K1nQzPj0xW7v+Lm3Tq9/Yb5R",
        "X-Gmail-Labels, K1nQzPj0xW7v+Lm3Tq9/Yb5R, K1nQzPj0xW7v+Lm3Tq9/Yb5R"
    })
    void leavesWhatAReaderMayLookFor(String name, String value, String readable) {
        assertThat(OpaqueFields.readable(name, value)).isEqualTo(readable);
    }
}
