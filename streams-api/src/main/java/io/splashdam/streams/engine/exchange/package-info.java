/**
 * Packs the rows for repartition topics into blocks, with {@code exchange=packed} (docs/internals/order.md#exchanges). All state
 * belongs to a stream thread.
 */
@NullMarked
package io.splashdam.streams.engine.exchange;

import org.jspecify.annotations.NullMarked;
