package dev.agora.core.bootstrap.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.bootstrap.terminal.CommandFailure;
import dev.agora.core.bootstrap.terminal.Environment;
import dev.agora.core.bootstrap.terminal.ExitCode;
import dev.agora.core.bootstrap.terminal.PasswordInput;
import dev.agora.core.bootstrap.terminal.TextTable;
import dev.agora.core.config.keys.Quantities;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agora account add|list|password|app-password|role|token|quota|alias|share|disable|enable|delete}. */
@Command(
        name = "account",
        description =
                "Adds, lists, shares and deletes accounts, sets passwords, quotas and aliases, lets accounts log in or not.",
        subcommands = {
            AccountCommand.Add.class,
            AccountCommand.Password.class,
            AppPasswordCommand.class,
            AccountCommand.Role.class,
            AccountCommand.Token.class,
            AccountCommand.Quota.class,
            AccountCommand.Alias.class,
            AccountCommand.Share.class,
            AccountCommand.Disable.class,
            AccountCommand.Enable.class,
            AccountCommand.Delete.class,
            AccountCommand.ListAll.class
        })
final class AccountCommand extends CommandGroup {
    private static final String SET_ROLE = "x:Account/setRole";
    private static final int MEGABYTE = 1_000_000;

    private static ObjectNode withPassword(String address, boolean fromStdin, boolean force, Environment environment) {
        return NodeOptions.noArguments()
                .put("address", address)
                .put("password", PasswordInput.read(fromStdin, environment))
                .put("force", force);
    }

    /** {@code account add}. */
    @Command(name = "add", description = "Adds an account.")
    static final class Add extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Option(names = "--password-stdin", description = "Read the password from standard input instead of asking.")
        private boolean passwordStdin;

        @Option(names = "--force", description = "Accept a password of fewer than 8 characters.")
        private boolean force;

        @Option(names = "--admin", description = "Let the account administer the cluster.")
        private boolean admin;

        @Override
        public void run() {
            node.call(
                    "x:Account/add",
                    withPassword(address, passwordStdin, force, environment()),
                    result -> "added " + address + "\n");
            if (admin) {
                node.call(SET_ROLE, role(address, "admin"), result -> Role.words(address, "admin"));
            }
        }
    }

    /** {@code account password}. */
    @Command(name = "password", description = "Sets the password of an account.")
    static final class Password extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Option(names = "--password-stdin", description = "Read the password from standard input instead of asking.")
        private boolean passwordStdin;

        @Option(names = "--force", description = "Accept a password of fewer than 8 characters.")
        private boolean force;

        @Override
        public void run() {
            node.call(
                    "x:Account/setPassword",
                    withPassword(address, passwordStdin, force, environment()),
                    result -> "changed the password of " + address + "\n");
        }
    }

    private static ObjectNode role(String address, String role) {
        return NodeOptions.noArguments().put("address", address).put("role", role);
    }

    /** {@code account role}. */
    @Command(
            name = "role",
            description =
                    "Lets an account administer the cluster (admin), see all but secrets (viewer), or neither (none).")
    static final class Role extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "ROLE", description = "admin, viewer or none")
        private String role = "";

        @Override
        public void run() {
            node.call(SET_ROLE, role(address, role), result -> words(address, role));
        }

        private static String words(String address, String role) {
            return address
                    + (role.equals("none") ? " has no role in the administration now\n" : " is " + role + " now\n");
        }
    }

    /** {@code account token}. */
    @Command(
            name = "token",
            description =
                    "Prints a token by which a program uses JMAP without the password. It ends when the password is changed.")
    static final class Token extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Option(names = "--days", defaultValue = "90", description = "How long it is good; 90 days unless given.")
        private int days;

        @Override
        public void run() {
            node.call(
                    "x:Account/issueToken",
                    NodeOptions.noArguments().put("address", address).put("days", days),
                    result -> result.asText() + "\n");
        }
    }

    /** {@code account quota}. */
    @Command(
            name = "quota",
            description = "Bounds what the messages of an account may take. What is there already stays.")
    static final class Quota extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "SIZE", description = "such as 500MB or 5GiB; 0 for no bound")
        private String size = "";

        @Override
        public void run() {
            long octets = Quantities.bytes(size)
                    .orElseThrow(() -> new CommandFailure(
                            "'" + size
                                    + "' is no size: give a number with KB, MB, GB, KiB, MiB or GiB, or 0 for no bound",
                            ExitCode.USAGE));
            node.call(
                    "x:Account/setQuota",
                    NodeOptions.noArguments().put("address", address).put("octets", octets),
                    result -> octets == 0
                            ? "took away the quota of " + address + "\n"
                            : "set the quota of " + address + " to " + Quantities.sizeText(octets) + "\n");
        }
    }

    /** {@code account alias}. */
    @Command(name = "alias", description = "Gives an account another address by which it gets mail and logs in.")
    static final class Alias extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "the account, user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "ALIAS", description = "the other address")
        private String alias = "";

        @Option(names = "--remove", description = "Take the alias away.")
        private boolean remove;

        @Override
        public void run() {
            node.call(
                    "x:Account/setAlias",
                    NodeOptions.noArguments()
                            .put("address", address)
                            .put("alias", alias)
                            .put("present", !remove),
                    result -> alias + (remove ? " is no alias of " : " is an alias of ") + address + " now\n");
        }
    }

    /** {@code account share}. */
    @Command(name = "share", description = "Lets another user use an account by JMAP, beside the user's own.")
    static final class Share extends NodeCommand implements Runnable {
        @Parameters(index = "0", paramLabel = "ADDRESS", description = "the account, user@domain")
        private String address = "";

        @Parameters(index = "1", paramLabel = "USER", description = "who may use it too, user@domain")
        private String user = "";

        @Option(names = "--read-only", description = "The user may change nothing.")
        private boolean readOnly;

        @Option(names = "--end", description = "Share it no longer.")
        private boolean end;

        @Override
        public void run() {
            String sharing = readOnly ? "READ" : "WRITE";
            node.call(
                    "x:Account/share",
                    NodeOptions.noArguments()
                            .put("address", address)
                            .put("with", user)
                            .put("sharing", end ? "NONE" : sharing),
                    result -> address + (end ? " is not shared with " : " is shared with ") + user + " now\n");
        }
    }

    /** {@code account delete}. */
    @Command(
            name = "delete",
            description = "Deletes an account with all its mail, for good; its sessions end on all nodes.")
    static final class Delete extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Option(names = "--yes", description = "Really delete it.")
        private boolean isSure;

        @Override
        public void run() {
            if (!isSure) {
                throw new CommandFailure(
                        "this deletes all mail of " + address + " on all nodes; add --yes when that is meant,"
                                + " or take 'agora account disable' to keep it",
                        ExitCode.USAGE);
            }
            node.call(
                    "x:Account/delete",
                    NodeOptions.noArguments().put("address", address),
                    result -> "deleted " + address + "\n");
        }
    }

    /** {@code account disable}. */
    @Command(
            name = "disable",
            description = "Lets an account not log in any more; its sessions end on all nodes, mail still comes to it.")
    static final class Disable extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Override
        public void run() {
            node.call(
                    "x:Account/disable",
                    NodeOptions.noArguments().put("address", address),
                    result -> "disabled " + address + "\n");
        }
    }

    /** {@code account enable}. */
    @Command(name = "enable", description = "Lets a disabled account log in again, with the password it had.")
    static final class Enable extends NodeCommand implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "user@domain")
        private String address = "";

        @Override
        public void run() {
            node.call(
                    "x:Account/enable",
                    NodeOptions.noArguments().put("address", address),
                    result -> "enabled " + address + "\n");
        }
    }

    /** {@code account list}. */
    @Command(name = "list", description = "Lists the accounts.")
    static final class ListAll extends NodeCommand implements Runnable {
        @Parameters(
                arity = "0..1",
                paramLabel = "TEXT",
                description = "Only those whose address or alias has this text.")
        private String text = "";

        @Override
        public void run() {
            node.list("x:Account/get", text, ListAll::words);
        }

        private static String words(JsonNode result) {
            TextTable table = new TextTable("ID", "ADDRESS", "STATE", "ROLE", "MAIL", "QUOTA", "ALIASES");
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
                        aliases(account));
            }
            return table.text();
        }

        private static String aliases(JsonNode account) {
            List<String> aliases = new ArrayList<>();
            account.path("aliases").forEach(alias -> aliases.add(alias.asText()));
            return String.join(" ", aliases);
        }
    }
}
