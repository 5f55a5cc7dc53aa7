package dev.agora.core.config;

/** Settings of {@code reads.*}, which apply while a node cannot reach a majority. */
public record ReadsConfig(boolean serveReadsWhenIsolated, boolean acceptLoginsWhenIsolated) {}
