package io.splashdam.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Provides the keys of a topic as their producer wrote them, and as the application writes them (docs/internals/order.md#where-keys-are).
 */
record InputKeys(String topic, Codec<?> writer) {
    private static final int MAX_BYTES_SHOWN = 200;

    /** Shows the bytes of a key in a message. */
    private static String text(byte[] key) {
        return new String(key, 0, Math.min(key.length, MAX_BYTES_SHOWN), UTF_8).replaceAll("\\p{Cntrl}", "?");
    }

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

    /** Returns a message if a restore from this topic, which copies bytes, would store a row under another key. */
    @Nullable
    String problemOfRestore(Origin origin) {
        byte[] key = origin.hasRecord() && origin.topic().equals(topic) ? origin.rawKey() : null;
        byte[] stored = bytes(Field.of(origin.keyObject()), writer);
        if (key == null || stored == null || Arrays.equals(key, stored)) {
            return null;
        }
        return "The producer of topic " + topic + " writes a key as " + text(key) + ", but the application as "
                + text(stored)
                + ", so a table would lose rows with this topic as its changelog. Set topology.optimization to none,"
                + " or to a list without reuse.ktable.source.topics";
    }
}
