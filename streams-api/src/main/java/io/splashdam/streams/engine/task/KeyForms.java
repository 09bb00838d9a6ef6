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

    private final Map<ByteBuffer, Form> byRewrittenKey = new HashMap<>();
    private long bytes;

    @SuppressWarnings("ArrayRecordComponent")
    private record Form(String topic, byte[] key) {
        @Override
        public String toString() {
            return InputKeys.text(key) + " in topic " + topic;
        }
    }

    /** Returns the check for one input of one task. */
    PartitionCheck check(InputKeys keys) {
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
                return rewritten == null ? null : add(new Form(keys.topic(), key), ByteBuffer.wrap(rewritten));
            }
        };
    }

    private synchronized @Nullable String add(Form form, ByteBuffer rewritten) {
        Form known = byRewrittenKey.get(rewritten);
        if (known == null && bytes < MAX_BYTES) {
            byRewrittenKey.put(rewritten, form);
            bytes += ENTRY_BYTES + rewritten.remaining() + form.key.length;
        }
        return known == null || Arrays.equals(known.key, form.key)
                ? null
                : "One key has two forms, which a partitioner can send to different tasks: " + known + ", and " + form
                        + ". " + PartitionCheck.REPARTITION_ALL;
    }
}
