package dev.agora.core.wire.jmap;

import dev.agora.core.model.AccountId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts and limits the concurrent requests of each account. Safe for all threads. */
final class UnderWay {
    private final int most;
    private final Map<AccountId, Integer> counts = new ConcurrentHashMap<>();

    UnderWay(int most) {
        this.most = most;
    }

    /** Counts one more, unless the account has as many as it may; the other side of {@link #end}. */
    boolean begin(AccountId account) {
        boolean[] isIn = {false};
        counts.compute(account, (_, count) -> {
            int now = count == null ? 0 : count;
            isIn[0] = now < most;
            return isIn[0] ? Integer.valueOf(now + 1) : count;
        });
        return isIn[0];
    }

    void end(AccountId account) {
        counts.computeIfPresent(account, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
    }
}
