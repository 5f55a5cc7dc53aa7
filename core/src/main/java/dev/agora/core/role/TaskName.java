package dev.agora.core.role;

/** The names of the cluster's tasks. The setting {@code cluster.roles.NAME} lists the nodes that may run one. */
public enum TaskName {
    /** Removes small objects of accounts whose time is over. */
    PURGE_STORES("purge.stores"),
    /** Forgets old changes of accounts. */
    PURGE_ACCOUNTS("purge.accounts"),
    /** Renews certificates. */
    ACME_RENEW("acme.renew"),
    /** Calculates what is measured of the cluster as a whole. */
    METRICS_CALCULATE("metrics.calculate"),
    /** Sends metrics to other systems. */
    METRICS_PUSH("metrics.push");

    private final String text;

    TaskName(String text) {
        this.text = text;
    }

    /** As settings, the log and people write it. */
    @Override
    public String toString() {
        return text;
    }
}
