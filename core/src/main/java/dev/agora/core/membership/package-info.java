/**
 * The cluster's members and their metadata, for the layers above gossip. Read
 * {@link dev.agora.core.membership.Membership} first.
 */
@NullMarked
package dev.agora.core.membership;

import org.jspecify.annotations.NullMarked;
