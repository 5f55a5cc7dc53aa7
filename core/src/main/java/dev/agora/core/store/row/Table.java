package dev.agora.core.store.row;

import java.util.Locale;

/** Tables of the store, each a column family of its own. Their keys and values are described in {@link Keys}. */
public enum Table {
    /** Applied entry, format version, counters. */
    META,
    /** Runs of entries of one term, by first index. */
    RUNS,
    /** Where the positions of each epoch begin. */
    FLOORS,
    /** Accounts by id. */
    ACCOUNTS,
    /** Accounts by address. */
    ADDRESSES,
    /** Mailboxes by id. */
    MAILBOXES,
    /** Mailboxes by name. */
    MAILBOX_NAMES,
    /** What clients attached to mailboxes and to the account. */
    METADATA,
    /** Subscribed names that no mailbox has. */
    SUBSCRIPTIONS,
    /** Messages by id. */
    EMAILS,
    /** What lists show of a message. */
    SUMMARIES,
    /** Messages by mailbox and UID. */
    UIDS,
    /** Which UIDs there are, and their flags. */
    UID_MAPS,
    /** Messages of a mailbox, or all, the latest first. */
    LISTS,
    /** Threads. */
    THREADS,
    /** Messages and keys of a thread. */
    THREAD_PARTS,
    /** Threads by what their messages name. */
    THREAD_KEYS,
    /** Objects in the order in which they changed. */
    CHANGES,
    /** UIDs that left a mailbox. */
    VANISHED,
    /** Bytes of messages. */
    BLOBS,
    /** Which messages name a blob. */
    BLOB_USES,
    /** Blobs that are files of each replica. */
    LARGE_BLOBS,
    /** Bytes that clients gave, by time. */
    UPLOADS,
    /** Small objects of accounts. */
    OBJECTS,
    /** Long changes that are under way. */
    JOBS,
    /** How far they are. */
    JOB_PROGRESS,
    /** Messages to forget, by time. */
    DUE,
    /** Settings. */
    SETTINGS,
    /** Blocked addresses. */
    BLOCKS,
    /** Results of operations by id. */
    OPERATIONS,
    /** Operations by time. */
    OPERATION_TIMES,
    /** Delivery fingerprints. */
    DELIVERIES,
    /** Delivery fingerprints by time. */
    DELIVERY_TIMES;

    /** Name of the column family. */
    public String columnFamily() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
