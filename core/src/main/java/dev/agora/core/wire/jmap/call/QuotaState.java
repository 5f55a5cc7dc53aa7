package dev.agora.core.wire.jmap.call;

import dev.agora.core.mail.objects.AccountView;

/**
 * The state of an account's quota (RFC 9425 §4). The log counts no changes of it, so the state is made of all that can change.
 *
 * @param used octets of the messages; 0 without a quota
 * @param limit most octets; 0 without a quota
 */
public record QuotaState(long used, long limit) {
    /** The name of the type. */
    public static final String TYPE = "Quota";

    /** The state now. */
    public static QuotaState of(AccountView view) {
        return new QuotaState(view.quota() == 0 ? 0 : view.octets(), view.quota());
    }

    /** The state that a client names. @throws MethodError when it is none */
    public static QuotaState parse(String state) {
        String[] numbers = state.split("-", 2);
        try {
            return new QuotaState(Long.parseLong(numbers[0]), Long.parseLong(numbers.length == 2 ? numbers[1] : ""));
        } catch (NumberFormatException none) {
            throw new MethodError("cannotCalculateChanges", "'" + state + "' is no state of Quota: fetch it anew");
        }
    }

    /** Whether the account has a quota. */
    public boolean exists() {
        return limit != 0;
    }

    /** The state as clients know it. */
    public String text() {
        return used + "-" + limit;
    }
}
