/**
 * Measures how much load a user's pipeline can take, without touching its data or its targets
 * (docs/internals/design/benchmarks.md).
 *
 * <pre>
 *   Sample ─► Multiplier ─► Generator ─► the applications ─► BenchmarkSinks           together the Sandbox
 *                              ▲                │ committed offsets
 *                            Phase              ▼
 *           RateSearch ◄─► BenchmarkDriver ◄─── Frontier ─► Observation, Usage ─► Trial ─► BenchmarkResult
 * </pre>
 *
 * Each generator runs on the thread of its source. Everything else belongs to the thread of the command.
 */
@NullMarked
package io.splashdam.pipeline.internal.benchmark;

import org.jspecify.annotations.NullMarked;
