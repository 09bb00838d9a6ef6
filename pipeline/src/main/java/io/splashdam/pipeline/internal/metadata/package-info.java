/**
 * Stores the records that a pipeline keeps for itself, in the topic {@code ID-splashdam-records}
 * (docs/internals/design/pipelines.md). A feature declares a {@link io.splashdam.pipeline.internal.metadata.RecordType}
 * beside its Java record, and knows nothing of keys, formats or the topic.
 *
 * <pre>
 *   sources, in their transactions ◄─► Metadata ◄─► PipelineRecords ◄─► partition 0 ─► the engine follows the snapshots
 *   starts, commands and users     ◄─► Metadata ◄─► PipelineRecords ◄─► partition 1
 * </pre>
 *
 * <p>The package has no threads.
 */
@NullMarked
package io.splashdam.pipeline.internal.metadata;

import org.jspecify.annotations.NullMarked;
