/**
 * Implements the interfaces of {@code io.splashdam.streams.state} over the bytes of {@code io.splashdam.state}.
 *
 * <p>A view belongs to the thread of its store, unless its description says otherwise.
 */
@NullMarked
package io.splashdam.streams.engine.stores;

import org.jspecify.annotations.NullMarked;
