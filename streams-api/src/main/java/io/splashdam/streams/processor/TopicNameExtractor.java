package io.splashdam.streams.processor;

import org.jspecify.annotations.Nullable;

/** Names the topic of a written record, which must exist: {@code s.to((key, value, context) -> value.kind())}. One for all threads. */
@FunctionalInterface
public interface TopicNameExtractor<K, V> {
    String extract(@Nullable K key, @Nullable V value, RecordContext context);
}
