package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the inputs of a sub-topology contain one key in several forms, which a partitioner sends to different
 * tasks (ADR 127). Thread-safe, because the tasks that share an instance can move to other threads.
 */
public final class KeyForms {
    /** Each task examines this many records of each input after its start. */
    private static final int MAX_RECORDS = 10_000;

    private static final int MAX_BYTES = 2 << 20;
    private static final int ENTRY_BYTES = 150;

    private final Map<Key, Form> byRewrittenKey = new HashMap<>();
    private long bytes;

    /** Says who has chosen the bytes of a key. Only the forms of one kind of writer are compared. */
    enum Writer {
        PRODUCER(PartitionCheck.REPARTITION_ALL),
        REPARTITIONING(
                "The key serde of the repartitioning must write equal keys alike. Sort the sets and normalize the time zones"
                        + " in these keys. Then process the input again with splashdam reset");

        final String remedy;

        Writer(String remedy) {
            this.remedy = remedy;
        }
    }

    private record Key(Writer writer, ByteBuffer rewritten) {}

    @SuppressWarnings("ArrayRecordComponent")
    private record Form(String topic, byte[] key) {
        @Override
        public String toString() {
            return InputKeys.text(key) + " in topic " + topic;
        }
    }

    /** Returns the check for one input of one task. */
    PartitionCheck check(InputKeys keys, Writer writer) {
        return new PartitionCheck() {
            private int records;

            @Override
            public @Nullable String problem(Row row, Origin origin) {
                byte[] key = records < MAX_RECORDS ? keys.produced(origin) : null;
                if (key == null) {
                    return null;
                }
                records++;
                byte[] rewritten = keys.rewritten(origin.keyObject());
                return rewritten == null
                        ? null
                        : add(new Form(keys.topic(), key), new Key(writer, ByteBuffer.wrap(rewritten)));
            }
        };
    }

    private synchronized @Nullable String add(Form form, Key key) {
        Form known = byRewrittenKey.get(key);
        if (known == null && bytes < MAX_BYTES) {
            byRewrittenKey.put(key, form);
            bytes += ENTRY_BYTES + key.rewritten.remaining() + form.key.length;
        }
        return known == null || Arrays.equals(known.key, form.key)
                ? null
                : "One key has two forms, which a partitioner can send to different tasks: " + known + ", and " + form
                        + ". " + key.writer.remedy;
    }
}
