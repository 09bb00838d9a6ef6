package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.errors.TopologyException;
import java.util.Arrays;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Provides the keys of an input topic as their producer wrote them, and as the application writes them (ADR 127).
 *
 * @param codec null for standard serdes, which write what they read, and for serdes that must not get additional calls
 */
record InputKeys(String topic, @Nullable Codec<?> codec) {
    static InputKeys of(String topic, Serde<?> serde) {
        Codec<?> codec = Codecs.forTopic(serde, topic);
        boolean isOwn = RegistrySerde.of(serde) != null || !(codec.usesHeaders() || Codecs.isStandard(codec));
        return new InputKeys(topic, isOwn ? Codecs.forStore(serde, topic) : null);
    }

    /** Returns null unless the origin is a record of this topic that has a key. */
    byte @Nullable [] produced(Origin origin) {
        return origin.hasRecord() && origin.topic().equals(topic) ? origin.rawKey() : null;
    }

    byte[] rewritten(byte[] produced) {
        if (codec == null) {
            return produced;
        }
        Field key = Field.of(Field.of(produced, codec).get());
        return key.isNull() ? produced : key.toArray(codec, new ByteSink(produced.length));
    }

    /** Stops the application if a restore from this topic, which copies bytes, would store a row under another key. */
    void expectRestorable(String table, @Nullable Origin origin) {
        byte[] key = origin == null ? null : produced(origin);
        if (key != null && !Arrays.equals(key, rewritten(key))) {
            throw new OperatorFailure(
                    table,
                    origin,
                    new TopologyException(
                            "The producer of topic " + topic
                                    + " serializes keys differently than the application, so a table would lose rows with this topic as its"
                                    + " changelog. Leave reuse.ktable.source.topics out of topology.optimization, and run splashdam reset"));
        }
    }
}
