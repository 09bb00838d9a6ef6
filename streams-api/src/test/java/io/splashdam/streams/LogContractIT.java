package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The embedded log and Kafka's protocol give an application the same answers. */
class LogContractIT {
    private static final TopicPartition IN = new TopicPartition("in", 0);
    private static final TopicPartition OUT = new TopicPartition("out", 0);

    @Nested
    class InProcess extends Contract {
        InProcess(@TempDir Path temp) {
            super(temp, Mode.EMBEDDED);
        }
    }

    @Nested
    class OverTcp extends Contract {
        OverTcp(@TempDir Path temp) {
            super(temp, Mode.STANDALONE);
        }
    }

    abstract static class Contract {
        private final Mode mode;
        private final Rig rig;
        private final LogClient log;
        private final Deque<AutoCloseable> opened = new ArrayDeque<>();

        Contract(Path temp, Mode mode) {
            this.mode = mode;
            var settings = Map.of("log.cleaner.delete.retention.ms", "5000", "log.cleaner.backoff.ms", "10");
            rig = closeLater(new Rig(temp, Splashdam.open(temp.resolve("data"), settings)));
            log = closeLater(
                    mode == Mode.EMBEDDED
                            ? Embedded.on(rig.splashdam).unwrap(LogClient.class)
                            : KafkaCluster.at(
                                    rig.bootstrap(), Map.of("fetch.max.wait.ms", 10, "retry.backoff.ms", 10)));
        }

        @AfterEach
        void close() throws Exception {
            for (AutoCloseable each : opened) {
                each.close();
            }
        }

        @Test
        void windowKeepsTheRecordsOfAnOpenTransaction() throws Exception {
            log.growTopic("in", 2);
            KafkaProducer<String, String> producer = begin();
            for (long i = 0; i < 600; i++) {
                producer.send(new ProducerRecord<>("in", 1, i * 1_000, "one", "v"));
            }
            for (long i = 0; i < 600; i++) {
                if (i == 22) {
                    producer.commitTransaction();
                    producer.beginTransaction();
                }
                producer.send(new ProducerRecord<>("in", 0, i * 1_000, "other", "v"));
            }
            producer.flush();
            Map<Long, Long> counts = new ConcurrentHashMap<>();
            KafkaStreams app = rig.start(
                    mode,
                    builder -> builder.<String, String>stream("in")
                            .groupBy((key, value) -> value)
                            .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                            .count()
                            .toStream()
                            .foreach((key, count) -> counts.put(key.window().start(), count)));
            Rig.eventually(() -> assertThat(counts).isNotEmpty());
            assertThat(app.awaitCaughtUp(Duration.ofMillis(200))).isFalse();

            producer.commitTransaction();
            Rig.catchUp(app);

            assertThat(counts.values().stream().mapToLong(count -> count).sum()).isEqualTo(1_200);
        }

        @Test
        void orderOfArrivalDoesNotWaitForAnOpenTransaction() throws Exception {
            rig.create("other");
            begin().send(new ProducerRecord<>("in", 0, 1L, "k", "open")).get();
            rig.lines.writeByKey("other", "k", "later", 2);

            rig.start(mode, builder -> builder.stream(List.of("in", "other")).to("out"), "processing.order", "arrival");

            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("later"));
        }

        @Test
        void partitionDoesNotEndAtAnOpenTransaction() throws Exception {
            rig.lines.write(IN, "k", "before", 10);
            KafkaProducer<String, String> producer = begin();
            producer.send(new ProducerRecord<>("in", 0, 20L, "k", "open")).get();
            rig.lines.write(IN, "k", "behind", 30);
            RecordSource source = source(IN);

            assertThat(readTo(source, 1)).containsExactly("0 before@10");
            assertThat(log.endOffset(IN)).isEqualTo(1);
            assertThat(log.offsetForTime(IN, 30)).isEqualTo(1);
            assertThat(closeLater(log.changelog("in", 0)).endOffset()).isEqualTo(1);
            assertThat(log.logEndOffsets(Set.of(IN))).containsEntry(IN, 3L);
            assertThat(source.isReadToEnd(IN)).isTrue();
            assertThat(source.isAtEnd(IN)).isFalse();

            producer.commitTransaction();

            assertThat(readTo(source, 4)).containsExactly("1 open@20", "2 behind@30");
            assertThat(source.isAtEnd(IN)).isTrue();
        }

        @ParameterizedTest
        @EnumSource
        void abortedRecordsAndMarkersAreSkipped(ProcessingGuarantee guarantee) throws Exception {
            KafkaProducer<String, String> producer = begin();
            producer.send(new ProducerRecord<>("in", "k", "aborted")).get();
            rig.lines.write(IN, "k", "plain", 10);
            producer.abortTransaction();

            for (RecordSource source : List.of(log.source(guarantee), log.globalSource(guarantee))) {
                closeLater(source).assign(IN, 0);
                assertThat(readTo(source, 3)).containsExactly("1 plain@10");
                assertThat(source.isAtEnd(IN)).isTrue();
            }
        }

        @Test
        void gapsOfCompactionAreSkipped() {
            var table = new TopicPartition("table", 0);
            log.createTopicIfAbsent(
                    "table",
                    1,
                    Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
            rig.lines.write(table, "k", "old", 10);
            rig.lines.write(table, "k", "new", 20);
            rig.lines.write(table, "other", "last", 30);
            Rig.eventually(() -> assertThat(rig.lines.values("table")).hasSize(2));

            assertThat(readTo(source(table), 3)).containsExactly("1 new@20", "2 last@30");
            assertThat(log.offsetForTime(table, 10)).isEqualTo(1);
        }

        @Test
        void pausedPartitionContinuesInsideABatch() {
            rig.lines.write("in", 0, "a", "b", "c");
            RecordSource source = source(IN);
            readTo(source, 3);

            source.pause(Set.of(IN));
            source.seek(IN, 2);

            assertThat(source.poll(0)).isNull();
            assertThat(source.isAtEnd(IN)).isFalse();
            source.pause(Set.of());
            assertThat(readTo(source, 3)).containsExactly("2 c@1");
        }

        @Test
        void olderRecordsAreDeletedUnlessAllAreOlder() {
            rig.lines.write(OUT, "k", "a", 10);
            rig.lines.write(IN, "k", "a", 10);
            rig.lines.write(IN, "k", "b", 20);

            log.deleteOlder(Map.of(IN, 20L, OUT, 20L));

            Rig.eventually(() -> assertThat(log.beginningOffset(IN)).isEqualTo(1));
            assertThat(log.hasRecords("out")).isTrue();
            assertThat(log.offsetForTime(IN, 21)).isEqualTo(2);
        }

        @Test
        void topicThatIsCreatedAgainIsNotContinued() {
            rig.lines.write(IN, "k", "a", 10);
            String id = log.topicId("in");
            RecordSource source = source(IN);
            readTo(source, 1);

            rig.client.deleteTopic("in");
            assertThat(log.topics()).containsExactly("out");
            assertThat(log.partitionCount("in")).isEqualTo(-1);
            assertThat(log.topicId("in")).isEmpty();
            rig.create("in");
            rig.lines.write("in", 0, "b", "c");

            assertThat(log.topicId("in")).isNotIn(id, "");
            assertThat(log.isCreatedAgain("in")).isTrue();
            assertThatThrownBy(() -> readTo(source, 2)).hasMessageContaining("created again");
        }

        /** A global table is read again if it may have missed a tombstone. */
        @Test
        void topicHasTheDefaultsOfTheBroker() {
            ChangelogReader reader = closeLater(log.changelog("in", 0));

            assertThat(log.topicSettings("in")).containsEntry("delete.retention.ms", "5000");
            assertThat(reader.deleteRetentionMs()).isEqualTo(5_000);
            assertThat(reader.deletesOldRecords()).isTrue();
        }

        @ParameterizedTest
        @EnumSource
        void commitWritesRecordsAndOffsets(ProcessingGuarantee guarantee) {
            var added = new TopicPartition("out", 1);
            log.growTopic("out", 2);
            OutputTransaction transaction = transaction(guarantee);
            transaction.topic("out").append(1, row("k", ""));
            transaction.topic("out").append(1, row("k", null));
            transaction.offsets(Map.of(IN, 7L));
            transaction.offsetMetadata(Map.of(IN, "text"));

            assertThat(transaction.commit()).isEqualTo(Map.of(added, 2L));

            assertThat(readTo(source(added), 2)).containsExactly("0 @5", "1 null@5");
            Rig.eventually(
                    () -> assertThat(log.latestCommits("app")).isEqualTo(Map.of(IN, new LogClient.Commit(7, "text"))));
            assertThat(log.committedOffsets("app")).isEqualTo(Map.of(IN, 7L));
            assertThat(log.committedMetadata("app", Set.of(IN, OUT))).isEqualTo(Map.of(IN, "text", OUT, ""));
            assertThat(log.stableOffsets("app", Set.of(OUT))).containsEntry(OUT, OptionalLong.empty());
            assertThat(log.admin().groups()).containsOnlyKeys("app");
        }

        @Test
        void abortedAndFencedTransactionsLeaveNothing() {
            OutputTransaction first = transaction(ProcessingGuarantee.EXACTLY_ONCE);
            first.topic("out").append(0, row("k", "aborted"));
            first.offsets(Map.of(IN, 1L));
            first.abort();
            first.commit();
            first.topic("out").append(0, row("k", "fenced"));
            first.offsets(Map.of(IN, 2L));

            transaction(ProcessingGuarantee.EXACTLY_ONCE);

            assertThatThrownBy(first::commit).isNotInstanceOf(CommitFailure.class);
            assertThat(rig.lines.values("out")).isEmpty();
            assertThat(log.committedOffsets("app")).isEmpty();
        }

        @Test
        void settingsOfAnOutputApply() {
            log.createTopicIfAbsent(
                    "strict",
                    1,
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "max.message.bytes",
                            "200",
                            "message.timestamp.type",
                            "LogAppendTime"));
            OutputTransaction transaction = transaction(ProcessingGuarantee.EXACTLY_ONCE);
            var output = transaction.topic("strict");

            assertThatThrownBy(() -> transaction.topic("missing")).hasMessageContaining("does not exist");
            assertThat(output.refusal(row(null, "v"))).isInstanceOf(InvalidRecordException.class);
            assertThat(output.refusal(row("k", "v".repeat(130)))).isInstanceOf(RecordTooLargeException.class);
            assertThat(output.refusal(row("k", "v".repeat(129)))).isNull();
            output.append(0, row("k", "v".repeat(129)));
            transaction.commit();
            assertThat(readTo(source(new TopicPartition("strict", 0)), 1))
                    .singleElement()
                    .asString()
                    .matches("0 v+@\\d{13}");
        }

        private <T extends AutoCloseable> T closeLater(T resource) {
            opened.push(resource);
            return resource;
        }

        private KafkaProducer<String, String> begin() {
            var producer = closeLater(new KafkaProducer<>(
                    Map.of(
                            "bootstrap.servers",
                            rig.bootstrap(),
                            "transactional.id",
                            "producer",
                            "retry.backoff.ms",
                            10),
                    new StringSerializer(),
                    new StringSerializer()));
            producer.initTransactions();
            producer.beginTransaction();
            return producer;
        }

        private OutputTransaction transaction(ProcessingGuarantee guarantee) {
            OutputTransaction transaction = closeLater(log.transaction("app", "0", guarantee));
            transaction.open();
            return transaction;
        }

        private RecordSource source(TopicPartition partition) {
            RecordSource source = closeLater(log.source(ProcessingGuarantee.EXACTLY_ONCE));
            source.assign(partition, 0);
            return source;
        }
    }

    private static Row row(String key, String value) {
        return new Row(field(key), field(value), null, 5, List.of(), Origin.unknown(), false);
    }

    private static Field field(String text) {
        Field field = Field.reusable();
        field.wrapBytes(text == null ? null : text.getBytes(UTF_8));
        return field;
    }

    /** Returns "offset value@timestamp" of each record until the source has reached an offset. */
    private static List<String> readTo(RecordSource source, long endOffset) {
        List<String> read = new ArrayList<>();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Rig.TIMEOUT)
                .until(() -> {
                    SourceBatch batch = source.poll(10);
                    for (int i = 0; batch != null && i < batch.records().count(); i++) {
                        var values = batch.records().values();
                        String value = values.isNull(i)
                                ? null
                                : new String(values.bytes(), values.at(i), values.length(i), UTF_8);
                        read.add(batch.offset(i) + " " + value + "@"
                                + batch.records().timestampMs(i));
                    }
                    return batch != null && batch.nextOffset() >= endOffset;
                });
        return read;
    }
}
