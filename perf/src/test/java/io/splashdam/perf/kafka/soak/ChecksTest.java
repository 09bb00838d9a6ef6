package io.splashdam.perf.kafka.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.splashdam.perf.workload.Inputs;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;

class ChecksTest {
    /** Each key occurs once per second, so it has three records in a window. */
    private static final Flow EVENTS = new Flow("events", Flow.KEYS, 1_000, 0);

    private static final long WINDOW_MS = 3_000;

    @Test
    void aSequenceRejectsGapsDuplicatesAndChanges() {
        Check check = new SequenceCheck();
        LongStream.of(0, 2, 3, 1).forEach(index -> check.accept(numbered(index)));
        ConsumerRecord<byte[], byte[]> changed = numbered(6);
        changed.value()[100]++;

        assertThatIllegalStateException().isThrownBy(() -> check.accept(numbered(3)));
        assertThatIllegalStateException().isThrownBy(() -> check.accept(numbered(9)));
        assertThatIllegalStateException().isThrownBy(() -> check.accept(changed));
        assertThat(check.accounted()).isEqualTo(4);
    }

    @Test
    void countsMaySkipUpdatesButMustBeExact() {
        Check check = new WindowCheck(EVENTS, WINDOW_MS);
        check.accept(count(0, 2, 1_000));

        assertThatIllegalStateException().as("repeated").isThrownBy(() -> check.accept(count(0, 2, 1_000)));
        assertThatIllegalStateException().as("counted twice").isThrownBy(() -> check.accept(count(0, 3, 1_000)));
        assertThatIllegalStateException().as("incomplete").isThrownBy(() -> check.accept(count(3_000, 1, 3_000)));
        check.accept(count(0, 3, 2_000));
        assertThatIllegalStateException().as("lost").isThrownBy(() -> check.accept(count(3_000, 1, 4_000)));
        check.accept(count(3_000, 2, 4_000));
        assertThat(check.accounted()).isEqualTo(5);
    }

    @Test
    void aCompactedTopicIsCompleteOnlyWithTheLastRecordOfEachKey() {
        long sent = 2 * Flow.KEYS + 10;
        Check check = new LatestValueCheck(sent);
        LongStream.range(Flow.KEYS, sent - 1).forEach(index -> check.accept(numbered(index)));
        assertThat(check.accounted()).isLessThan(sent);

        check.accept(numbered(sent - 1));

        assertThat(check.accounted()).isEqualTo(sent);
        assertThatIllegalStateException().isThrownBy(() -> check.accept(numbered(sent - 1)));
    }

    private static ConsumerRecord<byte[], byte[]> numbered(long index) {
        var record = EVENTS.record(index);
        return new ConsumerRecord<>(record.topic(), record.partition(), 0, record.key(), record.value());
    }

    private static ConsumerRecord<byte[], byte[]> count(long windowStartMs, long count, long timestampMs) {
        byte[] name = Inputs.key(7);
        byte[] key = ByteBuffer.allocate(name.length + Long.BYTES)
                .put(name)
                .putLong(windowStartMs)
                .array();
        byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(count).array();
        return new ConsumerRecord<>(
                "counts",
                0,
                0,
                timestampMs,
                TimestampType.CREATE_TIME,
                0,
                0,
                key,
                value,
                new RecordHeaders(),
                Optional.empty());
    }
}
