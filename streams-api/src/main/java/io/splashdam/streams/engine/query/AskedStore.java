package io.splashdam.streams.engine.query;

import io.splashdam.streams.engine.serde.Codec;

/**
 * A store of a running application, whatever it keeps, with what is needed to read its bytes; {@link io.splashdam.state.StorePage} reads
 * them. Any thread.
 *
 * @param windowSizeMs of a store of windows; else 0
 */
public record AskedStore(String name, StoreOwner owner, Codec<?> key, Codec<?> value, long windowSizeMs) {}
