package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.PasswordInput;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.keys.Quantities;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora account add|list|password|app-password|role|token|quota|alias|rename|share|disable|enable|delete}. */
@Command(
        name = "account",
        description =
                "Adds, lists, renames, shares and deletes accounts, sets passwords, quotas and aliases, lets accounts log in or not.",
        subcommands = AppPasswordCommand.class)
final class AccountCommand extends CommandGroup {
    /** A smaller bare number was surely meant with a unit: it would hold hardly one mail. */
    private static final int LEAST_PLAIN_QUOTA = 1000;

    private static final int MEGABYTE = 1_000_000;

    @Command(name = "add", description = "Adds an account.")
    void add(
            @Mixin OnAccount account,
            @Mixin NewPassword password,
            @Option(names = "--admin", description = "Let the account administer the cluster.") boolean admin) {
        account.call("x:Account/add", password.arguments(environment()), _ -> "added " + account.address + "\n");
        if (admin) {
            role(account, "admin");
        }
    }

    @Command(name = "password", description = "Sets the password of an account.")
    void password(@Mixin OnAccount account, @Mixin NewPassword password) {
        account.call(
                "x:Account/setPassword",
                password.arguments(environment()),
                _ -> "changed the password of " + account.address + "\n");
    }

    @Command(
            name = "role",
            description =
                    "Lets an account administer the cluster (admin), see all but secrets (viewer), or neither (none).")
    void role(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "ROLE", description = "admin, viewer or none") String role) {
        account.call(
                "x:Account/setRole",
                NodeOptions.noArguments().put("role", role),
                _ -> account.address
                        + (role.equals("none")
                                ? " has no role in the administration now\n"
                                : " is " + role + " now\n"));
    }

    @Command(
            name = "token",
            description =
                    "Prints a token by which a program uses JMAP without the password. It ends when the password is changed.")
    void token(
            @Mixin OnAccount account,
            @Option(names = "--days", defaultValue = "90", description = "How long it is good; 90 days unless given.")
                    int days,
            @Option(
                            names = "--admin",
                            description = "For the administration's API in place of JMAP; the account needs a role.")
                    boolean admin) {
        account.call(
                "x:Account/issueToken",
                NodeOptions.noArguments().put("days", days).put("admin", admin),
                result -> result.asText() + "\n");
    }

    @Command(
            name = "quota",
            description = "Bounds what the messages of an account may take. What is there already stays.")
    void quota(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "SIZE", description = "such as 500MB or 5GiB; 0 for no bound")
                    String size) {
        long octets = Quantities.bytes(size)
                .orElseThrow(() -> new CommandFailure(
                        "'" + size + "' is no size: give a number with KB, MB, GB, KiB, MiB or GiB, or 0 for no bound",
                        ExitCode.USAGE));
        if (octets > 0 && octets < LEAST_PLAIN_QUOTA && size.strip().chars().allMatch(Character::isDigit)) {
            throw new CommandFailure(
                    "'" + size + "' would be a quota of " + octets + " bytes: add the unit, as in " + octets + "GB or "
                            + octets + "MB",
                    ExitCode.USAGE);
        }
        account.call(
                "x:Account/setQuota",
                NodeOptions.noArguments().put("octets", octets),
                result -> octets == 0
                        ? "took away the quota of " + account.address + "\n"
                        : "set the quota of " + account.address + " to " + Quantities.sizeText(octets) + warning(result)
                                + "\n");
    }

    private static String warning(JsonNode result) {
        return result.has("warning") ? ", but " + result.path("warning").asText() : "";
    }

    @Command(name = "alias", description = "Gives an account another address by which it gets mail and logs in.")
    void alias(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "ALIAS", description = "the other address") String alias,
            @Option(names = "--remove", description = "Take the alias away.") boolean remove,
            @Option(
                            names = "--from",
                            paramLabel = "ACCOUNT",
                            description = "Move the alias from this account, so that no mail bounces in between.")
                    Optional<String> from) {
        ObjectNode arguments = NodeOptions.noArguments().put("alias", alias).put("present", !remove);
        from.ifPresent(former -> arguments.put("from", former));
        account.call(
                "x:Account/setAlias",
                arguments,
                result -> alias + (remove ? " is no alias of " : " is an alias of ") + account.address + " now"
                        + warning(result) + "\n");
    }

    @Command(name = "rename", description = "Gives an account another own address. The former one stays as an alias.")
    void rename(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "NEW", description = "an address that is free, or its alias")
                    String to) {
        account.call(
                "x:Account/rename",
                NodeOptions.noArguments().put("to", to),
                _ -> "renamed " + account.address + " to " + to + "; the former address still gets mail and logs in\n");
    }

    @Command(name = "share", description = "Lets another user use an account by JMAP, beside the user's own.")
    void share(
            @Mixin OnAccount account,
            @Parameters(index = "1", paramLabel = "USER", description = "who may use it too, user@domain") String user,
            @Option(names = "--read-only", description = "The user may change nothing.") boolean readOnly,
            @Option(names = "--end", description = "Share it no longer.") boolean end) {
        String sharing = readOnly ? "READ" : "WRITE";
        account.call(
                "x:Account/share",
                NodeOptions.noArguments().put("with", user).put("sharing", end ? "NONE" : sharing),
                _ -> account.address + (end ? " is not shared with " : " is shared with ") + user + " now\n");
    }

    @Command(
            name = "delete",
            description = "Deletes an account with all its mail, for good; its sessions end on all nodes.")
    void delete(@Mixin OnAccount account, @Option(names = "--yes", description = "Really delete it.") boolean isSure) {
        if (!isSure) {
            throw new CommandFailure(
                    "this deletes all mail of " + account.address + " on all nodes; add --yes when that is meant,"
                            + " or take 'agora account disable' to keep it",
                    ExitCode.USAGE);
        }
        account.call("x:Account/delete", _ -> "deleted " + account.address + "\n");
    }

    @Command(
            name = "disable",
            description =
                    "Lets an account not log in any more; its sessions end on all nodes. Mail still comes to it, and gets no vacation response.")
    void disable(@Mixin OnAccount account) {
        account.call("x:Account/disable", _ -> "disabled " + account.address + "\n");
    }

    @Command(name = "enable", description = "Lets a disabled account log in again, with the password it had.")
    void enable(@Mixin OnAccount account) {
        account.call("x:Account/enable", _ -> "enabled " + account.address + "\n");
    }

    @Command(name = "list", description = "Lists the accounts.")
    void list(
            @Mixin NodeOptions node,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Only those whose address or alias has this text.")
                    String text,
            @Option(names = "--local", description = "Those that this node knows of, also when it reaches no majority.")
                    boolean isLocal) {
        node.list(
                "x:Account/get",
                NodeOptions.noArguments().put("text", text).put("local", isLocal),
                AccountCommand::table);
    }

    private static String table(JsonNode result) {
        TextTable table = new TextTable("ID", "ADDRESS", "STATE", "ROLE", "MAIL", "QUOTA", "ALIASES", "MAY USE");
        for (JsonNode account : result) {
            table.row(
                    account.path("id").asText(),
                    account.path("address").asText(),
                    account.path("disabled").asBoolean() ? "disabled" : "active",
                    account.path("role").asText("none"),
                    account.path("octets").asLong() / MEGABYTE + " MB",
                    account.path("quota").asLong() == 0
                            ? "none"
                            : Quantities.sizeText(account.path("quota").asLong()),
                    aliases(account),
                    shares(account));
        }
        return table.text();
    }

    private static String shares(JsonNode account) {
        return account.path("shares")
                .valueStream()
                .map(share -> share.path("address").asText()
                        + (share.path("sharing").asText().equals("READ") ? " (read-only)" : ""))
                .collect(Collectors.joining(", "));
    }

    private static String aliases(JsonNode account) {
        return account.path("aliases").valueStream().map(JsonNode::asText).collect(Collectors.joining(" "));
    }

    /** How a new password is given. */
    static final class NewPassword {
        @Option(names = "--password-stdin", description = "Read the password from standard input instead of asking.")
        private boolean isFromStdin;

        @Option(
                names = "--force",
                description = "Accept a password of fewer than 8 characters. With add, also add during a restore.")
        private boolean isForced;

        ObjectNode arguments(Environment environment) {
            return NodeOptions.noArguments()
                    .put("password", PasswordInput.read(isFromStdin, environment))
                    .put("force", isForced);
        }
    }
}
