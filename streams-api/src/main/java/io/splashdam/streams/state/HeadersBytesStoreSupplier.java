package io.splashdam.streams.state;

/** Marks a supplier of stores that keep headers (KIP-1271). A table that is materialized with it is a store with headers. */
public interface HeadersBytesStoreSupplier {}
