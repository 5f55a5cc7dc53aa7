package dev.agora.core.admin;

import dev.agora.core.admin.AdminMethod.Access;
import java.util.stream.Collectors;

/** The reference page of the administration's methods, Markdown, made from {@link AdminMethod}. Pure. */
public final class ApiPage {
    private static final String HEAD = """
            # The administration's API

            The web interface uses nothing else. Requests are those of JMAP (RFC 8620 §3.3), sent to `/api` on `admin.port` by an account with the role `admin` or `viewer`:

            ```
            agora account role ada@example.org admin
            curl -u ada@example.org http://127.0.0.1:8090/api -H 'Content-Type: application/json' \\
              -d '{"using":["urn:ietf:params:jmap:core"],"methodCalls":[["x:Cluster/get",{},"0"]]}'
            ```

            A script need not hold the password: `agora account token ada@example.org --admin` prints a token for `Authorization: Bearer`. It opens this API alone, with the role that the account has at each call.

            A result that is a list comes as `{"list":[…]}`, one that is a text as `{"value":"…"}`. What cannot be done is answered by an error of the type `refused`,
            whose `description` says why and what to do. `/events` is an event source (`text/event-stream`) of what the nodes tell each other. `/healthz/live` and
            `/healthz/ready` need no login. With `?exclude=space,certificate`, the checks of those names are told but do not fail it; [a balancer](neighbours.md#haproxy) needs that.

            A method takes the arguments that the table names for it. A call with any other argument, with another type for a text or a flag of its example, or without a text that it needs, is not carried out; its error has the
            type `invalidArguments` and names the argument. So a node also refuses an argument that only a later version knows.

            The command line sends the same methods to the node's socket in `data.path`, one JSON object a line: `{"command":"x:Cluster/get","arguments":{}}`. What
            only it may call carries files, or ends the node.

            | method | who may | what it does | arguments, for example | other arguments |
            |---|---|---|---|---|
            """;

    private static final String STATES = """

            ## Long lists

            `x:Account/get` and `x:BlockedAddress/get` answer with one page: `list`, and `next`. Repeat the call with that value as `from` until `next` is null. A page has at most
            `limit` rows, 1000 unless you ask for fewer, and may have fewer although more follow. `text` is looked for anywhere in a name, in any case. Each page is read at its own
            moment, so a row that is added or removed meanwhile may or may not be in the list.

            ## When somebody else changed it meanwhile

            `x:Coordinator/get`, `x:Certificate/get`, and each row of `x:Account/get` and `x:BlockedAddress/get` have a `state`; a range that is not blocked has the state `none`.
            Give it as `ifInState` to a method that changes the same thing, as the forms of the web
            interface do. When the state is another one by then, nothing is changed, and the error has the type `stateMismatch`: read again, and decide again. Without
            `ifInState` the last change wins. An account's state covers its password, aliases, quota, role and whether it is disabled; mail does not change it.

            These methods take `ifInState`, and the others refuse it: %s.

            The replicated log compares the state and makes the change in one step. Of two calls that change the same state, one passes, on whichever nodes they are made
            ([ADR 63](adr/0063-the-log-compares-the-state-that-an-administrator-saw.md)). A coordinator that is being switched is in no state that a call can name.

            Over HTTP, a change of accounts or app passwords is also refused with `stateMismatch` when the caller's own account has changed since her call began, and nobody can demote, disable or delete
            her own ([ADR 141](adr/0141-a-change-depends-on-its-requester.md)). `x:Account/delete` always depends on the state that it finds: disable an account that keeps changing, then delete it.

            The log does not compare the state of blocks, because they also work without a majority: the node that is called does. Two nodes that have not yet heard of each other's
            change both pass it, and the later change wins on all nodes.
            """;

    private ApiPage() {}

    /** The text of the page. */
    public static String render() {
        String checked = AdminMethod.ALL.stream()
                .filter(method -> method.otherArguments().contains(StateCheck.ARGUMENT))
                .map(method -> "`" + method.wireName() + "`")
                .collect(Collectors.joining(", "));
        return HEAD
                + AdminMethod.ALL.stream().map(ApiPage::row).collect(Collectors.joining())
                + STATES.replace("%s", checked);
    }

    private static String row(AdminMethod method) {
        return "| `" + method.wireName() + "` | " + who(method.access()) + " | " + method.summary() + " | `"
                + method.example() + "` | "
                + method.otherArguments().stream().map(name -> "`" + name + "`").collect(Collectors.joining(", "))
                + " |\n";
    }

    private static String who(Access access) {
        return switch (access) {
            case READ -> "viewer, admin";
            case CHANGE -> "admin";
            case LOCAL -> "command line";
        };
    }
}
