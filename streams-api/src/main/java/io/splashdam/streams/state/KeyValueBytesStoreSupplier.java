package io.splashdam.streams.state;

import org.apache.kafka.common.utils.Bytes;

/** Describes a key-value store. */
public interface KeyValueBytesStoreSupplier extends StoreSupplier<KeyValueStore<Bytes, byte[]>> {}
