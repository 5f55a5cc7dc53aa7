/**
 * The users' sessions, their views of selected mailboxes, and their notifications of changes. Called by {@code wire} on
 * a connection's serial thread. Read {@link dev.agora.core.session.Sessions} and
 * {@link dev.agora.core.session.MailboxView} first.
 */
@NullMarked
package dev.agora.core.session;

import org.jspecify.annotations.NullMarked;
