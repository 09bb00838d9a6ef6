package io.splashdam.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.cluster.TopicPartition;
import io.splashdam.engine.operator.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class InputOrderTest {
    private static final List<TopicPartition> PARTITIONS =
            List.of(new TopicPartition("a", 0), new TopicPartition("b", 0), new TopicPartition("c", 0));

    @Test
    void taskWaitsUntilAPartitionHasBeenEmptyForTheIdleTime() {
        InputOrder order = new InputOrder(PARTITIONS.subList(0, 2), 100, 1_000);
        List<Long> processed = new ArrayList<>();
        Consumer<SourceBatch> task = batch -> processed.add(batch.records().timestampMs(0));

        order.take(record(0, 7, 1), InputOrder.ALL_READ, task);
        order.wallClock(1_099);
        order.take(record(1, 5, 1), InputOrder.ALL_READ, task);
        order.wallClock(1_198);
        order.release(InputOrder.ALL_READ, task);
        assertThat(processed).containsExactly(5L);

        order.wallClock(1_199);
        order.release(InputOrder.ALL_READ, task);
        assertThat(processed).containsExactly(5L, 7L);
    }

    @Test
    void fullPartitionIsPausedWhileTheTaskIsIdling() {
        InputOrder order = new InputOrder(PARTITIONS.subList(0, 2), 100, 1_000);

        order.take(record(0, 7, (int) InputOrder.MAX_WAITING_BYTES + 1), InputOrder.ALL_READ, batch -> {});
        assertThat(order.fullPartitions()).containsExactly(PARTITIONS.get(0));

        order.wallClock(1_100);
        assertThat(order.fullPartitions()).isEmpty();
    }

    private static SourceBatch record(int partition, long timestampMs, int valueBytes) {
        SourceBatch batch = new SourceBatch();
        RecordBatch rows = batch.begin(PARTITIONS.get(partition), 0);
        rows.keys().addNull();
        rows.values().addBytesOrNull(new byte[valueBytes]);
        rows.endRow(timestampMs, 0);
        batch.end(1, valueBytes);
        return batch;
    }

    static long[] seeds() {
        return new Random(11).longs(200).toArray();
    }

    /** The name of each test contains its seed. To repeat all: {@code mvn -pl streams-api -am test -Dtest=InputOrderTest}. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void oldestRecordComesNextAndOffsetsHaveNoGap(long seed) {
        Random random = new Random(seed);
        InputOrder order = new InputOrder(PARTITIONS, 0, 0);
        // The timestamps by partition. The index in the list is the offset.
        Map<TopicPartition, List<Long>> written = new HashMap<>();
        PARTITIONS.forEach(partition -> written.put(partition, new ArrayList<>()));
        Map<TopicPartition, Long> processed = new HashMap<>();
        for (int step = 0; step < 60; step++) {
            Set<TopicPartition> ended = PARTITIONS.stream()
                    .filter(partition -> random.nextInt(4) == 0)
                    .collect(Collectors.toSet());
            if (random.nextInt(6) == 0) {
                order.release(InputOrder.ALL_READ, batch -> check(batch, written, processed, Set.copyOf(PARTITIONS)));
                assertThat(order.isEmpty()).isTrue();
            } else {
                order.take(
                        batch(PARTITIONS.get(random.nextInt(3)), written, random),
                        ended::contains,
                        batch -> check(batch, written, processed, ended));
            }
        }
        order.release(InputOrder.ALL_READ, batch -> check(batch, written, processed, Set.copyOf(PARTITIONS)));
        PARTITIONS.forEach(partition -> assertThat(processed.getOrDefault(partition, 0L))
                .isEqualTo((long) written.get(partition).size()));
    }

    private static SourceBatch batch(TopicPartition partition, Map<TopicPartition, List<Long>> written, Random random) {
        List<Long> times = written.get(partition);
        SourceBatch batch = new SourceBatch();
        long base = times.size();
        RecordBatch rows = batch.begin(partition, base);
        for (int row = 0; row < random.nextInt(6); row++) {
            long timestampMs = times.size() * 10L + random.nextInt(50);
            rows.keys().addNull();
            byte[] value = {(byte) times.size()};
            rows.values().addBytes(value, 0, 1);
            rows.endRow(timestampMs, row);
            times.add(timestampMs);
        }
        batch.end(times.size(), 1);
        return batch;
    }

    private static void check(
            SourceBatch batch,
            Map<TopicPartition, List<Long>> written,
            Map<TopicPartition, Long> processed,
            Set<TopicPartition> ended) {
        RecordBatch rows = batch.records();
        for (int row = 0; row < rows.count(); row++) {
            long offset = batch.baseOffset() + rows.origin(row);
            assertThat(offset).isEqualTo(processed.getOrDefault(batch.partition(), 0L));
            assertThat(rows.values().bytes()[rows.values().at(row)]).isEqualTo((byte) offset);
            long timestampMs = rows.timestampMs(row);
            for (TopicPartition other : PARTITIONS) {
                int next = (int) (long) processed.getOrDefault(other, 0L);
                if (next < written.get(other).size()) {
                    assertThat(timestampMs)
                            .isLessThanOrEqualTo(written.get(other).get(next));
                } else {
                    assertThat(ended.contains(other) || other.equals(batch.partition()))
                            .isTrue();
                }
            }
            processed.put(batch.partition(), offset + 1);
        }
        assertThat(batch.nextOffset()).isEqualTo(processed.getOrDefault(batch.partition(), 0L));
    }
}
