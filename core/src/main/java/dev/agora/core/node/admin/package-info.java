/**
 * The handlers of the administrative API: accounts, cluster, coordinator, keys, backups and imports. Each request runs on a thread of its own. Read
 * {@link dev.agora.core.node.admin.Administration} and {@link dev.agora.core.node.admin.AccountAdmin} first.
 */
@NullMarked
package dev.agora.core.node.admin;

import org.jspecify.annotations.NullMarked;
