/**
 * Runs topologies on a broker in this process.
 *
 * <pre>
 *   perf streams, perf nexmark ─► TopologyDriver ─► EmbeddedEngine, which provides its topics and its host
 *   perf scale ─► SteppedApplication        perf restart ─► RestartLoad ─► RestartedProgram in a child process
 * </pre>
 *
 * Everything belongs to the thread that runs the measurement.
 */
@NullMarked
package io.splashdam.perf.embedded.streams;

import org.jspecify.annotations.NullMarked;
