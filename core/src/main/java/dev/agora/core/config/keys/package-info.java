/**
 * The one table of settings, and the sample file and reference page that are made from it. Everybody may call in; it never changes. Read
 * {@link dev.agora.core.config.keys.ConfigKeys} and {@link dev.agora.core.config.keys.ConfigKey} first.
 */
@NullMarked
package dev.agora.core.config.keys;

import org.jspecify.annotations.NullMarked;
