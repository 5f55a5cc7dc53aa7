package dev.agora.core.node.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.admin.PartChannel;
import dev.agora.core.mail.importing.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Reports the progress of an import to the command line: stored messages in groups, and each message that was left out.
 */
record Told(PartChannel client) implements Progress {
    @Override
    public void done(int stored, int present) {
        send(JsonNodeFactory.instance.objectNode().put("stored", stored).put("present", present));
    }

    @Override
    public void leftOut(String source, String reason) {
        send(JsonNodeFactory.instance.objectNode().put("source", source).put("reason", reason));
    }

    private void send(ObjectNode part) {
        try {
            client.send(part);
        } catch (IOException gone) {
            throw new UncheckedIOException("the command line is gone", gone);
        }
    }
}
