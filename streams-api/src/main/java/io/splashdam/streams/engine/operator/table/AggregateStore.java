package io.splashdam.streams.engine.operator.table;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes the store of an aggregation.
 *
 * @param isCached true if only the last value of each key per commit is forwarded, provided that the application allows
 *     it; false if every update is forwarded
 */
public record AggregateStore(
        String name, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, boolean isCached) {}
