package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The methods that an administrator may call on a node. The command line, the web interface and the page
 * {@code docs/api.md} have no other list: a new method takes a line here and its handler.
 */
public enum AdminMethod {
    /** The cluster. */
    CLUSTER_GET(
            "x:Cluster/get",
            Access.READ,
            "The cluster as this node sees it: is mail taken, who leads, who lives and why we think so, what is wrong on which node. What the others say of themselves may be a second old; with fresh they are asked first.",
            "{}",
            "",
            "fresh"),
    /** What happened lately. */
    HAPPENING_GET(
            "x:Happening/get",
            Access.READ,
            "What happened in the cluster lately, the newest first, in sentences.",
            "{}",
            ""),
    /** Tasks. */
    TASK_GET(
            "x:Task/get",
            Access.READ,
            "What the cluster does by itself: who does it, since when, and how it last ended.",
            "{}",
            ""),
    /** Curves. */
    HISTORY_GET(
            "x:History/get",
            Access.READ,
            "The last fifteen minutes: messages, the latency of notifications, sessions; a value each five seconds.",
            "{}",
            ""),
    /** Leaving. */
    CLUSTER_LEAVE(
            "x:Cluster/leave",
            Access.LOCAL,
            "Takes this node out of its cluster for good, and ends it.",
            "{}",
            "took its node out of the cluster"),
    /** Removal. */
    CLUSTER_REMOVE(
            "x:Cluster/remove",
            Access.CHANGE,
            "Takes another node out of the cluster for good.",
            "{\"node\":\"412\"}",
            "removed node {node} from the cluster"),
    /** A comparison of the replicas. */
    CLUSTER_VERIFY(
            "x:Cluster/verify",
            Access.CHANGE,
            "Compares the rows and large messages of all replicas at one entry of the log. The state is same, different or unchecked. Reads all data, so the answer may take minutes.",
            "{}",
            "compared the replicas"),
    /** Cluster keys. */
    CLUSTER_KEY_GET(
            "x:ClusterKey/get",
            Access.READ,
            "The cluster keys by their fingerprints, and which nodes use, have or lack each.",
            "{}",
            ""),
    /** A new cluster key. */
    CLUSTER_KEY_ADD(
            "x:ClusterKey/add",
            Access.LOCAL,
            "Gives this node a new cluster key, beside the one in use.",
            "{\"key\":\"long, random and secret\"}",
            "gave its node another cluster key"),
    /** The next cluster key. */
    CLUSTER_KEY_USE(
            "x:ClusterKey/use",
            Access.CHANGE,
            "Has all nodes use a cluster key that each of them was given. Refused while a node lacks it, unless except names that node.",
            "{\"fingerprint\":\"3f9a11c2\",\"except\":[\"412\"]}",
            "had all nodes use the cluster key {fingerprint}"),
    /** The end of a cluster key. */
    CLUSTER_KEY_REMOVE(
            "x:ClusterKey/remove",
            Access.CHANGE,
            "Removes a cluster key that is not in use, on all nodes: whoever has no other key is shut out. A key that never was in use is removed from this node alone.",
            "{\"fingerprint\":\"77e0b4d1\"}",
            "removed the cluster key {fingerprint}",
            "except"),
    /** Choices after a disaster. */
    RECOVERY_GET("x:Recovery/get", Access.READ, "What each node in sight holds, when no leader can be had.", "{}", ""),
    /** A choice after a disaster. */
    RECOVERY_CHOOSE(
            "x:Recovery/choose",
            Access.LOCAL,
            "Lets the data of one node be the cluster's, when no leader can be had.",
            "{\"node\":\"412\"}",
            "made the data of node {node} the cluster's"),
    /** The accounts. */
    ACCOUNT_GET(
            "x:Account/get",
            Access.READ,
            "A page of the accounts whose address or alias has the text, with what they take and may take. With ids, at most 50, it gives those accounts instead.",
            "{\"text\":\"@example.org\",\"limit\":100}",
            "",
            "from",
            "ids"),
    /** A new account. */
    ACCOUNT_ADD(
            "x:Account/add",
            Access.CHANGE,
            "Adds an account. A password of fewer than 8 characters needs force: true.",
            "{\"address\":\"ada@example.org\",\"password\":\"long and secret\"}",
            "added the account {address}",
            "force"),
    /** A password. */
    ACCOUNT_SET_PASSWORD(
            "x:Account/setPassword",
            Access.CHANGE,
            "Sets a password; the sessions of the old one end on all nodes. App passwords stay. One of fewer than 8 characters needs force: true.",
            "{\"address\":\"ada@example.org\",\"password\":\"longer and secret\"}",
            "set the password of {address}",
            "force",
            StateCheck.ARGUMENT),
    /** No login. */
    ACCOUNT_DISABLE(
            "x:Account/disable",
            Access.CHANGE,
            "Lets an account not log in any more; mail still comes to it.",
            "{\"address\":\"ada@example.org\"}",
            "disabled {address}",
            StateCheck.ARGUMENT),
    /** Login again. */
    ACCOUNT_ENABLE(
            "x:Account/enable",
            Access.CHANGE,
            "Lets a disabled account log in again, with the password it had.",
            "{\"address\":\"ada@example.org\"}",
            "enabled {address}",
            StateCheck.ARGUMENT),
    /** A quota. */
    ACCOUNT_SET_QUOTA(
            "x:Account/setQuota",
            Access.CHANGE,
            "Bounds the octets of an account's messages; 0 for no bound.",
            "{\"address\":\"ada@example.org\",\"octets\":5000000000}",
            "set the quota of {address} to {octets} octets",
            StateCheck.ARGUMENT),
    /** An alias. */
    ACCOUNT_SET_ALIAS(
            "x:Account/setAlias",
            Access.CHANGE,
            "Gives an account another address, or takes it away.",
            "{\"address\":\"ada@example.org\",\"alias\":\"info@example.org\",\"present\":true}",
            "changed the alias {alias} of {address}",
            StateCheck.ARGUMENT),
    /** Sharing. */
    ACCOUNT_SHARE(
            "x:Account/share",
            Access.CHANGE,
            "Lets another user use an account by JMAP: sharing is READ, WRITE or NONE.",
            "{\"address\":\"info@example.org\",\"with\":\"ada@example.org\",\"sharing\":\"READ\"}",
            "set what {with} may do with {address}: {sharing}"),
    /** A role. */
    ACCOUNT_SET_ROLE(
            "x:Account/setRole",
            Access.CHANGE,
            "Lets an account administer (admin), see everything but secrets (viewer), or neither (none).",
            "{\"address\":\"ada@example.org\",\"role\":\"viewer\"}",
            "gave {address} the role {role}",
            StateCheck.ARGUMENT),
    /** A token. */
    ACCOUNT_ISSUE_TOKEN(
            "x:Account/issueToken",
            Access.CHANGE,
            "Makes a token by which a program uses JMAP without the password. It ends when the password is changed.",
            "{\"address\":\"ada@example.org\",\"days\":90}",
            "made a token for {address}"),
    /** A sign-in link. */
    ACCOUNT_SIGN_IN(
            "x:Account/signIn",
            Access.LOCAL,
            "Makes a token that signs an administrator in to the web interface of this node, once, within a minute.",
            "{\"address\":\"ada@example.org\"}",
            "made a sign-in link for {address}"),
    /** Deletion. */
    ACCOUNT_DELETE(
            "x:Account/delete",
            Access.CHANGE,
            "Deletes an account with all its mail, for good.",
            "{\"address\":\"ada@example.org\"}",
            "deleted {address} with its mail",
            StateCheck.ARGUMENT),
    /** App passwords. */
    APP_PASSWORD_GET(
            "x:AppPassword/get",
            Access.READ,
            "The app passwords of an account: their names, and when each was made.",
            "{\"address\":\"ada@example.org\"}",
            ""),
    /** A new app password. */
    APP_PASSWORD_ADD(
            "x:AppPassword/add",
            Access.CHANGE,
            "Makes a password for one device, good for mail alone. The answer has it; it is not shown again.",
            "{\"address\":\"ada@example.org\",\"name\":\"phone\"}",
            "made the app password {name} for {address}"),
    /** The end of an app password. */
    APP_PASSWORD_REMOVE(
            "x:AppPassword/remove",
            Access.CHANGE,
            "Removes an app password; its sessions end on all nodes.",
            "{\"address\":\"ada@example.org\",\"name\":\"phone\"}",
            "removed the app password {name} of {address}"),
    /** Blocks. */
    BLOCKED_ADDRESS_GET(
            "x:BlockedAddress/get",
            Access.READ,
            "A page of the addresses that no node admits and whose range or reason has the text; total counts all blocks in force.",
            "{\"text\":\"198.51.\",\"limit\":100}",
            "",
            "from"),
    /** A block. */
    BLOCKED_ADDRESS_BLOCK(
            "x:BlockedAddress/block",
            Access.CHANGE,
            "Blocks an address or a range on all nodes; without forMillis until it is lifted. Over HTTP, a range that has the address of the caller is refused.",
            "{\"address\":\"198.51.100.0/28\",\"reason\":\"guesses passwords\",\"forMillis\":86400000}",
            "blocked {address}: {reason}"),
    /** The end of a block. */
    BLOCKED_ADDRESS_UNBLOCK(
            "x:BlockedAddress/unblock",
            Access.CHANGE,
            "Lifts a block.",
            "{\"address\":\"198.51.100.0/28\"}",
            "admitted {address} again"),
    /** What leads to blocks. */
    FAILURE_GET(
            "x:Failure/get",
            Access.READ,
            "Failed logins and protocol errors by address, counted over all nodes within security.window: the 100 addresses with the most, and the limits at which this node blocks.",
            "{}",
            ""),
    /** Certificates. */
    CERTIFICATE_GET(
            "x:Certificate/get",
            Access.READ,
            "The certificates that clients are shown, by which nodes, until when, and when the cluster renews the one that it orders. Of other nodes it gives their last answer; with fresh they are asked first.",
            "{}",
            "",
            "fresh"),
    /** A certificate. */
    CERTIFICATE_ADD(
            "x:Certificate/add",
            Access.CHANGE,
            "Stores a certificate for all nodes, in place of those whose names it has too: chain and key in PEM. Listeners show it at once.",
            "{\"chain\":\"-----BEGIN CERTIFICATE-----…\",\"key\":\"-----BEGIN PRIVATE KEY-----…\"}",
            "added a certificate"),
    /** No certificate any more. */
    CERTIFICATE_REMOVE(
            "x:Certificate/remove",
            Access.CHANGE,
            "Removes a stored certificate, named by a host or by the beginning of its fingerprint.",
            "{\"certificate\":\"mail.example.org\"}",
            "removed the certificate {certificate}"),
    /** An order. */
    CERTIFICATE_RENEW(
            "x:Certificate/renew",
            Access.CHANGE,
            "Has the certificate of acme.names ordered now. x:Certificate/get tells how it goes.",
            "{}",
            "had the certificate ordered anew"),
    /** The coordinator. */
    COORDINATOR_GET(
            "x:Coordinator/get",
            Access.READ,
            "The coordinator of the cluster, secrets hidden, and how far each node is with it.",
            "{}",
            ""),
    /** Coordinators to choose from. */
    COORDINATOR_LIST(
            "x:Coordinator/list", Access.READ, "The coordinators that this node has, with their settings.", "{}", ""),
    /** A trial. */
    COORDINATOR_TEST(
            "x:Coordinator/test",
            Access.CHANGE,
            "Tries a coordinator from this node and changes nothing.",
            "{\"type\":\"Nats\",\"fields\":{\"addresses\":\"nats.example.org:4222\"}}",
            "tried the coordinator {type|in use}"),
    /** The switch. */
    COORDINATOR_SET(
            "x:Coordinator/set",
            Access.CHANGE,
            "Switches all nodes to a coordinator, and back when one of them cannot open it. x:Coordinator/get tells meanwhile how far they are.",
            "{\"type\":\"Nats\",\"fields\":{\"addresses\":\"nats.example.org:4222\"}}",
            "switched to the coordinator {type}",
            StateCheck.ARGUMENT),
    /** Settings. */
    SETTING_GET(
            "x:Setting/get",
            Access.READ,
            "The settings of this node that are in force, and where each comes from.",
            "{}",
            ""),
    /** The record of changes. */
    AUDIT_GET("x:Audit/get", Access.READ, "Who changed what, the newest first: the last 1000 changes.", "{}", ""),
    /** Events. */
    EVENT_TAIL(
            "x:Event/tail",
            Access.LOCAL,
            "Streams what this node publishes and hears on stwt.agora. Over HTTP it is the event source /events.",
            "{}",
            ""),
    /** Mail in. */
    MAIL_IMPORT(
            "x:Mail/import",
            Access.LOCAL,
            "Takes mail from the command line.",
            "{\"address\":\"ada@example.org\"}",
            "imported mail of {address}"),
    /** Mail out. */
    MAIL_EXPORT(
            "x:Mail/export",
            Access.LOCAL,
            "Gives mail to the command line.",
            "{\"address\":\"ada@example.org\"}",
            "exported the mail of {address}"),
    /** Data set aside. */
    REPLICA_IMPORT(
            "x:Replica/import",
            Access.LOCAL,
            "Brings back what a data directory on this machine has and the cluster lacks.",
            "{\"directory\":\"/var/lib/agora/set-aside\"}",
            "brought back what {directory} had"),
    /** A backup. */
    BACKUP_CREATE(
            "x:Backup/create",
            Access.LOCAL,
            "Gives a backup of the cluster to the command line.",
            "{}",
            "made a backup"),
    /** Its return. */
    BACKUP_RESTORE(
            "x:Backup/restore",
            Access.LOCAL,
            "Takes a backup from the command line.",
            "{}",
            "restored a backup",
            "cluster",
            "key",
            "merge");

    /** An argument in a deed: {@code {name}}, or {@code {name|words when it is not given}}. */
    private static final Pattern ARGUMENT = Pattern.compile("\\{(\\w+)\\|?([^}]*)}");

    private final String wireName;
    private final Access access;
    private final String summary;
    private final String example;
    private final String deed;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes it.
    private final List<String> otherArguments;

    /** The deed is what the record of changes says of it, with names of arguments in braces; empty for what changes and gives away nothing. The method takes the arguments of its example and {@code otherArguments}, and refuses all others. */
    AdminMethod(String wireName, Access access, String summary, String example, String deed, String... otherArguments) {
        this.wireName = wireName;
        this.access = access;
        this.summary = summary;
        this.example = example;
        this.deed = deed;
        this.otherArguments = List.of(otherArguments);
    }

    /** Who may call a method. */
    public enum Access {
        /** Viewers and administrators. */
        READ,
        /** Administrators. */
        CHANGE,
        /** The command line on the machine of the node alone. */
        LOCAL
    }

    /** The name in requests: {@code x:Cluster/get}. */
    public String wireName() {
        return wireName;
    }

    /** Who may call it. */
    public Access access() {
        return access;
    }

    /** What it does, one sentence or two. */
    public String summary() {
        return summary;
    }

    /** Arguments as somebody would give them, a JSON object. */
    public String example() {
        return example;
    }

    /** The names of the arguments that the method takes and its example does not show. */
    List<String> otherArguments() {
        return otherArguments;
    }

    /** What somebody did who called it so: {@code disabled ada@example.org}; empty when that is not worth a record. */
    public Optional<String> deed(JsonNode arguments) {
        return deed.isEmpty()
                ? Optional.empty()
                : Optional.of(ARGUMENT.matcher(deed).replaceAll(name -> {
                    String given = arguments.path(name.group(1)).asText("");
                    return Matcher.quoteReplacement(given.isEmpty() ? name.group(2) : given);
                }));
    }

    /** The method with that name; empty when there is none. */
    public static Optional<AdminMethod> of(String wireName) {
        for (AdminMethod method : values()) {
            if (method.wireName.equals(wireName)) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }
}
