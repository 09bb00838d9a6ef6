package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/** Checks that a record will meet the other records with its key (docs/internals/order.md#where-keys-are). */
interface PartitionCheck {
    String OTHER_PRODUCER =
            "Its producer partitions keys differently. Put repartition() between the topic and the join (for a table: stream().repartition().toTable()).";
    String OTHER_SERDE =
            "The two inputs are repartitioned with different key serdes. Give both the same one, with Repartitioned,"
                    + " Grouped, Joined or Materialized.";

    /** Returns a message if the record shows that equal keys can miss each other, and otherwise null. */
    @Nullable
    String problem(Row row, Origin origin);

    /**
     * Places keys as the sink of a repartition topic does.
     *
     * @param windowBytes the number of bytes at the end of a key that are not hashed
     */
    record Repartitioning(Codec<?> codec, int windowBytes, int partitions) {
        private static final Window ANY_WINDOW = TimeWindow.ofSize(0, 1);

        /** Returns the partition for the hashed part of a key, or -1 if the sink could not write that key. */
        int partition(Field key, List<Header> headers) {
            if (codec.usesHeaders()) {
                codec.setHeaders(new RecordHeaders(headers));
            }
            Object plain = windowBytes > 0 ? key.get() : null;
            byte[] bytes = InputKeys.bytes(plain == null ? key : Field.of(new Windowed<>(plain, ANY_WINDOW)), codec);
            return bytes == null
                    ? -1
                    : PartitionHash.partition(bytes, 0, Math.max(0, bytes.length - windowBytes), partitions);
        }
    }

    /**
     * Compares each record with the hash of a repartitioning.
     *
     * @param ignoresWindow true if the keys of the topic have windows that are not hashed
     * @param join how messages name the join
     */
    record WithRepartitioning(String topic, boolean ignoresWindow, String join, Repartitioning other, String remedy)
            implements PartitionCheck {
        @Override
        public @Nullable String problem(Row row, Origin origin) {
            if (!origin.hasRecord() || !origin.topic().equals(topic)) {
                return null;
            }
            Field key = ignoresWindow && row.key().get() instanceof Windowed<?> windowed
                    ? Field.of(windowed.key())
                    : row.key();
            int expected = other.partition(key, row.headers());
            int read = origin.partition().partition();
            if (expected == read || expected < 0 || origin.rawKey() == null) {
                return null;
            }
            return "A record is in partition " + read + " of topic " + topic + ", but operator " + join
                    + " joins it with repartitioned records, and those with its key go to partition " + expected
                    + ". " + remedy + " Then process the input again with " + Remedy.START_AGAIN;
        }
    }
}
