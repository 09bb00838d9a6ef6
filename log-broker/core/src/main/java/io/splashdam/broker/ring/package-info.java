/**
 * The append path: all writes to a data directory go through one ring buffer, one append thread, one flush thread and
 * one journal.
 *
 * <pre>
 *   any thread ─► Ring ─► AppendStage ──► FlushQueue ──► FlushStage ─► AppendCallback
 *                         assigns         queue,      writes and forces the journal,
 *                         offsets,        bounded     advances the high watermark,
 *                         writes          in bytes    completes the requests
 *                         segments
 * </pre>
 *
 * <p>While the flush thread forces one group of appends to the disk, the next ones accumulate in the queue. This is
 * group commit without a timer.
 *
 * <p>{@link io.splashdam.broker.ring.Ring} has two implementations. {@link io.splashdam.broker.ring.DisruptorRing} runs the stages on
 * their own threads. {@link io.splashdam.broker.ring.InlineRing} runs them on the caller's thread, so that tests can simulate
 * the whole path deterministically.
 */
@NullMarked
package io.splashdam.broker.ring;

import org.jspecify.annotations.NullMarked;
