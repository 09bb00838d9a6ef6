/**
 * The public API of pipelines, which begins at {@link io.splashdam.pipeline.Pipeline#builder}, and the interfaces that
 * connectors implement. A source passes on source offsets with its records; a sink returns the offsets up to which it has
 * written.
 *
 * <pre>
 *   file, table, … ─► Source.poll ─► records + source offset ─ one transaction ─► topic
 *   topic ─► Sink.write: records + offsets, in one transaction if the target supports it ─► file, table, …
 * </pre>
 *
 * A connector is an immutable description that any thread may use. The source or sink that it opens belongs to the thread
 * of its task. The packages below this one are internal.
 */
@NullMarked
package io.splashdam.pipeline;

import org.jspecify.annotations.NullMarked;
