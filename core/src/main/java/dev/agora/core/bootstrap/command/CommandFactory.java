package dev.agora.core.bootstrap.command;

import dev.agora.core.bootstrap.terminal.Environment;
import picocli.CommandLine;

/** Makes the commands; those that see the outside world get it in their constructor. */
public final class CommandFactory implements CommandLine.IFactory {
    private final Environment environment;
    private final CommandLine.IFactory otherwise = CommandLine.defaultFactory();

    /** Gives {@code environment} to each command that it makes. */
    public CommandFactory(Environment environment) {
        this.environment = environment;
    }

    @Override
    public <K> K create(Class<K> type) throws Exception {
        try {
            return type.getDeclaredConstructor(Environment.class).newInstance(environment);
        } catch (NoSuchMethodException withoutEnvironment) {
            return otherwise.create(type);
        }
    }
}
