/**
 * Advances the event time of each operator, as far as watermarks and holds allow (docs/internals/order.md#holds).
 *
 * <pre>
 *   WriterClock, InputHold ─► PartitionClock ─► GroupClock ─► TaskClock ─► the EventClock of each operator
 * </pre>
 *
 * <p>The package has no threads or I/O, and does not read the wall clock. Its state is owned by a stream thread.
 */
@NullMarked
package io.splashdam.streams.engine.time;

import org.jspecify.annotations.NullMarked;
