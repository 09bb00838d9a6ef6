/**
 * Queues the records that a thread has read, and passes them to their tasks in the order of time (docs/internals/order.md#the-order).
 *
 * <pre>
 *   SourceBatch ─► RecordQueue ─► a Lane for each writer ─► ConnectedTasks: the earliest record ─► task
 *                                   ▲ WriterProgress: how far the writers have committed
 *   SliceRunner repeats this until its TimeSlice is over
 * </pre>
 *
 * <p>The stream thread owns all state. {@link WriterProgress} sends its requests on a background thread.
 */
@NullMarked
package io.splashdam.streams.engine.input;

import org.jspecify.annotations.NullMarked;
