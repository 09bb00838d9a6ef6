/**
 * Runs a mixed load for a long time, and judges whether the use of resources or the latency grows.
 *
 * <pre>
 *   SoakRun ─► broker process, SoakApplication process, kafka.soak.MixedLoad
 *      └─► Sample of each minute ─► SoakFiles (CSV, SVG)
 *                                └► Growth: the verdict
 * </pre>
 *
 * The command's thread owns everything. {@code Growth} is pure.
 */
@NullMarked
package io.splashdam.perf.soak;

import org.jspecify.annotations.NullMarked;
