/**
 * Attacks on the memory, the processors and the disks of real nodes, while another user tries to work. {@code benchmarks/run attacks} runs them;
 * {@code benchmarks/ATTACKS.md} has the results. Read {@link dev.agora.distribution.attacks.AttackRun} first.
 */
@NullMarked
package dev.agora.distribution.attacks;

import org.jspecify.annotations.NullMarked;
