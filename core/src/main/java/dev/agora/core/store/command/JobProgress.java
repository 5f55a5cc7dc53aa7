package dev.agora.core.store.command;

/** The last UID that a job has handled, and the result so far. */
public record JobProgress(long reached, OperationResult.MessagesChanged result) {}
