/**
 * Clock, timers, randomness, lanes and back-off: the only place that reads a clock or draws a random number. Also the budgets of memory ({@link
 * dev.agora.core.runtime.Room}), and lists that count against them.
 */
@NullMarked
package dev.agora.core.runtime;

import org.jspecify.annotations.NullMarked;
