/**
 * The command {@code splashdam offsets}, which shows the earliest and latest offsets of partitions, and offsets by
 * time.
 *
 * <pre>
 *   OffsetsCommand (options) ─► PartitionFilter (pure: selects partitions) ─► TopicOffsets ─► table or JSON
 * </pre>
 */
@NullMarked
package io.splashdam.app.offsets;

import org.jspecify.annotations.NullMarked;
