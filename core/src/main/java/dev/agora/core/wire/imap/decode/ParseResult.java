package dev.agora.core.wire.imap.decode;

import dev.agora.core.wire.imap.command.ImapCommand;

/** The result of parsing a command. */
public sealed interface ParseResult {
    /** A command, complete and checked. */
    record Parsed(ImapCommand command) implements ParseResult {}

    /** No command: answer BAD with the text to the tag, which is {@code *} when there was none. */
    record ParseFailure(String tag, String text) implements ParseResult {}

    /**
     * A well-formed command with an argument that cannot be served: answer NO with the text, which begins with its
     * response code.
     *
     * @param isSelect whether it is SELECT or EXAMINE, which leave the selected mailbox even when they fail
     */
    record ParseRefusal(String tag, String text, boolean isSelect) implements ParseResult {}
}
