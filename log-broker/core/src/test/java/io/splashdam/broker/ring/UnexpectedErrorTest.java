package io.splashdam.broker.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.Batches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.TrafficListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An unexpected error at any step of the append path: all requests are completed, and acknowledged records exist after
 * a restart.
 */
class UnexpectedErrorTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 1), "t", 0);
    private static final TopicIdPartition OTHER = new TopicIdPartition(new UUID(1, 1), "t", 1);
    private static final Map<TopicIdPartition, LogConfig> LOGS = Map.of(
            ID, LogConfigBuilder.fromDefaults().withDurability(Durability.FSYNC).build(),
            OTHER,
                    LogConfigBuilder.fromDefaults()
                            .withDurability(Durability.FSYNC)
                            .build());
    private static final RingLimits LIMITS = new RingLimits(64, 1 << 20, 256 << 10, 64 << 10, 4 << 10, 20);

    /** The first file of the journal. The checkpointer prepares the next one meanwhile. */
    private static final String ENTRIES = "journal/00.journal";

    @TempDir
    Path path;

    /** The step at which the error occurs. */
    enum Place {
        CLOCK,
        SEGMENT_WRITE,
        JOURNAL_WRITE,
        JOURNAL_FORCE,
        SHOWING
    }

    /** Throws an exception once, after one has been set. */
    private static final class Fault {
        private final AtomicReference<Throwable> armed = new AtomicReference<>();

        void pass() {
            Throwable thrown = armed.getAndSet(null);
            if (thrown instanceof RuntimeException e) {
                throw e;
            }
            if (thrown instanceof Error e) {
                throw e;
            }
        }
    }

    private final Map<Place, Fault> faults = new EnumMap<>(Place.class);

    UnexpectedErrorTest() {
        for (Place place : Place.values()) {
            faults.put(place, new Fault());
        }
    }

    private LogDirectory open() throws IOException {
        DelegatingDisk disk = new DelegatingDisk(
                new FileDisk(path),
                file -> {
                    if (file.equals(ENTRIES)) {
                        faults.get(Place.JOURNAL_FORCE).pass();
                    }
                },
                file -> {
                    if (file.endsWith(".log")) {
                        faults.get(Place.SEGMENT_WRITE).pass();
                    } else if (file.equals(ENTRIES)) {
                        faults.get(Place.JOURNAL_WRITE).pass();
                    }
                });
        LogDirectory directory =
                LogDirectory.open(disk, new LogDirectoryConfig(1, 1 << 20), InstantSource.system(), new Random(1));
        directory.recover(LOGS, id -> false);
        return directory;
    }

    private Instant now() {
        faults.get(Place.CLOCK).pass();
        return Instant.now();
    }

    private Partition partition(LogDirectory directory, TopicIdPartition id) {
        Partition partition = new Partition(directory.log(id.topicId(), id.partition()), 0);
        partition.setTrafficListener(new TrafficListener() {
            @Override
            public void onAppended(long records, long bytes) {
                faults.get(Place.SHOWING).pass();
            }

            @Override
            public void onRead(long bytes) {}
        });
        return partition;
    }

    private static CompletableFuture<Long> append(Ring ring, Partition partition, ByteBuffer batches) {
        CompletableFuture<Long> answer = new CompletableFuture<>();
        AppendCallback reply = new AppendCallback() {
            @Override
            public void onAppended(long baseOffset, long logAppendTimeMs) {
                assertThat(answer.complete(baseOffset)).isTrue();
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                assertThat(answer.completeExceptionally(new IOException(error + ": " + message)))
                        .isTrue();
            }
        };
        ring.submitAndWait(() -> ring.tryAppend(partition, batches, true, reply));
        return answer;
    }

    private static CompletableFuture<long[]> appendGroup(Ring ring, AtomicGroup.Fence fence, Partition... partitions) {
        CompletableFuture<long[]> answer = new CompletableFuture<>();
        List<PartitionBatches> parts = new ArrayList<>();
        for (Partition partition : partitions) {
            parts.add(new PartitionBatches(partition, Batches.of(2, 10, 1_000)));
        }
        AtomicGroupCallback reply = new AtomicGroupCallback() {
            @Override
            public void onAppended(long[] baseOffsets) {
                answer.complete(baseOffsets);
            }

            @Override
            public void onRejected(ErrorCode error, String message) {
                answer.completeExceptionally(new IOException(error + ": " + message));
            }
        };
        assertThat(ring.tryAppendGroup(new AtomicGroup(parts, fence, false), reply))
                .isTrue();
        return answer;
    }

    /** Waits for the result. Returns the offset, or -1 if the append was rejected with a storage error. */
    private static long outcome(CompletableFuture<Long> answer) throws Exception {
        try {
            return answer.get(30, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            assertThat(e).hasMessageContaining("KAFKA_STORAGE_ERROR");
            return -1;
        }
    }

    /** Small appends are forced by the append thread, large ones by the flush thread. */
    @ParameterizedTest
    @CsvSource({
        "CLOCK, 10, false",
        "SEGMENT_WRITE, 10, false",
        "SEGMENT_WRITE, 10, true",
        "SEGMENT_WRITE, 20000, true",
        "JOURNAL_WRITE, 10, false",
        "JOURNAL_WRITE, 10, true",
        "JOURNAL_WRITE, 20000, false",
        "JOURNAL_WRITE, 20000, true",
        "JOURNAL_FORCE, 20000, true",
        "SHOWING, 10, false",
        "SHOWING, 20000, true"
    })
    void allRequestsAreCompletedAndAcknowledgedRecordsAreKept(Place place, int valueBytes, boolean isError)
            throws Exception {
        List<Long> acknowledged = new ArrayList<>();
        List<CompletableFuture<Long>> answers = new ArrayList<>();
        LogDirectory directory = open();
        try (Ring ring = DisruptorRing.start(directory, LIMITS, this::now)) {
            Partition partition = partition(directory, ID);
            Partition other = partition(directory, OTHER);
            acknowledged.add(
                    append(ring, partition, Batches.of(1, valueBytes, 1_000)).join());
            append(ring, other, Batches.of(1, valueBytes, 1_000)).join();
            faults.get(place).armed.set(isError ? new InternalError("planted") : new IllegalStateException("planted"));
            for (int i = 0; i < 40; i++) {
                answers.add(append(ring, i % 3 == 0 ? other : partition, Batches.of(1, valueBytes, 1_000)));
            }
            int refused = 0;
            for (int i = 0; i < answers.size(); i++) {
                long offset = outcome(answers.get(i));
                refused += offset < 0 ? 1 : 0;
                if (i % 3 != 0 && offset >= 0) {
                    acknowledged.add(offset);
                }
            }
            assertThat(refused).isPositive();
            assertThat(directory.failure()).hasMessage("planted");
            assertThat(outcome(append(ring, partition, Batches.of(1, 10, 1_000))))
                    .isEqualTo(-1);
            assertThatThrownBy(() -> appendGroup(ring, AtomicGroup.Fence.NONE, partition, other)
                            .get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("KAFKA_STORAGE_ERROR");
            assertThat(ring.usage().bytes()).as("reserved bytes").isZero();
        }
        directory.close();
        try (LogDirectory again = open()) {
            assertThat(again.log(ID.topicId(), 0).endOffset())
                    .isGreaterThan(acknowledged.stream()
                            .mapToLong(Long::longValue)
                            .max()
                            .orElseThrow());
        }
    }

    @Test
    void aGroupOrTaskThatThrowsAnErrorIsCompleted() throws Exception {
        LogDirectory directory = open();
        try (Ring ring = DisruptorRing.start(directory, LIMITS, this::now)) {
            Partition partition = partition(directory, ID);
            Partition other = partition(directory, OTHER);
            CompletableFuture<Void> flushed = new CompletableFuture<>();
            assertThatThrownBy(() -> appendGroup(
                                    ring,
                                    () -> {
                                        throw new IllegalStateException("planted");
                                    },
                                    partition,
                                    other)
                            .get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("KAFKA_STORAGE_ERROR");
            assertThat(ring.tryRun(new AppendTask() {
                        @Override
                        public void run(long nowMs) {
                            throw new InternalError("planted");
                        }

                        @Override
                        public void onFlushed() {
                            flushed.complete(null);
                        }
                    }))
                    .isTrue();
            flushed.get(30, TimeUnit.SECONDS);
            assertThat(partition.endOffset()).isZero();
        }
        directory.close();
    }

    @Test
    void aStagingErrorRejectsOnlyThatPartitionAndItsOffsetsHaveNoGap() throws Exception {
        try (LogDirectory directory = open();
                InlineRing ring = InlineRing.manual(directory, LIMITS, InstantSource.system())) {
            Partition partition = partition(directory, ID);
            Partition other = partition(directory, OTHER);
            CompletableFuture<Long> before = append(ring, partition, Batches.of(2, 10, 1_000, 7, 0));
            CompletableFuture<Long> elsewhere = append(ring, other, Batches.of(2, 10, 1_000));
            CompletableFuture<Long> unwritable =
                    append(ring, partition, Batches.of(3, 10, 1_000, 7, 2).asReadOnlyBuffer());
            CompletableFuture<Long> after = append(ring, partition, Batches.of(2, 10, 1_000, 7, 0));
            ring.stepAppend();
            ring.stepFlush();
            assertThat(before).isCompletedExceptionally();
            assertThat(unwritable).isCompletedExceptionally();
            assertThat(elsewhere.join()).isZero();
            assertThat(after.join()).isZero();
            assertThat(partition.highWatermark()).isEqualTo(2);
            assertThat(directory.isFailed()).isFalse();
        }
    }

    @Test
    void anExceptionInACallbackDoesNotAffectOthers() throws Exception {
        try (LogDirectory directory = open();
                InlineRing ring = InlineRing.manual(directory, LIMITS, InstantSource.system())) {
            Partition partition = partition(directory, ID);
            partition.addProgressListener(progressed -> {
                throw new IllegalStateException("planted");
            });
            ring.tryAppend(partition, Batches.of(1, 10, 1), AppendRule.ACKS_ALL, new AppendCallback() {
                @Override
                public void onAppended(long baseOffset, long logAppendTimeMs) {
                    throw new IllegalStateException("planted");
                }

                @Override
                public void onRejected(ErrorCode error, String message) {}
            });
            CompletableFuture<Long> next = append(ring, partition, Batches.of(1, 10, 1));
            ring.stepAppend();
            ring.stepFlush();
            assertThat(next.join()).isEqualTo(1);
            assertThat(directory.isFailed()).isFalse();
        }
    }
}
