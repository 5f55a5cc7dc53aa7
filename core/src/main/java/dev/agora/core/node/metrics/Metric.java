package dev.agora.core.node.metrics;

/**
 * Every metric that is Agora's own. The table in {@code docs/metrics.md} is made of it, and a test demands that each is bound. Those of the JVM and of the
 * process are Micrometer's.
 */
enum Metric {
    BUILD_INFO("agora_build_info", Kind.GAUGE, "", "version", "Always 1; the label names the version."),
    HEALTHY("agora_healthy", Kind.GAUGE, "", "check", "1 while this check of `/healthz/ready` is well, else 0."),

    DELIVERIES(
            "agora_deliveries_total",
            Kind.COUNTER,
            "recipients",
            "outcome",
            "Messages that an MTA offered to this node, one for each recipient, by what became of them. One that full disks refuse at once counts once."),
    DELIVERY_TIME(
            "agora_delivery_seconds",
            Kind.HISTOGRAM,
            "seconds",
            "",
            "Time from the last byte of a message to its answer: the message is on a majority of the voters then."),
    NOTIFICATION_TIME(
            "agora_notification_seconds",
            Kind.HISTOGRAM,
            "seconds",
            "",
            "Time until a change made on another node is known here, by the clocks of both nodes, in whole milliseconds."),

    SESSIONS("agora_sessions", Kind.GAUGE, "sessions", "protocol", "Sessions of users who have logged in."),
    LOGINS(
            "agora_logins_total",
            Kind.COUNTER,
            "logins",
            "outcome",
            "Passwords that were checked, by the result. A JMAP client without a token has its password checked with each request."),
    PUSHES(
            "agora_pushes_total",
            Kind.COUNTER,
            "posts",
            "outcome",
            "Posts to push services, by whether they were taken or failed."),
    BLOCKED_ADDRESSES(
            "agora_blocked_addresses", Kind.GAUGE, "ranges", "", "Addresses and ranges that may not connect."),
    CERTIFICATE_EXPIRY(
            "agora_certificate_expiry_timestamp_seconds",
            Kind.GAUGE,
            "Unix time",
            "",
            "When the first of the certificates expires that clients may need."),

    DISK_FREE("agora_disk_free_bytes", Kind.GAUGE, "bytes", "", "Free space on the disk of `data.path`."),
    DISK_SIZE("agora_disk_size_bytes", Kind.GAUGE, "bytes", "", "Size of that disk."),

    ACCOUNTS(
            "agora_accounts",
            Kind.GAUGE,
            "accounts",
            "",
            "Accounts of the cluster. This and the next three are counted once an hour, and are the same on all nodes that have data."),
    MESSAGES(
            "agora_messages",
            Kind.GAUGE,
            "messages",
            "",
            "Messages in all mailboxes; one in two mailboxes counts twice."),
    MAIL_SIZE("agora_mail_bytes", Kind.GAUGE, "bytes", "", "Size of all messages, without what a replica adds."),
    NEARLY_FULL(
            "agora_accounts_nearly_full",
            Kind.GAUGE,
            "accounts",
            "",
            "Accounts that use nine tenths of their quota or more: they will refuse mail soon."),

    MEMBERS(
            "agora_members",
            Kind.GAUGE,
            "nodes",
            "state",
            "Nodes of the cluster as this one sees them, itself included."),
    RAFT_ROLE("agora_raft_role", Kind.GAUGE, "", "state", "1 for the role that this node has in Raft, else 0."),
    RAFT_TERM("agora_raft_term", Kind.GAUGE, "", "", "Raft term; it grows with each election."),
    RAFT_APPLIED("agora_raft_applied_index", Kind.GAUGE, "entries", "", "Last log entry that this node has applied."),
    RAFT_LAG(
            "agora_raft_lag_entries",
            Kind.GAUGE,
            "entries",
            "node",
            "Log entries that a replica lacks of the furthest one. Nodes tell their positions every two seconds, so a busy cluster always shows some."),
    RAFT_SPARE_VOTERS(
            "agora_raft_spare_voters",
            Kind.GAUGE,
            "nodes",
            "",
            "Voters that may still fail before no mail is taken; below 0 none is taken. One that still fetches large messages is not spare."),

    COORDINATOR_UP(
            "agora_coordinator_up",
            Kind.GAUGE,
            "",
            "",
            "1 while the coordinator carries events, 0 while the nodes call each other instead."),
    COORDINATOR_COUNTER(
            "agora_coordinator_counted_total",
            Kind.COUNTER,
            "",
            "name",
            "The counters of the coordinator in use; each name ends in its unit. They may begin at 0 again with a new connection."),
    COORDINATOR_GAUGE(
            "agora_coordinator_level",
            Kind.GAUGE,
            "",
            "name",
            "The gauges of the coordinator in use; each name ends in its unit."),
    BUS_PUBLISHED(
            "agora_bus_published_events_total", Kind.COUNTER, "events", "", "Events that this node told the others."),
    BUS_DELIVERED(
            "agora_bus_delivered_events_total",
            Kind.COUNTER,
            "events",
            "",
            "Events that this node heard from the others."),
    BUS_PUBLISH_FAILED(
            "agora_bus_publish_failures_total",
            Kind.COUNTER,
            "frames",
            "",
            "Frames that the coordinator did not take in time; the other nodes fetch them."),
    BUS_GAPS("agora_bus_gaps_total", Kind.COUNTER, "gaps", "", "Times that frames of another node were missing."),
    BUS_REPAIRED(
            "agora_bus_repaired_frames_total",
            Kind.COUNTER,
            "frames",
            "",
            "Frames that were missing and came in time."),
    BUS_RESYNCS(
            "agora_bus_resyncs_total",
            Kind.COUNTER,
            "resyncs",
            "",
            "Times that events may have been lost, so that this node compared what it knows with the store."),
    BUS_REFUSED(
            "agora_bus_refused_frames_total",
            Kind.COUNTER,
            "frames",
            "",
            "Frames that no key of the cluster opened: forged, altered, or of another cluster."),
    BUS_UNPROVEN(
            "agora_bus_unproven_frames_total",
            Kind.COUNTER,
            "frames",
            "",
            "Sealed frames of no member's present start, dropped: replayed, or late after a restart."),
    BUS_OVERFLOWS(
            "agora_bus_overflows_total",
            Kind.COUNTER,
            "times",
            "",
            "Times that more events waited to be sent than the bound; all other nodes resync."),
    BUS_DROPPED(
            "agora_bus_dropped_frames_total",
            Kind.COUNTER,
            "frames",
            "",
            "Frames dropped because more than the bound waited to be read; they are fetched again."),
    BUS_LAG(
            "agora_bus_lag_frames",
            Kind.GAUGE,
            "frames",
            "node",
            "Frames that another node has published and that have not arrived here."),
    BUS_ROUND_TRIP(
            "agora_bus_round_trip_seconds",
            Kind.GAUGE,
            "seconds",
            "node",
            "How long another node took to answer its last call."),
    GOSSIP_DATAGRAMS(
            "agora_gossip_datagrams_total",
            Kind.COUNTER,
            "datagrams",
            "outcome",
            "Datagrams of gossip received, by what became of them."),
    PROCESSOR_TIME("process_cpu_seconds_total", Kind.COUNTER, "seconds", "", "Processor time that this node has used.");

    private final String id;
    private final Kind kind;
    private final String unit;
    private final String label;
    private final String meaning;

    Metric(String id, Kind kind, String unit, String label, String meaning) {
        this.id = id;
        this.kind = kind;
        this.unit = unit;
        this.label = label;
        this.meaning = meaning;
    }

    /** The name that Prometheus knows it by. */
    String id() {
        return id;
    }

    Kind kind() {
        return kind;
    }

    /** What it counts or measures in, in words; empty where it is a number without one. */
    String unit() {
        return unit;
    }

    /** The label by which it has several values; empty when it has one. */
    String label() {
        return label;
    }

    String meaning() {
        return meaning;
    }

    /** The Prometheus type of a metric. */
    enum Kind {
        /** Only grows, from 0 at the node's start. */
        COUNTER,
        /** Goes up and down. */
        GAUGE,
        /** Counts by size. */
        HISTOGRAM
    }
}
