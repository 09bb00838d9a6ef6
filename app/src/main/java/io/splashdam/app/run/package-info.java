/**
 * The command {@code splashdam run}, which runs a topology from a jar, on an embedded broker or on a cluster.
 *
 * <pre>
 *   arguments ─► RunCommand ─► RunOptions ─► ApplicationClass (loads the jar) ─► Runner (KafkaStreams, until SIGTERM or a failure)
 * </pre>
 *
 * <p>A process runs one application. The main thread owns all objects.
 */
@NullMarked
package io.splashdam.app.run;

import org.jspecify.annotations.NullMarked;
