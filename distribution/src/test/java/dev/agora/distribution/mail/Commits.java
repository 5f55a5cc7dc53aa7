package dev.agora.distribution.mail;

import dev.agora.distribution.Imap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Writes of 1 KB that three members commit each second: Agora's beside etcd's, and beside those of Ratis alone. Agora's write is IMAP's SETMETADATA, which like
 * etcd's Put gives a key a value. The three are measured in turn; each is stopped before the next one starts.
 */
final class Commits implements Row {
    private static final int MEMBERS = 3;
    private static final String VALUE = "v".repeat(1024);
    private static final List<Integer> CALLERS = List.of(32, 128);
    private static final double PART_OF_RATIS = 0.9;

    @Override
    public String name() {
        return "commits";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<String> keys = Stage.accounts();
        List<Load.Rate> ofEtcd;
        try (Etcd etcd = stage.etcd(MEMBERS)) {
            ofEtcd = rates(stage, etcd.putting(keys, VALUE));
        }
        List<Load.Rate> ofRatis;
        try (RawRatis ratis = stage.ratis(MEMBERS)) {
            ofRatis = rates(stage, ratis.appending(VALUE));
        }
        List<Load.Rate> ours =
                rates(stage, setting(Stage.door(stage.agora(MEMBERS).getFirst()), keys));
        List<Figure> figures = new ArrayList<>();
        for (int index = 0; index < CALLERS.size(); index++) {
            int callers = CALLERS.get(index);
            figures.add(figure(callers, "etcd", ofEtcd.get(index), ours.get(index), 1));
            figures.add(figure(callers, "raw Ratis", ofRatis.get(index), ours.get(index), PART_OF_RATIS));
        }
        return figures;
    }

    /** One round that does not count, for the bars are set for warm nodes; then one for each number of callers. */
    private static List<Load.Rate> rates(Stage stage, Load.Caller caller) throws Exception {
        var _ = Load.measure(stage, CALLERS.getFirst(), caller);
        List<Load.Rate> rates = new ArrayList<>();
        for (int callers : CALLERS) {
            rates.add(Load.measure(stage, callers, caller));
        }
        return rates;
    }

    private static Load.Caller setting(Door leader, List<String> accounts) {
        String command = "SETMETADATA \"\" (/private/value \"" + VALUE + "\")";
        return (number, goesOn) -> {
            try (Imap session = leader.open(accounts.get(number % accounts.size()))) {
                session.command("UNSELECT");
                do {
                    session.command(command);
                } while (goesOn.getAsBoolean());
            }
        };
    }

    private static Figure figure(int callers, String other, Load.Rate theirs, Load.Rate ours, double part) {
        return new Figure(
                "writes of 1 KB, three nodes, " + callers + " callers, beside " + other,
                "/s",
                theirs.perSecond(),
                ours.perSecond(),
                Bar.partOf(other, ours.perSecond(), theirs.perSecond(), part),
                String.format(
                        Locale.ROOT,
                        "the callers' process took %.0f and %.0f %% of the processors",
                        theirs.clientsPercent(),
                        ours.clientsPercent()));
    }
}
