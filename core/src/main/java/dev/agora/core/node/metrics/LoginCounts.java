package dev.agora.core.node.metrics;

import dev.agora.core.security.Authenticator.LoginOutcome;
import java.util.concurrent.atomic.LongAdder;

/** Counts the logins that were accepted, denied, or could not be checked. Safe for all threads. */
public record LoginCounts(LongAdder accepted, LongAdder denied, LongAdder unavailable) {
    /** Begins at 0. */
    public LoginCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }

    /** Counts an outcome. */
    public void count(LoginOutcome outcome) {
        switch (outcome) {
            case LoginOutcome.Accepted _ -> accepted.increment();
            case LoginOutcome.Denied _ -> denied.increment();
            case LoginOutcome.Unavailable _ -> unavailable.increment();
        }
    }
}
