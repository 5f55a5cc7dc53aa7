package dev.agora.core.store;

import dev.agora.core.model.Sha256;
import dev.agora.core.store.command.Command;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.SequencedMap;

/** A digest of some rows of settings. Every replica computes it when it applies {@link Command.SwapSettings}, so another digest needs another log format. Pure. */
public final class SettingsState {
    private static final int BYTES = 16;

    private SettingsState() {}

    /** The state of what {@link MailReads#settings} gave, as 32 hexadecimal digits. */
    public static String of(SequencedMap<String, byte[]> settings) {
        HexFormat hex = HexFormat.of();
        StringBuilder rows = new StringBuilder();
        settings.forEach((key, value) ->
                rows.append(hex.formatHex(Sha256.of(value))).append(key).append('\n'));
        return hex.formatHex(Sha256.of(rows.toString().getBytes(StandardCharsets.UTF_8)), 0, BYTES);
    }
}
