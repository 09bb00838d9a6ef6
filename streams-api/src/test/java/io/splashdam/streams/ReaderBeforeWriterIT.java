package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyProcessorContext;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts a reader while its writer has only the commits of earlier runs (docs/internals/order.md#the-order). The writer holds the
 * record of time 100. Another producer has written the times 200 and 300, which would close the window of that record.
 */
class ReaderBeforeWriterIT {
    private static final Object[] ORDERED = {"ordered.topics", "released"};
    private static final Object[] LOCAL = {"ordered.topics", "released", "exchange", "local"};
    private static final Object[] PACKED = {"ordered.topics", "released", "exchange", "packed"};

    /** A reader that does not wait catches up within this time. */
    private static final Duration HEAD_START = Duration.ofMillis(400);

    private final List<KafkaStreams> created = new ArrayList<>();
    private volatile CompletableFuture<Boolean> restored = CompletableFuture.completedFuture(true);
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
        rig.create("between", "released");
        List.of(200, 300).forEach(timeMs -> rig.lines.writeByKey("released", "k", "" + timeMs, timeMs));
    }

    @AfterEach
    void close() {
        restored.complete(true);
        created.forEach(KafkaStreams::close);
        rig.close();
    }

    @Test
    void separateWriterOrdersItsTopicForTheFirstTime() throws Exception {
        hold(this::direct);

        assertSeparateReaderWaits(this::direct, ORDERED);
    }

    @Test
    void exchangeOfTheWriterIsNotSet() throws Exception {
        hold(this::repartitioned);

        assertReaderWaits(create(this::repartitioned));
    }

    @Test
    void recordIsHeldBeforeAnotherApplication() throws Exception {
        Consumer<StreamsBuilder> first = builder -> held(builder.stream("in")).to("between");
        hold(first);

        assertReaderWaits(create(first), create(ReaderBeforeWriterIT::copy, "application.id", "copy"));
    }

    @Test
    void applicationInBetweenHasNotSeenTheHold() throws Exception {
        Consumer<StreamsBuilder> first = builder -> held(builder.stream("in")).to("between");
        run(first, "ordered.topics", "between");
        run(
                ReaderBeforeWriterIT::copy,
                "application.id",
                "copy",
                "upstream.applications",
                "app",
                "ordered.topics",
                "released");
        hold(first);

        assertReaderWaits(create(first), create(ReaderBeforeWriterIT::copy, "application.id", "copy"));
    }

    @Test
    void delayGetsARouteToAnExistingTopic() throws Exception {
        hold(
                builder -> {
                    KStream<String, String> orders = builder.stream("in");
                    held(orders).to("between");
                    orders.filter((key, order) -> false).to("released");
                },
                "ordered.topics",
                "between,released");

        assertReaderWaits(create(this::direct));
    }

    @Test
    void writerReturnsToAnEarlierExchange() throws Exception {
        run(this::repartitioned, PACKED);
        hold(this::repartitioned, LOCAL);

        assertReaderWaits(create(this::repartitioned, PACKED));
    }

    @Test
    void writerReturnsToAnEarlierRepartitioning() throws Exception {
        run(this::repartitioned, PACKED);
        hold(this::direct, PACKED);

        assertSeparateReaderWaits(this::repartitioned, "ordered.topics", "released", "num.stream.threads", 2);
    }

    @Test
    void writerHasRunWithoutOrder() throws Exception {
        run(this::direct, ORDERED);
        hold(this::direct, "processing.order", "arrival");

        assertReaderWaits(create(this::direct));
    }

    @Test
    void toolHasSetTheOffsetOfTheWriter() throws Exception {
        hold(this::direct, ORDERED);
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            admin.alterConsumerGroupOffsets("app", Map.of(new TopicPartition("in", 0), new OffsetAndMetadata(1)))
                    .all()
                    .get();
        }

        assertSeparateReaderWaits(this::direct, ORDERED);
    }

    /** The local run has committed the hold with the input, whose task has no time with the new exchange. */
    @Test
    void holdOfAnEarlierExchangeEnds() throws Exception {
        hold(this::repartitioned, LOCAL);

        create(this::repartitioned, PACKED).start();
        reader("app").start();

        assertWindows("100", "200");
    }

    @Test
    void readerDoesNotWaitForAStoppedWriterThatHoldsNothing() throws Exception {
        run(this::repartitioned, PACKED);

        reader("app").start();

        assertWindows("200");
    }

    @Test
    void writerThatHasCaughtUpHasCommittedTheTimesOfAllStages() throws Exception {
        run(
                builder -> held(builder.stream("in"))
                        .repartition()
                        .repartition()
                        .repartition()
                        .to("released"),
                PACKED);

        reader("app").start();

        assertWindows("200");
    }

    @Test
    void writerCommitsItsTimeForANewEmptyPartition() throws Exception {
        Consumer<StreamsBuilder> writer = builder -> {
            KStream<String, String> orders = builder.stream("in");
            held(orders).to("released");
            orders.repartition().to("between");
        };
        run(writer, LOCAL);
        rig.grow("in", 2);
        run(writer, LOCAL);

        reader("app").start();

        assertWindows("200");
    }

    @Test
    void runningReaderFollowsAChangeOfTheLineage() throws Exception {
        hold(this::direct, ORDERED);
        startAhead(reader("app"));

        create(this::repartitioned, PACKED).start();

        assertWindows("100", "200");
    }

    /** This exchange keeps no order, so the writer never commits a time. */
    @Test
    void readerDoesNotWaitForAWriterThatHasRunWithExchangeTopic() throws Exception {
        run(this::repartitioned, "exchange", "topic");

        readerInPipelineWith(create(this::repartitioned)).start();

        assertWindows("200");
    }

    private static void copy(StreamsBuilder builder) {
        builder.stream("between").to("released");
    }

    private void direct(StreamsBuilder builder) {
        held(builder.stream("in")).to("released");
    }

    private void repartitioned(StreamsBuilder builder) {
        held(builder.<String, String>stream("in").repartition(Repartitioned.as("moved")))
                .to("released");
    }

    private KStream<String, String> held(KStream<String, String> orders) {
        return orders.delayUntil((key, order) -> Instant.now().plusMillis(800), Held.as("waiting"))
                .processValues(Restore::new);
    }

    /** Blocks the start of its task, as a restore does. */
    private final class Restore extends ContextualFixedKeyProcessor<String, String, String> {
        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            super.init(context);
            restored.join();
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context().forward(record);
        }
    }

    private void hold(Consumer<StreamsBuilder> writer, Object... settings) throws InterruptedException {
        rig.lines.writeByKey("in", "k", "100", 100);
        run(writer, settings);
        assumeTrue(
                Stream.of("between", "released")
                        .noneMatch(topic -> rig.lines.values(topic).contains("100")),
                "the delay ended before the writer was closed");
    }

    private void run(Consumer<StreamsBuilder> writer, Object... settings) throws InterruptedException {
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, writer, settings)) {
            Rig.catchUp(app);
        }
    }

    private void assertReaderWaits(KafkaStreams... writers) throws InterruptedException {
        startAhead(readerInPipelineWith(writers));
        Stream.of(writers).forEach(KafkaStreams::start);
        assertWindows("100", "200");
    }

    private void assertSeparateReaderWaits(Consumer<StreamsBuilder> writer, Object... settings)
            throws InterruptedException {
        restored = new CompletableFuture<>();
        create(writer, settings).start();
        startAhead(reader("app"));
        restored.complete(true);
        assertWindows("100", "200");
    }

    private static void startAhead(KafkaStreams reader) throws InterruptedException {
        reader.start();
        var _ = reader.awaitCaughtUp(HEAD_START);
    }

    private KafkaStreams readerInPipelineWith(KafkaStreams... writers) {
        KafkaStreams reader = reader("");
        Lifecycle.connect(Stream.concat(Stream.of(reader), Stream.of(writers))
                .map(app -> app.unwrap(Lifecycle.class))
                .toList());
        return reader;
    }

    private KafkaStreams reader(String upstream) {
        return create(
                builder -> builder.<String, String>stream("released")
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)
                        .toStream((window, order) -> window.key())
                        .to("out"),
                "application.id",
                "reader",
                "upstream.applications",
                upstream,
                "metadata.max.age.ms",
                200);
    }

    private KafkaStreams create(Consumer<StreamsBuilder> topology, Object... settings) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        LogClient log = Embedded.on(rig.splashdam).unwrap(LogClient.class);
        KafkaStreams app = new KafkaStreams(builder.build(), new StreamsConfig(rig.settings(settings)), log);
        created.add(app);
        return app;
    }

    private void assertWindows(String... expected) {
        Rig.eventually(() -> assertThat(rig.lines.values("out")).contains("200"));
        assertThat(rig.lines.values("out")).containsExactly(expected);
    }
}
