/** Planted: a cache that is tidied by another thread. */
@NullMarked
package dev.agora.planted.r12;

import org.jspecify.annotations.NullMarked;
