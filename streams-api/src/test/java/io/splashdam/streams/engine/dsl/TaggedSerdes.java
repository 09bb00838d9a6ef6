package io.splashdam.streams.engine.dsl;

import java.util.List;
import org.apache.kafka.common.serialization.Serde;

/** Gives the tests of other packages the serdes of {@code withTypes}. */
public final class TaggedSerdes {
    private TaggedSerdes() {}

    public static Serde<Object> ofKeys(Class<?> type) {
        return TaggedCodec.serde(new DeclaredTypes(List.of(type)), true);
    }

    public static Serde<Object> ofValues(Class<?> type) {
        return TaggedCodec.serde(new DeclaredTypes(List.of(type)), false);
    }
}
