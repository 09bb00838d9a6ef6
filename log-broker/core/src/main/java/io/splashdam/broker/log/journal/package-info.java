/**
 * Makes appended batches durable.
 *
 * <pre>
 *   Journal        writes a group of batches, of any number of partitions, as one entry with one force
 *   Checkpointer   forces the segments in the background, and records up to which offset each log is on the disk
 * </pre>
 *
 * <p>Journal entries that the checkpoint covers are no longer needed, and their space is reused. The flush thread owns
 * the {@link io.splashdam.broker.log.journal.Journal}, the checkpoint thread runs the {@link
 * io.splashdam.broker.log.journal.Checkpointer}. Depends on {@code log} and the packages below it.
 */
@NullMarked
package io.splashdam.broker.log.journal;

import org.jspecify.annotations.NullMarked;
