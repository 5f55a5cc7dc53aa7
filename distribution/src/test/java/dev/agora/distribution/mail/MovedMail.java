package dev.agora.distribution.mail;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.util.List;

/** How long the commands take that move a mailbox with attachments out of a node and into it. */
final class MovedMail implements Row {
    @Override
    public String name() {
        return "moving";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        String account = Stage.accounts().getFirst();
        String maildir = stage.folder("maildir").toString();
        String backup = stage.folder("backup").toString();
        NodeProcess node = stage.agora(1).getFirst();
        LmtpLoad.fill(
                Stage.door(node),
                account,
                stage.scale().mixed(),
                number -> stage.letters().mixed(account, number));
        stage.pass(stage.scale().rest()); // The search index reads the new mail.
        return List.of(
                timed(stage, node, "backup", backup),
                timed(stage, node, "export", account, "--maildir", maildir),
                timed(stage, node, "import", Stage.accounts().getLast(), "--maildir", maildir));
    }

    private static Figure timed(Stage stage, NodeProcess node, String... command) throws IOException {
        Times once = new Times();
        once.take(() -> node.run(command));
        return Figure.of(
                Figure.number(stage.scale().mixed()) + " messages: `agora " + command[0] + "`",
                "ms",
                Double.NaN,
                once.median(),
                Bar.NONE);
    }
}
