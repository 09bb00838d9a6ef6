package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.GroupOffsets.Committed;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.TimestampExtractor;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The reader of an ordered topic neither loses records nor stalls when offsets, topics and settings change. */
class OrderFaultsIT {
    private static final TopicPartition MID = new TopicPartition("mid", 0);
    private static final TimestampExtractor SAME_TIME = (record, previous) -> record.timestamp();

    private final Rig rig;
    private final List<String> seen = new CopyOnWriteArrayList<>();

    OrderFaultsIT(@TempDir Path temp) {
        rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0")).withoutWait();
        rig.create("mid");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** MirrorMaker translates an offset, and copies its metadata. */
    @Test
    void progressOfWritersDoesNotApplyToAnotherOffset() throws Exception {
        rig.lines.writeByKey("in", "k", "a", 10);
        runBounded(throughMid(SAME_TIME));
        commit(MID, new Committed(0, committed(MID).metadata()));

        runBounded(throughMid(SAME_TIME));

        assertThat(seen).containsExactly("a", "a");
    }

    @Test
    void recordFromBeforeATopicWasOrderedIsNotOvertaken() throws Exception {
        rig.lines.writeByKey("mid", "other", "far ahead", 9_000);
        rig.lines.writeByKey("mid", "k", "old", 1_000);
        rig.lines.writeByKey("in", "k", "new", 2_000);

        runBounded(throughMid(null));

        assertThat(seen).containsExactly("far ahead", "old", "new");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "STANDALONE"})
    void readingContinuesAfterAnOffsetBeyondTheEnd(Mode mode) throws Exception {
        rig.lines.writeByKey("mid", "k", "a", 10);
        commit(MID, new Committed(100, ""));

        KafkaStreams app = rig.start(mode, throughMid(null));

        Rig.eventually(() -> assertThat(seen).containsExactly("a"));
        Rig.catchUp(app);
    }

    @Test
    void extractorGetsTheTimeOfItsWriterAfterARestart() throws Exception {
        rig.client.growTopic("in", 2);
        Consumer<StreamsBuilder> topology =
                throughMid((record, previous) -> record.value().equals("first") ? 1_000 : previous);
        rig.lines.write("in", 1, "first");
        runBounded(topology);
        rig.lines.write("in", 1, "second");

        runBounded(topology);

        assertThat(seen).containsExactly("first", "second");
    }

    @Test
    void readerDoesNotWaitForTheRepartitionTopicOfAnEarlierRun() throws Exception {
        Consumer<StreamsBuilder> topology = builder -> {
            builder.stream("in").repartition(Repartitioned.as("keys")).to("mid");
            observe(builder.stream("mid"));
        };
        rig.lines.writeByKey("in", "k", "a", 10);
        runBounded(topology, "exchange", "packed");
        runBounded(topology, "exchange", "local");
        // The same happens when the offset expires, because no task commits it any longer.
        commit(new TopicPartition("app-keys-repartition", 0), new Committed(0, ""));
        rig.lines.writeByKey("mid", "k", "b", 20);

        runBounded(topology, "exchange", "local");

        assertThat(seen).containsExactly("a", "b");
    }

    @Test
    void pausedApplicationWithWatermarksIsCaughtUp() throws Exception {
        rig.lines.writeByKey("in", "k", "a", 10);
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> observe(
                        builder.stream("in", Consumed.<String, String>as("in").withWatermarks(Watermarks.ascending()))
                                .repartition()),
                "exchange",
                "packed");
        Rig.catchUp(app);

        app.pause();

        Rig.catchUp(app);
    }

    @Test
    void taskWithoutRecordsCommitsTheEndOfAHold() throws Exception {
        rig.create("last");
        long nowMs = System.currentTimeMillis();
        rig.lines.writeByKey("in", "k", "a", nowMs);

        rig.start(Mode.EMBEDDED, builder -> {
            builder.stream("in")
                    .delay(Duration.ofSeconds(2))
                    .filter((key, value) -> false)
                    .to("mid");
            builder.stream("mid").to("last");
            observe(builder.stream("last"));
        });

        Rig.eventually(() -> assertThat(heldMs(MID)).containsExactly(nowMs));
        Rig.eventually(() -> assertThat(heldMs(MID)).containsExactly(HeldTimes.NOTHING));
    }

    private List<Long> heldMs(TopicPartition partition) {
        return MergeState.decode(
                        CommitMetadata.decode(committed(partition).metadata()).order())
                .times()
                .values()
                .stream()
                .map(time -> time.heldMs())
                .toList();
    }

    @Test
    void recordWithTheGreatestTimestampDoesNotWait() throws Exception {
        rig.client.growTopic("in", 2);
        rig.lines.writeByKey("in", "k", "a", Long.MAX_VALUE);

        runBounded(
                builder -> builder.<String, String>stream("in")
                        .merge(builder.stream("mid"))
                        .peek((key, value) -> seen.add(value))
                        .toTable(),
                "timestamp.ahead.max.ms",
                Long.MAX_VALUE);

        assertThat(seen).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"time", "arrival"})
    void offsetOfAQuietPartitionIsCommittedAgainBeforeItExpires(String order) throws Exception {
        AtomicLong aheadMs = new AtomicLong();
        Time time = (Time) Proxy.newProxyInstance(
                Time.class.getClassLoader(),
                new Class<?>[] {Time.class},
                (proxy, method, arguments) -> System.currentTimeMillis() + aheadMs.get());
        StreamsBuilder builder = new StreamsBuilder();
        throughMid(null).accept(builder);
        rig.lines.writeByKey("in", "k", "a", 10);
        Properties settings =
                rig.settings("bootstrap.servers", rig.bootstrap(), "exchange", "local", "processing.order", order);
        try (KafkaStreams app = new KafkaStreams(builder.build(), settings, time)) {
            app.start();
            Rig.catchUp(app);
            TopicPartition quiet = new TopicPartition("in", 0);
            commit(quiet, new Committed(0, ""));

            aheadMs.set(Duration.ofHours(2).toMillis());

            Rig.eventually(() -> assertThat(committed(quiet).offset()).isEqualTo(1));
        }
    }

    private Consumer<StreamsBuilder> throughMid(TimestampExtractor extractor) {
        return builder -> {
            builder.stream("in").to("mid");
            observe(builder.stream("mid", Consumed.<String, String>as("reader").withTimestampExtractor(extractor)));
        };
    }

    /** The window makes the records keep their order. */
    private void observe(KStream<String, String> records) {
        records.peek((key, value) -> seen.add(value))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
    }

    private void runBounded(Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private Committed committed(TopicPartition partition) {
        return rig.client
                .groupOffsets()
                .committedWithMetadata("app")
                .join()
                .getOrDefault(partition, new Committed(0, ""));
    }

    private void commit(TopicPartition partition, Committed offset) {
        rig.client
                .groupOffsets()
                .commitWithMetadata("app", Map.of(partition, offset))
                .join();
    }
}
