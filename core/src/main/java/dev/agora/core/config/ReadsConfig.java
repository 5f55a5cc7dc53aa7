package dev.agora.core.config;

/** Settings of {@code reads.*}: what a node does while it cannot reach a majority. */
public record ReadsConfig(boolean serveReadsWhenIsolated, boolean acceptLoginsWhenIsolated) {}
