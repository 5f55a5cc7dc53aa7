/**
 * Optional building blocks for coordinators: reconnecting, bounded queues, TLS and error messages.
 *
 * <p>Most authors need only {@link dev.agora.spi.support.LinkedCoordinator} and its {@link dev.agora.spi.support.Dialler}; read
 * these two first. It is made of parts that a coordinator may also use alone: {@link dev.agora.spi.support.LifeCycle} (started once,
 * closed for good), {@link dev.agora.spi.support.Inboxes} (bounded queues and the threads that call the handlers),
 * {@link dev.agora.spi.support.HealthBoard} (the present health, each change reported once), {@link dev.agora.spi.support.Backoff}
 * (jittered pauses of at most 5 seconds), {@link dev.agora.spi.support.CertificateFlaw} (what an operator is told of a server's
 * certificate that does not serve) and {@link dev.agora.spi.support.Threads} (waiting for a thread that was told to end). They
 * belong to the SPI's jar, so a plug-in's jar does not hold them. Only the inboxes and the linked coordinator have threads of their
 * own.
 */
@NullMarked
package dev.agora.spi.support;

import org.jspecify.annotations.NullMarked;
