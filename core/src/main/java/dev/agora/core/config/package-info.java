/**
 * The typed settings of a node. Everybody may read them; nothing here owns a thread. Read {@link dev.agora.core.config.AgoraConfig} first. {@code
 * config.keys} lists the keys, and {@code config.load} fills the records.
 */
@NullMarked
package dev.agora.core.config;

import org.jspecify.annotations.NullMarked;
