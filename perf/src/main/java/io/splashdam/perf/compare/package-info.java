/**
 * Runs the same workloads on two sides in turns, and calculates the ratios of their figures.
 *
 * <pre>
 *   for each pair, for each Side:   ComparedWorkload.prepare(side) ─► wait until quiet ─► Turn.measure() ─► Turn.close()
 * </pre>
 *
 * The command's thread owns everything. Only one turn exists at a time.
 */
@NullMarked
package io.splashdam.perf.compare;

import org.jspecify.annotations.NullMarked;
