package io.splashdam.streams.processor;

import org.jspecify.annotations.Nullable;

/** Chooses the topic of each record that is written. Several stream threads may call it at the same time. */
@FunctionalInterface
public interface TopicNameExtractor<K, V> {

    /** Returns the name of a topic, which must exist. */
    String extract(@Nullable K key, @Nullable V value, RecordContext context);
}
