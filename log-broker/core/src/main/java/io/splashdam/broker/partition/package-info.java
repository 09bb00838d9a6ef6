/**
 * Replicas of partitions: which batches may be appended, which records are visible, and who waits for new ones.
 *
 * <pre>
 *   append thread ─► PartitionWriter ─► PartitionLog
 *   flush thread  ─► onFlushed ─► flushed end ─┐
 *   follower      ─► Leadership.onFetch ───────┴─► high watermark ─► purgatory, ProgressListener
 *   any thread    ─► read, up to the high watermark
 * </pre>
 *
 * <p>The append thread owns the state of the log. In a cluster, the lock of the leadership guards the in-sync
 * replicas and the purgatory. Other threads read volatile fields.
 */
@NullMarked
package io.splashdam.broker.partition;

import org.jspecify.annotations.NullMarked;
