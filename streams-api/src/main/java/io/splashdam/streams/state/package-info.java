/**
 * State stores as applications see them. A store belongs to the thread of its task; the read-only views for queries
 * may be used by any thread. {@code io.splashdam.streams.engine.stores} implements the interfaces.
 */
@NullMarked
package io.splashdam.streams.state;

import org.jspecify.annotations.NullMarked;
