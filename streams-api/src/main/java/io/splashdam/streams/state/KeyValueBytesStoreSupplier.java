package io.splashdam.streams.state;

import io.splashdam.state.ValueLayout;

/** The name and layout of a store. */
public record KeyValueBytesStoreSupplier(String name, ValueLayout layout) implements StoreSupplier {}
