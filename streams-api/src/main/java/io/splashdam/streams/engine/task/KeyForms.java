package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the inputs of a sub-topology contain one key in several forms, which a partitioner sends to different
 * tasks (ADR 127). Thread-safe, because the tasks that share an instance can move to other threads.
 */
public final class KeyForms {
    /** Each task examines this many records of each input after its start. */
    private static final int MAX_RECORDS = 10_000;

    private static final int MAX_BYTES = 4 << 20;
    private static final int ENTRY_BYTES = 150;

    private static final String UNSTABLE_SERDE =
            "A key serde must write equal keys alike, also after it has read them. Use JsonSerde, or let the serializer"
                    + " write one form: with sorted sets and maps, one time zone and one schema, and only the fields that equals() compares."
                    + " Then process the input again with splashdam reset";

    /** The first form of each key, for each scope. A scope is a set of topics whose keys meet. */
    private final Map<Set<String>, Map<Object, Form>> byScope = new HashMap<>();

    private long bytes;

    /** Holds the bytes of a key, and an object that is equal for all forms of that key. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Form(String topic, byte[] key, @Nullable Object identity) {
        @Override
        public String toString() {
            return InputKeys.text(key) + " in topic " + topic;
        }
    }

    /** Returns a check that regards the keys of an input topic as equal if the application writes them alike. */
    PartitionCheck byRewrittenBytes(InputKeys keys, Set<String> scope) {
        return sampled(keys, (key, row, origin) -> {
            byte[] rewritten = keys.rewritten(origin.keyObject());
            return rewritten == null
                    ? null
                    : add(
                            scope,
                            new Form(keys.topic(), key, ByteBuffer.wrap(rewritten)),
                            PartitionCheck.REPARTITION_ALL);
        });
    }

    /** Returns a check that compares the keys of an input topic with {@code equals}, because their serde may not sort. */
    PartitionCheck byObjects(InputKeys keys, Set<String> scope) {
        return sampled(
                keys,
                (key, row, origin) ->
                        add(scope, new Form(keys.topic(), key, origin.keyObject()), PartitionCheck.REPARTITION_ALL));
    }

    /** Returns a check that the codec of a repartitioning writes equal keys alike, also after it has read them. */
    PartitionCheck ofRepartitioning(String topic, Codec<?> codec, Set<String> scope) {
        var keys = new InputKeys(topic, codec);
        return sampled(keys, (key, row, origin) -> {
            codec.setHeaders(new RecordHeaders(row.headers()));
            byte[] rewritten = keys.rewritten(origin.keyObject());
            return rewritten == null || Arrays.equals(key, rewritten)
                    ? add(scope, new Form(topic, key, origin.keyObject()), UNSTABLE_SERDE)
                    : message(
                            InputKeys.text(key) + " before the repartitioning",
                            InputKeys.text(rewritten) + " after it",
                            UNSTABLE_SERDE);
        });
    }

    private interface KeyCheck {
        @Nullable
        String problem(byte[] key, Row row, Origin origin);
    }

    private static PartitionCheck sampled(InputKeys keys, KeyCheck check) {
        return new PartitionCheck() {
            private int records;

            @Override
            public @Nullable String problem(Row row, Origin origin) {
                byte[] key = records < MAX_RECORDS ? keys.produced(origin) : null;
                if (key == null) {
                    return null;
                }
                records++;
                try {
                    return check.problem(key, row, origin);
                } catch (RuntimeException e) {
                    // Kafka Streams never compares the objects of keys, so their equals and hashCode may fail.
                    return null;
                }
            }
        };
    }

    // One instance proves nothing, because a deserializer may reuse it, or return it for all keys that it cannot read.
    @SuppressWarnings("ReferenceEquality")
    private synchronized @Nullable String add(Set<String> scope, Form form, String remedy) {
        if (form.identity == null) {
            return null;
        }
        Map<Object, Form> forms = byScope.computeIfAbsent(scope, topics -> new HashMap<>());
        Form known = forms.get(form.identity);
        if (known == null && bytes < MAX_BYTES) {
            forms.put(form.identity, form);
            bytes += ENTRY_BYTES + 2L * form.key.length;
        }
        return known == null || known.identity == form.identity || Arrays.equals(known.key, form.key)
                ? null
                : message(known.toString(), form.toString(), remedy);
    }

    private static String message(String one, String other, String remedy) {
        return "One key has two forms, which a partitioner can send to different tasks: " + one + ", and " + other
                + ". " + remedy;
    }
}
