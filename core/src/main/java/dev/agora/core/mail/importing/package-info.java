/**
 * Imports mail from an unused data directory: one that was set aside, another cluster's, or a backup. Called by
 * {@code node} on threads of their own; may block for long. Read {@link dev.agora.core.mail.importing.DirectoryImport}
 * first.
 */
@NullMarked
package dev.agora.core.mail.importing;

import org.jspecify.annotations.NullMarked;
