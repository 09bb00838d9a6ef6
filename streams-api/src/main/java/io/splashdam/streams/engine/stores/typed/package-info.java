/**
 * Serializes the keys and values of stores that are not opened by the engine: those that {@code StoreBuilder.build()}
 * returns. Each wraps a store of bytes in Kafka's formats, and passes its changes to the changelog.
 *
 * <p>Only the task's thread may write. Other threads may read if the wrapped store allows it.
 */
@NullMarked
package io.splashdam.streams.engine.stores.typed;

import org.jspecify.annotations.NullMarked;
