/**
 * Runs connectors. Each has its own thread, which owns everything that it opens.
 *
 * <pre>
 *   SourceTask: open at the offsets of SourceOffsets ─► poll ─► records + offsets + dead letters ─ one OutputTransaction ─► topics
 *   SinkTask:   open, get the sink's positions ─► read the topics ─► NewestRows ─► Sink.write ─► commit the group's offsets
 *        temporary failure: close all, wait (Backoff), open again │ other failure: FAILED, until restart
 * </pre>
 *
 * {@link io.splashdam.pipeline.internal.task.ConnectRunner} is the public API and is thread-safe. The package accesses the log
 * only through the interfaces of {@code streams-api}, so connectors run the same way on an embedded log and on a Kafka
 * cluster.
 */
@NullMarked
package io.splashdam.pipeline.internal.task;

import org.jspecify.annotations.NullMarked;
