/**
 * Moves a stopped pipeline to another cluster (docs/internals/design/backups.md). Used by the caller's thread.
 *
 * <pre>
 *   Move ─┬─► Groups       the offsets of the readers
 *         ├─► TopicCopy ─► Placement of each partition ─► PartitionWriter
 *         └─► Destination  the names on the cluster, and which of them the move has created
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.move;

import org.jspecify.annotations.NullMarked;
