package dev.agora.core.bootstrap.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the command line uses colours. */
class ColoursTest {
    @ParameterizedTest
    @CsvSource({"true,xterm,'',TERMINAL", "false,xterm,'',NONE", "true,xterm,1,NONE", "true,dumb,'',NONE"})
    void coloursOnlyATerminalThatWantsIt(boolean isTerminal, String term, String noColor, Colours expected) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Environment environment = new Environment(
                Map.of("TERM", term, "NO_COLOR", noColor),
                Path.of(""),
                InputStream.nullInputStream(),
                nowhere,
                nowhere,
                isTerminal);

        assertThat(Colours.of(environment)).isEqualTo(expected);
    }
}
