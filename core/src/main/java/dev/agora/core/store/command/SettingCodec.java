package dev.agora.core.store.command;

import com.google.protobuf.ByteString;
import dev.agora.core.wireformat.store.PutSettingRecord;
import dev.agora.core.wireformat.store.SwapSettingsRecord;

/** Maps the commands that change settings to their records, and back. Pure. */
final class SettingCodec {
    private SettingCodec() {}

    static PutSettingRecord record(Command.PutSetting command) {
        return PutSettingRecord.newBuilder()
                .setKey(command.key())
                .setValue(ByteString.copyFrom(command.value()))
                .build();
    }

    static SwapSettingsRecord record(Command.SwapSettings command) {
        return SwapSettingsRecord.newBuilder()
                .setPrefix(command.prefix())
                .setState(command.state())
                .addAllChanges(
                        command.changes().stream().map(SettingCodec::record).toList())
                .build();
    }

    static Command.PutSetting put(PutSettingRecord record) {
        return new Command.PutSetting(record.getKey(), record.getValue().toByteArray());
    }

    static Command.SwapSettings swap(SwapSettingsRecord record) {
        return new Command.SwapSettings(
                record.getPrefix(),
                record.getState(),
                record.getChangesList().stream().map(SettingCodec::put).toList());
    }
}
