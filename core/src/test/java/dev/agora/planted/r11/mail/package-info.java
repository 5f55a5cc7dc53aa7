/** Planted: a change of case that may take quadratic time. */
@NullMarked
package dev.agora.planted.r11.mail;

import org.jspecify.annotations.NullMarked;
