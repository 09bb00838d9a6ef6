package io.splashdam.engine.operator.foreignkey;

import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.join.StreamStreamJoin;
import io.splashdam.engine.serde.Codec;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the configuration that all operators of one foreign-key join share. If a serde is null, the application's
 * default is used.
 *
 * @param extractor returns the foreign key for a key and value of the left table; null if there is none
 * @param isLeft true if rows of the left table without a match are in the result
 */
public record ForeignKeyJoin(
        @Nullable Serde<?> keySerde,
        @Nullable Serde<?> valueSerde,
        @Nullable Serde<?> foreignKeySerde,
        @Nullable Serde<?> foreignValueSerde,
        String store,
        BiFunction<@Nullable Object, Object, @Nullable Object> extractor,
        StreamStreamJoin.Joiner joiner,
        boolean isLeft) {
    /**
     * Gives the serdes of the left table a topic name of their own. A schema registry would refuse the types of both
     * tables under one name. No topic of this name is created.
     */
    private static final String LEFT_SUFFIX = "-left";

    Codec<?> leftKeyCodec(OperatorContext context) {
        return context.keyCodec(store + LEFT_SUFFIX, keySerde);
    }

    Codec<?> leftValueCodec(OperatorContext context) {
        return context.valueCodec(store + LEFT_SUFFIX, valueSerde);
    }
}
