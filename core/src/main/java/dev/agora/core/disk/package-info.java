/** Measures the space on a node's disk and keeps a reserve. Read {@link dev.agora.core.disk.Reserve} first. */
@NullMarked
package dev.agora.core.disk;

import org.jspecify.annotations.NullMarked;
