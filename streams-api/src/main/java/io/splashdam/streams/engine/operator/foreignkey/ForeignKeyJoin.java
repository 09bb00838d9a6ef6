package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.join.StreamStreamJoin;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.errors.TopologyException;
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
        String subscriptionTopic,
        String responseTopic,
        BiFunction<@Nullable Object, Object, @Nullable Object> extractor,
        StreamStreamJoin.Joiner joiner,
        boolean isLeft) {

    Codec<?> leftKeyCodec(OperatorContext context) {
        return codec(context, context.keySerde(keySerde), subscriptionTopic + "-pk");
    }

    Codec<?> leftValueCodec(OperatorContext context) {
        return codec(context, context.valueSerde(valueSerde), subscriptionTopic + "-vh");
    }

    Codec<?> foreignKeyCodec(OperatorContext context) {
        return codec(context, context.keySerde(foreignKeySerde), subscriptionTopic + "-fk");
    }

    Codec<?> foreignValueCodec(OperatorContext context) {
        return codec(context, context.valueSerde(foreignValueSerde), responseTopic);
    }

    /**
     * Gives a serde the topic name that it has in Kafka Streams. A schema registry needs a name for each type, and its
     * schema ids are part of stored keys and hashes. The topics with a suffix do not exist.
     */
    private static Codec<?> codec(OperatorContext context, Serde<?> serde, String topic) {
        return Codecs.forStore(serde, context.applicationId() + "-" + topic);
    }

    /** Opens one of the two tables. A row is looked up again whenever its partner changes, so it must not expire unnoticed. */
    static TableView.Lookup open(TableView table, OperatorContext context) {
        TableView.Lookup lookup = table.open(context);
        if (context.isOrderOfTime() && context.progress().clock().looksUpWindows(context.name())) {
            throw new TopologyException("the foreign-key join " + context.label(context.name())
                    + " reads a table of windows, whose rows expire while the join still needs them. Join a copy of"
                    + " that table, made with toStream().toTable()");
        }
        return lookup;
    }
}
