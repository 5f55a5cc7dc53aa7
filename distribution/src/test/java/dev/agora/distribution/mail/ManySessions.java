package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import dev.agora.distribution.NodeProcess;
import java.util.List;

/** One node with a heap of 1 GiB that holds thousands of IMAP sessions in IDLE, and tells all of them of a new message. */
final class ManySessions implements Row {
    private static final double MEGABYTE = 1e6;

    @Override
    public String name() {
        return "sessions";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        int wanted = Math.min(stage.scale().streams(), ManyStreams.mostOfProcess());
        NodeProcess node = stage.agora(1, "-Xmx1g").getFirst();
        Door door = Stage.door(node);
        List<Imap> idling = IdleMemory.open(wanted, door::open);
        try (LmtpSession mail = new LmtpSession(door)) {
            double living = new JavaMemory(node.pid()).living() / MEGABYTE;
            Times told = new Times();
            told.take(() -> {
                for (String account : Stage.accounts()) {
                    mail.deliver(account, stage.letters().next(account, Letters.USUAL_BYTES));
                }
                for (Imap session : idling) {
                    session.awaitExists(1);
                }
            });
            String many = Figure.number(wanted) + " idle IMAP sessions on one node with 1 GiB of heap";
            return List.of(
                    Figure.of(many + ", its living objects", "MB", Double.NaN, living, Bar.NONE),
                    Figure.of(
                            "a message to all of them, told to the last after",
                            "ms",
                            Double.NaN,
                            told.median(),
                            Bar.NONE));
        } finally {
            IdleMemory.close(idling);
        }
    }
}
