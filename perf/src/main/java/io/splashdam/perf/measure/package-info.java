/**
 * Summarizes throughput, latencies, CPU time, memory and written bytes.
 *
 * <pre>
 *   load ─► Meter ─► histogram ┐
 *   /proc ─► ProcessFigures ───┴─► Figures ─► table or JSON
 * </pre>
 *
 * Everything belongs to the thread that runs the measurement.
 */
@NullMarked
package io.splashdam.perf.measure;

import org.jspecify.annotations.NullMarked;
