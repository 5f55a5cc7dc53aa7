package dev.agora.core.store;

import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Sha256;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAccount;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A digest of what an administrator sets for an account: password, quota, role, aliases, and whether it may log in. Mail does not change it. Every replica
 * computes it when it applies {@link Command.IfAccountInState}, so another digest needs another log format. Pure.
 */
public final class AccountState {
    private static final int BYTES = 16;

    private AccountState() {}

    /** The state as 32 hexadecimal digits. It tells nothing of the password, whose hash has a salt that no reader of the state knows. */
    public static String of(MailReads reads, StoredAccount account) {
        HexFormat hex = HexFormat.of();
        String settings = String.join(
                "\n",
                Long.toString(account.id().value()),
                account.passwordHash(),
                Long.toString(account.storage().quota()),
                reads.object(account.id(), ObjectKind.ADMIN_ROLE, ObjectChange.ONLY)
                        .map(role -> hex.formatHex(role.value()))
                        .orElse(""),
                String.join("\n", account.aliases()));
        return hex.formatHex(Sha256.of(settings.getBytes(StandardCharsets.UTF_8)), 0, BYTES);
    }
}
