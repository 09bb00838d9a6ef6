package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.local.LocalTransactionalProducer;
import io.splashdam.broker.local.TopicBatches;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchDamage;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.RecordCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SplashdamIT {
    @TempDir
    Path directory;

    static ByteBuffer batch(String... values) {
        BatchBuilder builder = new BatchBuilder(1 << 20);
        builder.begin(ByteBuffer.allocate(1 << 16));
        for (String value : values) {
            builder.append(1_000, null, value.getBytes(StandardCharsets.UTF_8));
        }
        return builder.build();
    }

    static List<String> readAll(LocalClient client, String topic, int partition) {
        List<String> values = new ArrayList<>();
        RecordCursor cursor = new RecordCursor();
        BatchView batch = new BatchView();
        try (LocalReader reader = client.reader(topic, partition, client.beginningOffset(topic, partition))) {
            while (!reader.isAtEnd()) {
                ByteBuffer batches = reader.poll(1 << 16, 0);
                for (int at = 0; at < batches.limit(); at += batch.sizeBytes()) {
                    cursor.open(batch.wrap(batches, at));
                    while (cursor.next()) {
                        values.add(new String(cursor.record().valueCopy(), StandardCharsets.UTF_8));
                    }
                }
            }
        }
        return values;
    }

    @Test
    void onlyTheWantedGroupsAreCollected() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("orders", 1, Map.of());
            for (String group : List.of("billing", "run-1")) {
                client.groupOffsets()
                        .commit(group, Map.of(new TopicPartition("orders", 0), 0L))
                        .join();
            }

            assertThat(client.groupOffsets().groups("billing"::equals).join()).containsExactly("billing");
        }
    }

    @Test
    void acknowledgedRecordsSurviveARestart() {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 2, Map.of());
            assertThat(client.append("t", 1, batch("a", "b"))).isZero();
            assertThat(client.append("t", 1, batch("c"))).isEqualTo(2);
        }
        try (Splashdam splashdam = Splashdam.open(directory)) {
            assertThat(readAll(Broker.of(splashdam).client(), "t", 1)).containsExactly("a", "b", "c");
            assertThat(Broker.of(splashdam).client().append("t", 1, batch("d"))).isEqualTo(3);
            assertThat(Broker.of(splashdam).client().cluster().startCount()).isEqualTo(2);
        }
    }

    @Test
    void aLogInMemoryCanBeWrittenAndRead() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopic("t", 1, Map.of());
            Broker.of(splashdam).client().append("t", 0, batch("x"));
            assertThat(readAll(Broker.of(splashdam).client(), "t", 0)).containsExactly("x");
        }
    }

    @Test
    void appendAllReturnsTheOffsetOfEachBatch() {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 2, Map.of());
            client.append("t", 0, batch("first"));
            long[] offsets = client.appendAll(
                            List.of(new TopicBatches("t", 0, batch("a")), new TopicBatches("t", 1, batch("b", "c"))))
                    .join();
            assertThat(offsets).containsExactly(1, 0);
            assertThat(readAll(client, "t", 1)).containsExactly("b", "c");
        }
    }

    @Test
    void offsetsOfAGroupSurviveARestart() {
        TopicPartition partition = new TopicPartition("t", 0);
        try (Splashdam splashdam = Splashdam.open(directory)) {
            splashdam.client().createTopic("t", 1, Map.of());
            Broker.of(splashdam)
                    .client()
                    .groupOffsets()
                    .commit("g", Map.of(partition, 7L))
                    .join();
            assertThat(Broker.of(splashdam)
                            .client()
                            .groupOffsets()
                            .committed("g")
                            .join())
                    .containsEntry(partition, 7L);
        }
        try (Splashdam splashdam = Splashdam.open(directory)) {
            assertThat(Broker.of(splashdam)
                            .client()
                            .groupOffsets()
                            .committed("g")
                            .join())
                    .containsEntry(partition, 7L);
        }
    }

    @Test
    void anAppendWakesUpAWaitingReader() throws Exception {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 1, Map.of());
            CompletableFuture<Integer> read = CompletableFuture.supplyAsync(
                    () -> client.reader("t", 0, 0).poll(1 << 16, 20_000).remaining());
            client.append("t", 0, batch("late"));
            assertThat(read.get()).isPositive();
        }
    }

    @Test
    void concurrentAppendsAreNeitherLostNorDuplicated() {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 1, Map.of());
            List<CompletableFuture<Void>> threads = new ArrayList<>();
            for (int thread = 0; thread < 4; thread++) {
                int number = thread;
                threads.add(CompletableFuture.runAsync(() -> {
                    for (int i = 0; i < 500; i++) {
                        client.append("t", 0, batch(number + ":" + i));
                    }
                }));
            }
            threads.forEach(CompletableFuture::join);
            assertThat(readAll(client, "t", 0)).hasSize(2000).doesNotHaveDuplicates();
        }
    }

    @Test
    void minInsyncReplicasIsCappedAtTheNumberOfReplicas() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopic("t", 1, Map.of("min.insync.replicas", "2"));
            assertThat(Broker.of(splashdam).client().append("t", 0, batch("x"))).isZero();
        }
    }

    @Test
    void namesThatCollideInMetricsAreRejected() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopic("a.b", 1, Map.of());
            assertThatThrownBy(() -> splashdam.client().createTopic("a_b", 1, Map.of()))
                    .hasMessageContaining("a.b");
            assertThatThrownBy(() -> splashdam.client().createTopic("x".repeat(250), 1, Map.of()))
                    .hasMessageContaining("249");
        }
    }

    @Test
    void aTopicCanBeCreatedAgainAfterItsDeletion() {
        try (Splashdam splashdam = Splashdam.open(directory)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 1, Map.of());
            client.append("t", 0, batch("old"));
            client.deleteTopic("t");
            assertThat(client.partitionCount("t")).isEqualTo(-1);
            client.createTopic("t", 1, Map.of());
            client.append("t", 0, batch("new"));
            assertThat(readAll(client, "t", 0)).containsExactly("new");
        }
    }

    @Test
    void inProcessAppendsAreValidated() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("t", 1, Map.of());
            client.createTopic("compacted", 1, Map.of("cleanup.policy", "compact"));
            LocalTransactionalProducer transactions = client.transactional("id");
            transactions.begin();
            ByteBuffer unreadable = BatchDamage.STREAM_CUT.batch(Compression.ZSTD, 1_000);
            isInvalid(() -> client.append("t", 0, unreadable.duplicate()));
            isInvalid(() -> client.appendAll(List.of(new TopicBatches("t", 0, unreadable.duplicate()))));
            isInvalid(() -> transactions.append("t", 0, unreadable.duplicate()));
            isInvalid(() -> client.append("compacted", 0, batch("without a key")));
            assertThat(client.endOffset("t", 0)).isZero();
            assertThat(client.endOffset("compacted", 0)).isZero();
        }
    }

    /** The log writes offsets into the buffer. After a failed write, callers append the same buffer again. */
    @Test
    void aBufferCanBeAppendedAgain() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopic("t", 1, Map.of());
            ByteBuffer batch = batch("a", "b");
            assertThat(Broker.of(splashdam).client().append("t", 0, batch)).isZero();
            assertThat(Broker.of(splashdam).client().append("t", 0, batch)).isEqualTo(2);
            assertThat(Broker.of(splashdam).client().append("t", 0, batch)).isEqualTo(4);
        }
    }

    private static void isInvalid(ThrowingCallable append) {
        assertThatThrownBy(append)
                .isInstanceOfSatisfying(
                        LocalException.class, e -> assertThat(e.error()).isEqualTo(ErrorCode.INVALID_RECORD));
    }
}
