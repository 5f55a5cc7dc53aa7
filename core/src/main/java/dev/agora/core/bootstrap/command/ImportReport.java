package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.admin.AdminClient;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.Meter;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What a node has reported while it stored a backup or a data directory.
 *
 * @param result its last answer
 * @param leftOut how many things it named as left out
 */
record ImportReport(JsonNode result, long leftOut) {
    /** Shows the node's progress until it is done. The node stops when this command ends earlier. */
    static ImportReport read(PartChannel parts, Environment environment) throws IOException, AdminException {
        Meter messages = Meter.of(environment, "messages", 0);
        JsonNode part = parts.require();
        long stored = 0;
        long leftOut = 0;
        while (part.has("stored") || part.has("reason")) {
            if (part.has("reason")) {
                leftOut++;
                messages.say("left out: " + part.path("source").asText() + ": "
                        + part.path("reason").asText());
            }
            stored += part.path("stored").asLong();
            messages.count(stored);
            part = parts.require();
        }
        messages.end();
        return new ImportReport(AdminClient.result(part), leftOut);
    }

    /** Prints the summary. @throws CommandFailure when something was left out */
    void print(Path source, NodeCommand command) {
        String words = source + ": " + result.path("summary").asText();
        command.print((command.node.isJson() ? result : words) + "\n");
        if (leftOut > 0) {
            throw new CommandFailure(leftOut + " left out, see above; all others are stored. Keep " + source);
        }
    }
}
