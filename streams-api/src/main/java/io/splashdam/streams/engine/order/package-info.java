/**
 * Decides in which order operators receive their records (docs/internals/order.md#the-order).
 *
 * <pre>
 *   lanes ─► Merge, by Position ─► operators ─► Sequencer, behind asynchronous calls ─► sinks, which write a PositionHeader
 *              ▲ PromiseQueue ◄─ UpstreamProgress ◄─ the MergeState that the writers have committed
 * </pre>
 *
 * <p>The package has no threads, clocks or I/O. Its state is owned by a stream thread.
 */
@NullMarked
package io.splashdam.streams.engine.order;

import org.jspecify.annotations.NullMarked;
