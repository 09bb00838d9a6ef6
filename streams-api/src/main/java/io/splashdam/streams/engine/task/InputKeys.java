package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.errors.TopologyException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Provides the keys of an input topic as their producer wrote them, and as the application writes them (ADR 127).
 *
 * @param writer null if the topology does not show how these keys are written
 */
record InputKeys(String topic, Codec<?> reader, @Nullable Codec<?> writer) {
    /**
     * Returns the bytes of a key for a check, or null if its serde fails. The operator that needs the bytes reports such
     * a failure to the application's handlers.
     */
    static byte @Nullable [] bytes(Field key, Codec<?> codec) {
        try {
            return key.hasBytes(codec) || key.get() != null ? key.toArray(codec, new ByteSink(32)) : null;
        } catch (Exception e) {
            return null;
        }
    }

    /** Returns true if the application may write other bytes than the producer. */
    boolean areRewritten() {
        return writer != null && !Codecs.isStandard(reader);
    }

    /** Returns null unless the origin is a record of this topic that has a key. */
    byte @Nullable [] produced(Origin origin) {
        return origin.hasRecord() && origin.topic().equals(topic) ? origin.rawKey() : null;
    }

    /** Returns null if the application's bytes are unknown. */
    byte @Nullable [] rewritten(byte[] produced) {
        try {
            return writer == null
                    ? null
                    : bytes(Field.of(Field.of(produced, reader).get()), writer);
        } catch (UnreadableRecord e) {
            // The deserializer may need the record's headers.
            return null;
        }
    }

    /** Stops the application if a restore from this topic, which copies bytes, would store a row under another key. */
    void expectRestorable(String table, Row row) {
        Origin origin = row.origin();
        byte[] key = origin == null ? null : produced(origin);
        byte[] stored = key == null || writer == null ? null : bytes(row.key(), writer);
        if (stored != null && !Arrays.equals(key, stored)) {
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
