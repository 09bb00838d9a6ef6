/**
 * Decides in which order operators receive their records, and how event time advances (docs/internals/order.md#the-order).
 *
 * <pre>
 *   OrderPlan: where order is needed      Position: the place of a record
 *   lanes ─► Merge ─► operators ─► Sequencer, behind asynchronous calls ─► sinks, which write positions
 *              ▲ PromiseQueue ◄─ UpstreamProgress ◄─ what the writers have committed
 *   PartitionClock ─► GroupClock ─► TaskClock ─► the EventClock of each operator     watermarks and holds
 * </pre>
 *
 * <p>The package has no threads, clocks or I/O. Plans are immutable, and all else is owned by a stream thread.
 */
@NullMarked
package io.splashdam.streams.engine.time;

import org.jspecify.annotations.NullMarked;
