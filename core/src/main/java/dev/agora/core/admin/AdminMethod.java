package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A method that an administrator may call on a node.
 *
 * @param wireName the name in requests: {@code x:Cluster/get}
 * @param summary what it does, one sentence or two
 * @param example arguments as somebody would give them, a JSON object
 * @param deed what the record of changes says of a call, with names of arguments in braces; empty for what changes and gives away nothing
 * @param otherArguments those that it takes beside the arguments of its example; it refuses all others
 */
public record AdminMethod(
        String wireName, Access access, String summary, String example, String deed, List<String> otherArguments) {
    /** All methods. The command line, the web interface and the page {@code docs/api.md} have no other list: a new method takes a line here and its handler. */
    public static final List<AdminMethod> ALL = List.of(
            read(
                    "x:Cluster/get",
                    "The cluster as this node sees it: is mail taken, who leads, who lives and why we think so, what is wrong on which node. What the others say of themselves is a second old, and missing after five. A monitor should give fresh: then they are asked first, and one that does not answer within a second is named.",
                    "{}",
                    "fresh"),
            read("x:Happening/get", "What happened in the cluster lately, the newest first, in sentences."),
            read("x:Task/get", "What the cluster does by itself: who does it, since when, and how it last ended."),
            read(
                    "x:History/get",
                    "The last fifteen minutes: messages, events, how long deliveries and notifications took, sessions; a value each five seconds."),
            local(
                    "x:Cluster/leave",
                    "Takes this node out of its cluster for good, and ends it.",
                    "{}",
                    "took its node out of the cluster"),
            change(
                    "x:Cluster/remove",
                    "Takes another node out of the cluster for good.",
                    "{\"node\":\"412\"}",
                    "removed node {node} from the cluster"),
            change(
                    "x:Cluster/verify",
                    "Compares the rows and large messages of all replicas at one entry of the log. The state is same, different or unchecked. Reads all data, so the answer may take minutes.",
                    "{}",
                    "compared the replicas"),
            read("x:ClusterKey/get", "The cluster keys by their fingerprints, and which nodes use, have or lack each."),
            local(
                    "x:ClusterKey/add",
                    "Gives this node a new cluster key, beside the one in use.",
                    "{\"key\":\"long, random and secret\"}",
                    "gave its node another cluster key"),
            change(
                    "x:ClusterKey/use",
                    "Has all nodes use a cluster key that each of them was given. Refused while a node lacks it, unless except names that node or force is true. Also refused when no majority of the voters runs with it; with force, the answer has a warning instead. In the answer, unconfirmed lists the running nodes that have not followed yet.",
                    "{\"fingerprint\":\"3f9a11c2\",\"except\":[\"412\"],\"force\":false}",
                    "had all nodes use the cluster key {fingerprint}{force? by force:}"),
            change(
                    "x:ClusterKey/remove",
                    "Removes a cluster key that is not in use, on all nodes: whoever has no other key is shut out. Each node is called, and unconfirmed lists those that did not answer; with groupUnknown that list is incomplete. A key that never was in use is removed from this node alone.",
                    "{\"fingerprint\":\"77e0b4d1\",\"force\":false}",
                    "removed the cluster key {fingerprint}{force? by force:}",
                    "except"),
            read("x:Recovery/get", "What each node in sight holds, when no leader can be had."),
            local(
                    "x:Recovery/choose",
                    "Lets the data of one node be the cluster's, when no leader can be had.",
                    "{\"node\":\"412\"}",
                    "made the data of node {node} the cluster's"),
            read(
                    "x:Account/get",
                    "A page of the accounts whose address or alias has the text, with what they take and may take, and the accounts that are shared with them. With ids, at most 50, it gives those accounts instead. With local it does not ask the others whether this node knows all.",
                    "{\"text\":\"@example.org\",\"limit\":100,\"local\":false}",
                    "from",
                    "ids"),
            change(
                    "x:Account/add",
                    "Adds an account. During a restore, or with a password of fewer than 8 characters, that needs force: true.",
                    "{\"address\":\"ada@example.org\",\"password\":\"long and secret\"}",
                    "added the account {address}",
                    "force"),
            change(
                    "x:Account/setPassword",
                    "Sets a password; the sessions of the old one end on all nodes. App passwords stay. One of fewer than 8 characters needs force: true.",
                    "{\"address\":\"ada@example.org\",\"password\":\"longer and secret\"}",
                    "set the password of {address}",
                    "force",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/disable",
                    "Lets an account not log in any more; mail still comes to it, and gets no vacation response.",
                    "{\"address\":\"ada@example.org\"}",
                    "disabled {address}",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/enable",
                    "Lets a disabled account log in again, with the password it had.",
                    "{\"address\":\"ada@example.org\"}",
                    "enabled {address}",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/setQuota",
                    "Bounds the octets of an account's messages; 0 for no bound. The answer has a warning when the account holds that much already.",
                    "{\"address\":\"ada@example.org\",\"octets\":5000000000}",
                    "set the quota of {address} to {octets} octets",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/setAlias",
                    "Gives an account another address, or takes it away. With from, the address is an alias of that account, and moves in one step.",
                    "{\"address\":\"ada@example.org\",\"alias\":\"info@example.org\",\"present\":true}",
                    "{present?added:removed} the alias {alias} of {address}",
                    "from",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/rename",
                    "Gives an account another own address, which is free or its alias. The former one becomes an alias.",
                    "{\"address\":\"ada@example.org\",\"to\":\"lovelace@example.org\"}",
                    "renamed {address} to {to}",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/share",
                    "Lets another user use an account by JMAP: sharing is READ, WRITE or NONE.",
                    "{\"address\":\"info@example.org\",\"with\":\"ada@example.org\",\"sharing\":\"READ\"}",
                    "set what {with} may do with {address}: {sharing}"),
            change(
                    "x:Account/setRole",
                    "Lets an account administer (admin), see everything but secrets (viewer), or neither (none).",
                    "{\"address\":\"ada@example.org\",\"role\":\"viewer\"}",
                    "gave {address} the role {role}",
                    StateCheck.ARGUMENT),
            change(
                    "x:Account/issueToken",
                    "Makes a token by which a program uses JMAP without the password; with admin, one for this API alone. It ends when the password is changed.",
                    "{\"address\":\"ada@example.org\",\"days\":90,\"admin\":false}",
                    "made a token for {address}, for {admin?the administration:mail}"),
            local(
                    "x:Account/signIn",
                    "Makes a token that signs an administrator in to the web interface of this node, once, within a minute.",
                    "{\"address\":\"ada@example.org\"}",
                    "made a sign-in link for {address|the first administrator}"),
            change(
                    "x:Account/delete",
                    "Deletes an account with all its mail, for good.",
                    "{\"address\":\"ada@example.org\"}",
                    "deleted {address} with its mail",
                    StateCheck.ARGUMENT),
            read(
                    "x:AppPassword/get",
                    "The app passwords of an account: their names, and when each was made. With local it does not ask the others whether this node knows all.",
                    "{\"address\":\"ada@example.org\",\"local\":false}"),
            change(
                    "x:AppPassword/add",
                    "Makes a password for one device, good for mail alone. The answer has it; it is not shown again.",
                    "{\"address\":\"ada@example.org\",\"name\":\"phone\"}",
                    "made the app password {name} for {address}"),
            change(
                    "x:AppPassword/remove",
                    "Removes an app password; its sessions end on all nodes.",
                    "{\"address\":\"ada@example.org\",\"name\":\"phone\"}",
                    "removed the app password {name} of {address}"),
            read(
                    "x:BlockedAddress/get",
                    "A page of the addresses that no node admits and whose range or reason has the text; total counts all blocks in force. A text that is an address or a range also finds the blocks that overlap it, and state is then that of exactly this range.",
                    "{\"text\":\"198.51.\",\"limit\":100}",
                    "from"),
            change(
                    "x:BlockedAddress/block",
                    "Blocks an address or a range on all nodes; without forMillis until it is lifted. Over HTTP, a range that has the address of the caller is refused, and so is a result reference.",
                    "{\"address\":\"198.51.100.0/28\",\"reason\":\"guesses passwords\",\"forMillis\":86400000}",
                    "blocked {address}: {reason}",
                    StateCheck.ARGUMENT),
            change(
                    "x:BlockedAddress/unblock",
                    "Lifts the block of exactly this range. The answer has warnings when a wider block still keeps it out.",
                    "{\"address\":\"198.51.100.0/28\"}",
                    "admitted {address} again",
                    StateCheck.ARGUMENT),
            read(
                    "x:Failure/get",
                    "Failed logins and protocol errors by address, counted over all nodes within security.window: the 100 addresses with the most, and the limits at which this node blocks."),
            read(
                    "x:Certificate/get",
                    "The certificates that clients are shown, by which nodes, until when, and when the cluster renews the one that it orders. Of other nodes it gives their last answer; with fresh they are asked first.",
                    "{}",
                    "fresh"),
            change(
                    "x:Certificate/add",
                    "Stores a certificate for all nodes, in place of those whose names it has too: chain and key in PEM. Listeners show it at once.",
                    "{\"chain\":\"-----BEGIN CERTIFICATE-----…\",\"key\":\"-----BEGIN PRIVATE KEY-----…\"}",
                    "added a certificate",
                    StateCheck.ARGUMENT),
            change(
                    "x:Certificate/remove",
                    "Removes a stored certificate, named by a host or by the beginning of its fingerprint.",
                    "{\"certificate\":\"mail.example.org\"}",
                    "removed the certificate {certificate}",
                    StateCheck.ARGUMENT),
            change(
                    "x:Certificate/renew",
                    "Has the certificate of acme.names ordered now. x:Certificate/get tells how it goes.",
                    "{}",
                    "had the certificate ordered anew"),
            read(
                    "x:Coordinator/get",
                    "The coordinator of the cluster, secrets hidden, and how far each node is with it."),
            read("x:Coordinator/list", "The coordinators that this node has, with their settings."),
            change(
                    "x:Coordinator/test",
                    "Tries a coordinator from this node and changes nothing.",
                    "{\"type\":\"Nats\",\"fields\":{\"addresses\":\"nats.example.org:4222\"}}",
                    "tried the coordinator {type|in use}"),
            change(
                    "x:Coordinator/set",
                    "Switches all nodes to a coordinator, and back when one of them cannot open it. x:Coordinator/get tells meanwhile how far they are.",
                    "{\"type\":\"Nats\",\"fields\":{\"addresses\":\"nats.example.org:4222\"}}",
                    "ordered a switch to the coordinator {type}",
                    StateCheck.ARGUMENT),
            read("x:Setting/get", "The settings of this node that are in force, and where each comes from."),
            read("x:Audit/get", "Who changed what, the newest first: the last 1000 changes."),
            local(
                    "x:Event/tail",
                    "Streams what this node publishes and hears on stwt.agora. Over HTTP it is the event source /events.",
                    "{}",
                    ""),
            local(
                    "x:Mail/import",
                    "Takes mail from the command line.",
                    "{\"address\":\"ada@example.org\"}",
                    "imported mail of {address}"),
            local(
                    "x:Mail/export",
                    "Gives mail to the command line.",
                    "{\"address\":\"ada@example.org\"}",
                    "exported the mail of {address}"),
            local(
                    "x:Replica/import",
                    "Brings back what a data directory on this machine has and the cluster lacks.",
                    "{\"directory\":\"/var/lib/agora/set-aside\"}",
                    "brought back what {directory} had"),
            local(
                    "x:Backup/create",
                    "Gives a backup of the cluster to the command line.",
                    "{}",
                    "made a backup",
                    "former"),
            local(
                    "x:Backup/restore",
                    "Takes a backup from the command line.",
                    "{}",
                    "restored a backup",
                    "cluster",
                    "key",
                    "format",
                    "merge"),
            local(
                    "x:Backup/restoreAccounts",
                    "Takes single accounts of a backup from the command line, with the mail that was deleted since.",
                    "{\"accounts\":\"ada@example.org bob@example.org\"}",
                    "restored {accounts} from a backup",
                    "cluster",
                    "format",
                    "merge",
                    "into"),
            local(
                    "x:Backup/abandonRestore",
                    "Ends an interrupted restore with what it has brought.",
                    "{}",
                    "abandoned a restore"));

    /** An argument in a deed: {@code {name}}, or {@code {name|words when it is not given}}. */
    private static final Pattern ARGUMENT = Pattern.compile("\\{(\\w+)\\|?([^}]*)}");

    /** Words in a deed that a boolean argument chooses: {@code {name?when true:else}}. */
    private static final Pattern CHOICE = Pattern.compile("\\{(\\w+)\\?([^:]*):([^}]*)}");

    /** Who may call a method. */
    public enum Access {
        /** Viewers and administrators. */
        READ,
        /** Administrators. */
        CHANGE,
        /** The command line on the machine of the node alone. */
        LOCAL
    }

    /** What somebody did who called it so: {@code disabled ada@example.org}; empty when that is not worth a record. */
    public Optional<String> deed(JsonNode arguments) {
        String chosen = CHOICE.matcher(deed)
                .replaceAll(
                        choice -> choice.group(arguments.path(choice.group(1)).asBoolean() ? 2 : 3));
        String filled = ARGUMENT.matcher(chosen).replaceAll(name -> {
            String given = arguments.path(name.group(1)).asText("");
            if (wireName.startsWith("x:ClusterKey/") && !given.matches("\\p{XDigit}{0,8}")) {
                return "***"; // No fingerprint, so perhaps the key itself.
            }
            return Matcher.quoteReplacement(given.isEmpty() ? name.group(2) : given);
        });
        String except =
                arguments.path("except").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        String from = arguments.path("from").asText("");
        String whole = filled
                + (except.isEmpty() ? "" : ", except " + except)
                + (from.isEmpty() ? "" : ", taken from " + from);
        return deed.isEmpty() ? Optional.empty() : Optional.of(whole);
    }

    /** The method with that name; empty when there is none. */
    public static Optional<AdminMethod> of(String wireName) {
        return ALL.stream().filter(method -> method.wireName.equals(wireName)).findFirst();
    }

    private static AdminMethod read(String name, String summary) {
        return read(name, summary, "{}");
    }

    private static AdminMethod read(String name, String summary, String example, String... others) {
        return new AdminMethod(name, Access.READ, summary, example, "", List.of(others));
    }

    private static AdminMethod change(String name, String summary, String example, String deed, String... others) {
        return new AdminMethod(name, Access.CHANGE, summary, example, deed, List.of(others));
    }

    private static AdminMethod local(String name, String summary, String example, String deed, String... others) {
        return new AdminMethod(name, Access.LOCAL, summary, example, deed, List.of(others));
    }
}
