package io.splashdam.streams.state;

/** Names a store and says how it keeps things; made by {@link Stores}. */
public interface StoreSupplier {
    String name();
}
