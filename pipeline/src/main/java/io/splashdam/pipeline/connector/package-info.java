/**
 * The interfaces that sources and sinks implement. A source passes on source offsets with its records; a sink returns the
 * offsets up to which it has written.
 *
 * <pre>
 *   file, table, … ─► Source.poll ─► records + source offset ─ one transaction ─► topic
 *   topic ─► Sink.write: records + offsets, in one transaction if the target supports it ─► file, table, …
 * </pre>
 *
 * A connector is an immutable description that any thread may use. The source or sink that it opens belongs to the thread
 * of its task.
 */
@NullMarked
package io.splashdam.pipeline.connector;

import org.jspecify.annotations.NullMarked;
