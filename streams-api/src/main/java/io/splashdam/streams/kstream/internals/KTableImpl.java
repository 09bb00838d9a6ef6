package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.kstream.KTable;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** The superclass of all tables. It has this name because {@code count} of kafka-streams-scala casts a table to it. */
public abstract class KTableImpl<K, V> implements KTable<K, V> {

    /** Returns the serde of the keys, or null for the application's default. */
    public abstract @Nullable Serde<K> keySerde();
}
