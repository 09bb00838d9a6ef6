package io.splashdam.pipeline.internal.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.MoveOptions;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Moves pipelines from an embedded broker to one that is reached over TCP. {@code MovedShopIT} has the connectors. */
class MoveIT extends SavedStateFixture {
    private static final TopicPartition IN = new TopicPartition("in", 0);

    private Splashdam former;
    private Splashdam next;
    private LogConnection cluster;

    @BeforeEach
    void openCluster() {
        former = broker;
        next = Splashdam.inMemory(Map.of(
                "group.initial.rebalance.delay.ms", "0",
                "log.retention.ms", "3600000",
                "message.max.bytes", "100000",
                "log.message.timestamp.type", "LogAppendTime"));
        cluster = LogConnection.to(next.listen(0), Map.of());
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
        former.close();
        next.close();
    }

    private PipelineBuilder concatenation() {
        return pipeline(builder -> concat(in(builder))).topic("out", 1, Map.of("cleanup.policy", "compact"));
    }

    private String move(PipelineBuilder definition, MoveOptions options) {
        try (Pipeline pipeline = definition.build(Embedded.on(former))) {
            return pipeline.moveTo(cluster, options).toString();
        }
    }

    /** Moves a pipeline, and lets the methods of the fixture use the new broker. */
    private String move(PipelineBuilder definition) {
        String report = move(definition, new MoveOptions());
        broker = next;
        return report;
    }

    private static LogClient log(Splashdam splashdam) {
        return Embedded.on(splashdam).unwrap(LogClient.class);
    }

    /** Writes each value in a transaction of its own, whose marker follows it. */
    private void commitEach(String... values) {
        try (OutputTransaction transaction = log(broker).transaction("producer", "0")) {
            transaction.open();
            for (String value : values) {
                transaction.topic("in").append(0, record(value));
                transaction.commit();
            }
        }
    }

    private static Row record(String value) {
        return Row.reusable().wrap(new byte[] {'k'}, value.getBytes(StandardCharsets.UTF_8), 1, List.of());
    }

    private void process(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
    }

    private static Map<Long, String> recordsOf(Splashdam splashdam, String topic) {
        Map<Long, String> values = new TreeMap<>();
        LogClient log = log(splashdam);
        new TopicScan(log, topic)
                .read(
                        any -> 0,
                        new Cluster(log).ends(topic),
                        (partition, offset, row) ->
                                values.put(offset, new String(row.valueBytes(), StandardCharsets.UTF_8)));
        return values;
    }

    private String lastValue(String topic) {
        List<String> values = values(topic);
        return values.getLast();
    }

    @Test
    void unreadRecordsKeepTheirOffsetsAndOtherGroupsTheirPlaces() throws Exception {
        commitEach("a", "b", "c");
        process(concatenation());
        commitEach("d");
        try (LogConnection remote = LogConnection.to(former.listen(0), Map.of());
                OutputTransaction transaction = remote.unwrap(LogClient.class).transaction("producer", "1")) {
            transaction.open();
            transaction.topic("in").append(0, record("aborted"));
            await().until(() -> new Cluster(log(former)).ends("in").equals(List.of(9L)));
            transaction.abort();
            transaction.topic("in").append(0, record("e"));
            transaction.commit();
            await().until(() -> log(former).endOffset(IN) == 12);
        }
        log(former).admin().setOffsets("billing", Map.of(IN, new Commit(2, "own")));
        log(former).admin().setShareGroupOffsets("workers", Map.of(IN, 2L));

        assertThat(move(concatenation())).contains("copy topic in: 5 records, after 2 blank", "group billing belongs");

        assertThat(recordsOf(next, "in")).isEqualTo(Map.of(2L, "a", 3L, "b", 4L, "c", 6L, "d", 10L, "e"));
        assertThat(log(next).latestCommits("billing")).isEqualTo(Map.of(IN, new Commit(3, "own")));
        assertThat(log(next).admin().shareGroupOffsets("workers")).isEqualTo(Map.of(IN, 3L));
        process(concatenation());
        assertThat(lastValue("out")).isEqualTo("abcde");
        recalculate(concatenation());
        process(concatenation());
        assertThat(lastValue("out")).isEqualTo("abcde");
    }

    @Test
    void lostInputIsStillAnObstacle() throws Exception {
        commitEach("a", "b", "c");
        process(concatenation());
        log(former).admin().deleteRecords(Map.of(IN, 2L));

        move(concatenation());

        assertThatThrownBy(() -> recalculate(concatenation())).hasMessageContaining("history is complete only from");
    }

    @Test
    void anApplicationThatHasNeverCommittedMissesNothing() throws Exception {
        commitEach("bad", "a", "b");
        assertThatThrownBy(() -> process(failing())).hasMessageContaining("a bad value");

        move(failing());
        process(failing().set("skip", "bad"));

        assertThat(lastValue("out")).isEqualTo("ab");
    }

    @Test
    void namesOfOthersAreRefusedBeforeAnythingIsWritten() throws Exception {
        run(concatenation(), "a", 1);
        log(former).admin().setOffsets("billing", Map.of(IN, new Commit(2, "")));
        next.client().createTopic("out", 1, Map.of());
        next.client().createTopic("theirs", 1, Map.of());
        var theirs = Map.of(new TopicPartition("theirs", 0), new Commit(0, ""));
        log(next).admin().setOffsets("billing", theirs);

        assertThatThrownBy(() -> move(concatenation()))
                .hasMessageContainingAll("already has topic out, group billing", "MoveOptions.skipGroup(\"billing\")");
        assertThat(log(next).topics()).containsOnly("out", "theirs");

        next.client().deleteTopic("out");
        assertThat(move(concatenation(), new MoveOptions().skipGroup("billing").dryRun()))
                .contains("group billing is not moved, and would continue at {in-0=2}");
        assertThat(log(next).topics()).containsOnly("theirs");
        move(concatenation(), new MoveOptions().skipGroup("billing"));
        assertThat(log(next).latestCommits("billing")).isEqualTo(theirs);
    }

    @Test
    void theDefaultsOfTheClusterRefuseChangeAndDeleteNoRecord() throws Exception {
        former.client().createTopic("large", 1, Map.of("max.message.bytes", "3000000", "retention.ms", "86400000"));
        try (var writer = TopicWriter.of(former, "large", TEXT, TEXT)) {
            writer.write("k", "x".repeat(2_000_000), 1_000);
        }
        run(concatenation(), "a", 1);

        assertThat(move(concatenation(), new MoveOptions().topic("large")))
                .contains("topic large has records from 1970-01-01T00:00:01Z");

        assertThat(recordsOf(next, "large")).isEqualTo(recordsOf(former, "large"));
        assertThat(log(next).offsetForTime(new TopicPartition("large", 0), 1_001))
                .isOne();
        assertThat(log(next).topicSettings("large")).containsEntry("retention.ms", "86400000");
        assertThat(log(next).topicSettings("in")).containsEntry("retention.ms", "-1");
        assertThat(log(next).topicSettings("out")).containsEntry("cleanup.policy", "compact");
    }

    @Test
    void unreadRecordsThatADeclaredRetentionWouldDeleteAreRefused() throws Exception {
        run(concatenation(), "a", 1);
        write("b", 2);

        assertThatThrownBy(() -> move(concatenation().set("topic.in.retention.ms", 1_000)))
                .hasMessageContaining("some are unread", ".set(\"topic.in.retention.ms\", \"-1\")");
        move(concatenation().set("topic.in.retention.ms", -1));
        run(concatenation().set("topic.in.retention.ms", -1), "c", 3);
        expect("out", "abc");
    }

    @Test
    void aProducerThatStillWritesStopsTheMove() throws Exception {
        run(concatenation(), "a", 1);
        AtomicBoolean hasWritten = new AtomicBoolean();
        MoveOptions withProducer = new MoveOptions().onProgress(step -> {
            if (step.equals("writing out") && !hasWritten.getAndSet(true)) {
                write("b", 2);
            }
        });

        assertThatThrownBy(() -> move(concatenation(), withProducer)).hasMessageContaining("during the move: topic in");

        try (Pipeline early = concatenation().build(cluster)) {
            assertThatThrownBy(early::run).hasMessageContaining("has not finished; repeat `pipeline.moveTo(");
        }
        run(concatenation(), "c", 3);
        move(concatenation());
        run(concatenation(), "d", 4);
        expect("out", "abcd");
        assertThat(move(concatenation())).contains("has already moved");
        expect("out", "abcd");
        try (Pipeline late = concatenation().build(Embedded.on(former))) {
            assertThatThrownBy(late::run).hasMessageContaining("has moved from this log");
        }
    }

    @Test
    void aSkipAppliesToTheSameRecord() throws Exception {
        commitEach("a", "bad", "b", "c");
        process(failing().set("skip", "bad"));

        move(failing());
        recalculate(failing());
        process(failing());

        assertThat(lastValue("out")).isEqualTo("abc");
    }

    private PipelineBuilder failing() {
        return pipeline(builder -> concat(in(builder).peek((key, value) -> {
            if (value.equals("bad")) {
                throw new IllegalArgumentException("a bad value");
            }
        })));
    }

    /** All records have the same timestamp, so only the offsets in their positions order the two inputs of the second application. */
    @Test
    void aRecalculationOfALaterApplicationKeepsTheOrderOfItsInputs() throws Exception {
        commitEach("a", "b", "c", "d");
        process(diamond("1"));
        assertThat(lastValue("out")).isEqualTo("aAbBcCdD");

        move(diamond("1"));
        try (Pipeline pipeline = diamond("2").build(Embedded.on(broker))) {
            assertThat(pipeline.recalculate().toString()).doesNotContain("app.a");
        }
        process(diamond("2"));

        assertThat(lastValue("out")).isEqualTo("aAbBcCdD");
    }

    private PipelineBuilder diamond(String version) {
        return pipeline(builder -> in(builder)
                        .mapValues(value -> value.toUpperCase(Locale.ROOT))
                        .to("upper"))
                .application("b", builder -> concat(in(builder).merge(builder.stream("upper"))))
                .set("app.b.code.version", version);
    }

    @Test
    @Tag("soak")
    @Timeout(1800)
    void aMoveIsKilledAtEachStep() throws Exception {
        commitEach("a", "b");
        process(concatenation());
        commitEach("c", "d");

        for (int steps = 0; Kill.ofMoveAfter(steps, concatenation(), Embedded.on(former), cluster); steps++) {
            boolean isRefusedHere = isRefused(Embedded.on(former));
            assertThat(isRefusedHere || !log(next).hasRecords("in") || isRefused(cluster))
                    .as("after %d steps, at most one log runs the pipeline", steps)
                    .isTrue();
        }

        broker = next;
        process(concatenation());
        assertThat(lastValue("out")).isEqualTo("abcd");
    }

    private boolean isRefused(LogConnection log) {
        try (Pipeline pipeline = concatenation().build(log)) {
            return pipeline.plan().refusal() != null;
        }
    }
}
