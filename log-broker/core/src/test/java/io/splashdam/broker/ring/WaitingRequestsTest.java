package io.splashdam.broker.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.log.Durability;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.directory.Batches;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that find no free slot or too few free bytes. */
@Timeout(60)
class WaitingRequestsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new UUID(1, 1), "t", 0);
    private static final int MAX_BYTES = 4_000;
    private static final RingLimits LIMITS = new RingLimits(4, MAX_BYTES, 2_000, 1_000, 500, 1_000);
    private static final int PRODUCERS = 4;
    private static final int ROUNDS = 5;

    @TempDir
    Path path;

    private LogDirectory directory;
    private Partition partition;

    @BeforeEach
    void open() throws IOException {
        directory = LogDirectory.open(
                new FileDisk(path), new LogDirectoryConfig(1, 1 << 20), InstantSource.system(), new Random(1));
        // Without a force for each group, because the forces would take nearly all the time.
        directory.recover(
                Map.of(
                        ID,
                        LogConfigBuilder.fromDefaults()
                                .withDurability(Durability.OS)
                                .build()),
                id -> false);
        partition = new Partition(directory.log(ID.topicId(), 0), 0);
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    /** Completes with the base offset. Fails if it receives a second result. */
    private record Reply(CompletableFuture<Long> answer) implements AppendCallback, AtomicGroupCallback {
        Reply() {
            this(new CompletableFuture<>());
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            complete(baseOffset);
        }

        @Override
        public void onAppended(long[] baseOffsets) {
            complete(baseOffsets[0]);
        }

        private void complete(long baseOffset) {
            if (!answer.complete(baseOffset)) {
                answer.obtrudeException(new AssertionError("A second result: " + baseOffset));
            }
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            if (!answer.completeExceptionally(new IOException(error + ": " + message))) {
                answer.obtrudeException(new AssertionError("A second result: " + error));
            }
        }

        long offset() throws Exception {
            return answer.get(30, TimeUnit.SECONDS);
        }
    }

    private boolean tryAppend(Ring ring, int valueBytes, Reply reply) {
        return ring.tryAppend(partition, Batches.of(1, valueBytes, 1_000), AppendRule.ACKS_ALL, reply);
    }

    @Test
    void requestsAreAcceptedInTheOrderOfTheirSubmission() throws Exception {
        try (Ring ring = DisruptorRing.start(directory, LIMITS, InstantSource.system())) {
            List<Reply> replies = new ArrayList<>();
            try (FullRing full = new FullRing(ring)) {
                for (int i = 0; i < 200; i++) {
                    // Each fifth append does not fit together with others.
                    int valueBytes = i % 5 == 0 ? MAX_BYTES : 10;
                    Reply reply = new Reply();
                    replies.add(reply);
                    ring.submit(() -> tryAppend(ring, valueBytes, reply));
                }
                assertThat(ring.usage().rejections()).isEqualTo(200);
            }
            for (int i = 0; i < replies.size(); i++) {
                assertThat(replies.get(i).offset()).isEqualTo(i);
            }
        }
    }

    @Test
    void aLargeAppendWaitsUntilItFitsAndSmallerOnesDoNotOvertakeIt() throws Exception {
        try (InlineRing ring = InlineRing.manual(directory, LIMITS, InstantSource.system())) {
            Reply first = new Reply();
            Reply large = new Reply();
            Reply small = new Reply();
            ring.submit(() -> tryAppend(ring, MAX_BYTES / 4, first));
            ring.submit(() -> tryAppend(ring, MAX_BYTES * 7 / 8, large));
            ring.submit(() -> tryAppend(ring, 10, small));
            assertThat(ring.trySubmit(() -> tryAppend(ring, 10, new Reply())))
                    .as("accepted before the requests that wait")
                    .isFalse();
            ring.stepAppend();
            ring.stepFlush();
            assertThat(first.offset()).isZero();
            ring.close();
            assertThat(large.offset()).isEqualTo(1);
            assertThat(small.offset()).isEqualTo(2);
        }
    }

    @Test
    void aFailedRequestDoesNotAffectOthers() throws Exception {
        try (Ring ring = DisruptorRing.start(directory, LIMITS, InstantSource.system())) {
            Reply first = new Reply();
            Reply next = new Reply();
            CompletableFuture<Void> blocked;
            try (FullRing full = new FullRing(ring)) {
                ring.submit(() -> tryAppend(ring, 10, first));
                ring.submit(() -> {
                    throw new IllegalStateException("planted");
                });
                blocked = CompletableFuture.runAsync(() -> ring.submitAndWait(() -> {
                    throw new IllegalStateException("planted");
                }));
                await().until(() -> ring.usage().rejections() == 3);
                ring.submit(() -> tryAppend(ring, 10, next));
            }
            assertThat(next.offset()).isEqualTo(1);
            assertThatThrownBy(() -> blocked.get(30, TimeUnit.SECONDS)).hasMessageContaining("planted");
        }
    }

    @Test
    void requestsThatWaitWhileTheRingClosesAreCompleted() throws Exception {
        Ring ring = DisruptorRing.start(directory, LIMITS, InstantSource.system());
        List<Reply> replies = new ArrayList<>();
        CompletableFuture<Void> closed;
        try (FullRing full = new FullRing(ring)) {
            for (int i = 0; i < 100; i++) {
                Reply reply = new Reply();
                replies.add(reply);
                ring.submit(() -> tryAppend(ring, 10, reply));
            }
            closed = CompletableFuture.runAsync(ring::close);
        }
        closed.get(30, TimeUnit.SECONDS);
        assertThat(replies).allMatch(reply -> reply.answer().isDone());
    }

    /** Repeat with {@code -Dtest=WaitingRequestsTest -Dring.seed=N}. */
    @Test
    void concurrentProducersReceiveEachResultOnceAfterTheAppendThreadWasBlocked() throws Exception {
        long seed = Long.getLong("ring.seed", 1);
        try (Ring ring = DisruptorRing.start(directory, LIMITS, InstantSource.system())) {
            for (int round = 0; round < ROUNDS; round++) {
                List<CompletableFuture<List<Reply>>> producers = new ArrayList<>();
                long waitedBefore = ring.usage().rejections();
                try (FullRing full = new FullRing(ring)) {
                    for (int producer = 0; producer < PRODUCERS; producer++) {
                        Random random = new Random(seed + (long) round * PRODUCERS + producer);
                        producers.add(CompletableFuture.supplyAsync(() -> produce(ring, random), this::startThread));
                    }
                    await().until(() -> ring.usage().rejections() >= waitedBefore + PRODUCERS);
                }
                for (CompletableFuture<List<Reply>> producer : producers) {
                    List<Long> offsets = new ArrayList<>();
                    for (Reply reply : producer.get(30, TimeUnit.SECONDS)) {
                        offsets.add(reply.offset());
                    }
                    assertThat(offsets)
                            .as("results of one producer; repeat with -Dring.seed=" + seed)
                            .isSorted();
                }
            }
            await().until(() -> ring.usage().bytes() == 0);
        }
    }

    private void startThread(Runnable task) {
        new Thread(task, "producer").start();
    }

    /** Sends requests of all kinds, some of which block until the ring has accepted them. */
    private List<Reply> produce(Ring ring, Random random) {
        List<Reply> replies = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < 200; i++) {
            Reply reply = new Reply();
            ByteBuffer batches = Batches.of(1, random.nextInt(random.nextInt(10) == 0 ? MAX_BYTES : 50), 1_000);
            switch (random.nextInt(4)) {
                case 0 -> ring.submitAndWait(() -> ring.tryAppend(partition, batches, AppendRule.ACKS_ALL, reply));
                case 1 -> ring.submit(() -> ring.tryAppend(partition, batches, AppendRule.ACKS_ALL, reply));
                case 2 -> {
                    AtomicGroup group = new AtomicGroup(List.of(new PartitionBatches(partition, batches)));
                    ring.submit(() -> ring.tryAppendGroup(group, reply));
                }
                default -> ring.run(nowMs -> reply.complete(partition.endOffset()));
            }
            replies.add(reply);
        }
        return replies;
    }
}
