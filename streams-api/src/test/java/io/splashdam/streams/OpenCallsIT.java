package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncCall;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls that are open at a commit are stored with it, and their ids name one record each. */
class OpenCallsIT {
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final CompletableFuture<String> slowAnswer = new CompletableFuture<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<String, Set<String>> valuesById = new ConcurrentHashMap<>();
    private Rig rig;

    /** A type for which only the user has a serde. */
    private record Order(String text) {}

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
    }

    @AfterEach
    void close() {
        slowAnswer.complete("");
        rig.close();
    }

    private CompletableFuture<String> ask(String key, String value, AsyncCall call) {
        asked.add(value);
        valuesById
                .computeIfAbsent(call.id(), any -> ConcurrentHashMap.newKeySet())
                .add(value);

        return value.equals("slow") ? slowAnswer : CompletableFuture.completedFuture(value + "!");
    }

    private void perKey(StreamsBuilder builder) {
        builder.<String, String>stream("in")
                .mapAsync(this::ask, Async.perKey().withMaxInFlight(2).withTimeout(FOR_EVER))
                .to("out");
    }

    private void awaitCommitted(String topic, long offset) {
        eventually(() -> assertThat(
                        Embedded.on(rig.splashdam).unwrap(LogClient.class).latestCommittedOffsets("app"))
                .containsEntry(new TopicPartition(topic, 0), offset));
    }

    /** Stops the application without a commit. */
    private void crash(KafkaStreams app) throws InterruptedException {
        app.unwrap(Lifecycle.class).started().threads().forEach(thread -> {
            var _ = thread.endInput(engine -> {
                throw new IllegalStateException("crash");
            });
        });
        Rig.failureOf(app);
        app.close();
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void slowCallStopsNeitherCommitsNorOtherKeysAndIsRepeatedAfterACrash(Mode mode) throws Exception {
        Stream.of("slow", "a1", "a2", "a3", "a4").forEach(value -> rig.lines.writeByKey("in", "a", value));
        rig.lines.writeByKey("in", "b", "b1");
        KafkaStreams first = rig.start(mode, this::perKey);
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("b1!"));
        assertThat(first.awaitCaughtUp(Duration.ofMillis(200))).isFalse();
        crash(first);

        slowAnswer.complete("slow!");
        catchUp(rig.start(mode, this::perKey));
        eventually(
                () -> assertThat(rig.lines.values("out")).containsExactly("b1!", "slow!", "a1!", "a2!", "a3!", "a4!"));
        assertThat(asked).containsExactly("slow", "b1", "slow", "a1", "a2", "a3", "a4");
        assertThat(valuesById).hasSize(6);
    }

    private void joinBehindCall(StreamsBuilder builder) {
        builder.<String, String>stream("in")
                .mapAsync(this::ask, Async.unordered().withTimeout(FOR_EVER))
                .join(builder.<String, String>table("prices"), (order, price) -> order + price)
                .to("out");
    }

    @Test
    void rowsOfATableWaitBehindTheCallAcrossACrash() throws Exception {
        rig.create("prices");
        rig.lines.writeByKey("prices", "k", "1", 10);
        rig.lines.writeByKey("in", "k", "slow", 20);
        rig.lines.writeByKey("prices", "k", "2", 30);
        rig.lines.writeByKey("in", "k", "fast", 40);
        rig.lines.writeByKey("prices", "k", "3", 50);
        KafkaStreams first = rig.start(Mode.EMBEDDED, this::joinBehindCall);
        awaitCommitted("prices", 3);
        crash(first);
        assertThat(rig.lines.values("out")).isEmpty();

        slowAnswer.complete("slow!");
        catchUp(rig.start(Mode.EMBEDDED, this::joinBehindCall));
        assertThat(rig.lines.values("out")).containsExactly("slow!1", "fast!2");
    }

    private void sumsBehindRetriedCall(StreamsBuilder builder, boolean hasWatermarks) {
        Consumed<String, String> consumed = Consumed.with(Serdes.String(), Serdes.String());
        builder.stream(
                        "in",
                        hasWatermarks ? consumed.withWatermarks(Watermarks.outOfOrderness(Duration.ZERO)) : consumed)
                .retry(Retry.after(Duration.ofMillis(300)))
                .mapAsync(
                        (key, value, call) ->
                                value.equals("slow") && call.headers().lastHeader("splashdam.retry.attempt") == null
                                        ? CompletableFuture.<String>failedFuture(new IllegalStateException("503"))
                                        : ask(key, value, call),
                        Async.unordered().withTimeout(FOR_EVER).withRetries(0))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100)))
                .count()
                .toStream((window, count) -> "k")
                .mapValues(count -> "" + count)
                .to("out");
    }

    /** The record of 10 has left the retry, and must keep its window open from within the stored call. */
    @ParameterizedTest
    @CsvSource({"EMBEDDED, false", "EMBEDDED, true", "MEMBER, false", "MEMBER, true"})
    void retriedCallBeforeAWindowStopsNoCommitAndIsNotLateAfterACrash(Mode mode, boolean hasWatermarks)
            throws Exception {
        rig.lines.writeByKey("in", "k", "slow", 10);
        rig.lines.writeByKey("in", "k", "early", 20);
        KafkaStreams first = rig.start(mode, builder -> sumsBehindRetriedCall(builder, hasWatermarks));
        eventually(() -> assertThat(asked).contains("slow"));
        rig.lines.writeByKey("in", "k", "later", 500);
        rig.lines.writeByKey("in", "k", "last", 900);
        awaitCommitted("in", 4);
        crash(first);

        slowAnswer.complete("slow!");
        catchUp(rig.start(mode, builder -> sumsBehindRetriedCall(builder, hasWatermarks)));
        eventually(
                () -> assertThat(rig.lines.values("out")).containsOnlyOnce("2").endsWith("1", "1"));
    }

    private void countsBesideARetry(StreamsBuilder builder) {
        var in = builder.<String, String>stream("in");
        TimeWindows windows = TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100));
        in.retry(Retry.after(FOR_EVER))
                .mapAsync(
                        (key, value, call) -> value.equals("fails")
                                ? CompletableFuture.<String>failedFuture(new IllegalStateException("503"))
                                : ask(key, value, call),
                        Async.unordered().withTimeout(FOR_EVER).withRetries(0))
                .groupByKey()
                .windowedBy(windows)
                .count();
        in.groupByKey()
                .windowedBy(windows)
                .count()
                .toStream((window, count) -> window.key())
                .mapValues((key, count) -> key)
                .to("out");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aCrashDoesNotSpreadAHoldToAnotherBranch(boolean crashes) throws Exception {
        rig.lines.writeByKey("in", "a", "fails", 10);
        rig.lines.writeByKey("in", "b", "slow", 500);
        KafkaStreams first = rig.start(Mode.EMBEDDED, this::countsBesideARetry);
        awaitCommitted("in", 2);
        if (crashes) {
            crash(first);
            rig.start(Mode.EMBEDDED, this::countsBesideARetry);
        }
        rig.lines.writeByKey("in", "c", "closes the window", 900);
        rig.lines.writeByKey("in", "late", "late", 550);
        rig.lines.writeByKey("in", "d", "last", 901);
        eventually(() -> assertThat(rig.lines.values("out")).contains("d"));
        assertThat(rig.lines.values("out")).containsExactly("a", "b", "c", "d");
    }

    @Test
    void changedTopologyIsRefusedOnlyWhileCallsAreStored() throws Exception {
        rig.lines.writeByKey("in", "a", "slow");
        KafkaStreams first = rig.start(Mode.EMBEDDED, this::perKey);
        awaitCommitted("in", 1);
        crash(first);
        assertThatThrownBy(() -> {
                    throw Rig.failureOf(rig.start(Mode.EMBEDDED, Rig::copy));
                })
                .hasMessageContaining("has stored records that wait for mapAsync");

        slowAnswer.complete("slow!");
        try (KafkaStreams app = rig.start(Mode.EMBEDDED, this::perKey)) {
            catchUp(app);
        }
        catchUp(rig.start(Mode.EMBEDDED, Rig::copy));
        assertThat(rig.lines.values("out")).containsExactly("slow!");
    }

    private void withOwnType(StreamsBuilder builder, Held<String, Order> held) {
        builder.<String, String>stream("in")
                .mapValues(Order::new)
                .mapAsync(
                        (key, order, call) -> ask(key, order.text(), call),
                        Async.unordered().withTimeout(FOR_EVER),
                        held)
                .to("out");
    }

    @Test
    void callIsStoredWithTheSerdeOfHeld() throws Exception {
        Serde<Order> serde = Serdes.serdeFrom(
                (topic, order) -> order.text().getBytes(UTF_8), (topic, bytes) -> new Order(new String(bytes, UTF_8)));
        rig.lines.writeByKey("in", "a", "slow");
        KafkaStreams first = rig.start(Mode.EMBEDDED, builder -> withOwnType(builder, Held.with(null, serde)));
        awaitCommitted("in", 1);
        crash(first);
        slowAnswer.complete("slow!");
        catchUp(rig.start(Mode.EMBEDDED, builder -> withOwnType(builder, Held.with(null, serde))));
        assertThat(rig.lines.values("out")).containsExactly("slow!");
    }

    @Test
    void commitWaitsForACallWithoutASerde() throws Exception {
        rig.lines.writeByKey("in", "a", "slow");
        rig.lines.writeByKey("in", "b", "fast");
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> withOwnType(builder, Held.as("lookup")));
        eventually(() -> assertThat(asked).hasSize(2));
        assertThat(app.awaitCaughtUp(Duration.ofMillis(200))).isFalse();
        assertThat(rig.lines.values("out")).isEmpty();
        slowAnswer.complete("slow!");
        catchUp(app);
        assertThat(rig.lines.values("out")).containsExactly("fast!", "slow!");
    }

    /** The first changelog record would be too large. The deletion of the second one could overtake its result. */
    @ParameterizedTest
    @CsvSource({"600000, exactly_once_v2", "1, at_least_once"})
    void commitWaitsForACallThatItCannotStoreSafely(int keyBytes, String guarantee) throws Exception {
        rig.lines.writeByKey("in", "k".repeat(keyBytes), "slow");
        KafkaStreams app = rig.start(Mode.EMBEDDED, this::perKey, "processing.guarantee", guarantee);
        eventually(() -> assertThat(asked).hasSize(1));
        assertThat(app.awaitCaughtUp(Duration.ofMillis(200))).isFalse();
        assertThat(Embedded.on(rig.splashdam)
                        .unwrap(LogClient.class)
                        .latestCommittedOffsets("app")
                        .values())
                .allMatch(offset -> offset == 0);
        slowAnswer.complete("slow!");
        catchUp(app);
        assertThat(rig.lines.values("out")).containsExactly("slow!");
    }

    @Test
    void commitBeginsTheCallsThatItFindsItCannotStore() throws Exception {
        String large = "x".repeat(300_000);
        Stream.of("slow", large).forEach(value -> rig.lines.writeByKey("in", "a", value));
        KafkaStreams app = rig.start(Mode.EMBEDDED, this::perKey);
        eventually(() -> assertThat(asked).containsExactly("slow"));
        assertThat(app.awaitCaughtUp(Duration.ofMillis(200))).isFalse();
        slowAnswer.complete("slow!");
        catchUp(app);
        assertThat(rig.lines.values("out")).containsExactly("slow!", large + "!");
    }

    @Test
    void aggregateGetsNoIdFromARepartitionTopic() throws Exception {
        rig.lines.writeByKey("in", "a", "v");
        catchUp(rig.start(
                Mode.MEMBER,
                builder -> builder.<String, String>stream("in")
                        .groupByKey()
                        .reduce(String::concat)
                        .toStream()
                        .repartition()
                        .mapAsync((key, value, call) -> CompletableFuture.completedFuture("" + call.hasId()))
                        .to("out")));
        assertThat(rig.lines.values("out")).containsExactly("false");
    }

    @Test
    void applicationCatchesUpAlthoughSomeCallIsAlwaysOpen() throws Exception {
        ScheduledExecutorService producer = Executors.newSingleThreadScheduledExecutor();
        rig.lines.writeByKey("in", "k", "0");
        // Each call ends when that of the next record has begun.
        AtomicReference<CompletableFuture<String>> last = new AtomicReference<>(new CompletableFuture<>());
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .mapAsync(
                                (key, value, call) -> {
                                    CompletableFuture<String> answer = new CompletableFuture<>();
                                    last.getAndSet(answer).complete("done");
                                    return answer;
                                },
                                Async.unordered().withTimeout(FOR_EVER))
                        .to("out"));
        try {
            var _ = producer.scheduleWithFixedDelay(
                    () -> rig.lines.writeByKey("in", "k", "v"), 0, 5, TimeUnit.MILLISECONDS);
            catchUp(app);
            assertThat(rig.lines.values("out")).isNotEmpty();
        } finally {
            producer.shutdown();
            crash(app);
        }
    }

    private void behindRepartitioning(StreamsBuilder builder) {
        builder.<String, String>stream("orders")
                .flatMap((key, value) ->
                        List.of(KeyValue.pair("x" + value, value + "x"), KeyValue.pair("y", value + "y")))
                .repartition()
                .mapAsync(this::ask)
                .to("out");
    }

    private void runOnce(Mode mode, String exchange) throws InterruptedException {
        try (KafkaStreams app = rig.start(
                mode, this::behindRepartitioning, "application.id", "app" + asked.size(), "exchange", exchange)) {
            catchUp(app);
        }
    }

    @Test
    void idIsTheSameWithEachExchangeAndAnotherInANewTopic() throws Exception {
        rig.client.createTopic("orders", 3, Map.of());
        IntStream.range(0, 20).forEach(i -> rig.lines.writeByKey("orders", "k" + i, "old" + i));
        runOnce(Mode.EMBEDDED, "local");
        runOnce(Mode.MEMBER, "packed");
        runOnce(Mode.MEMBER, "topic");
        assertThat(valuesById).hasSize(40);

        rig.client.deleteTopic("orders");
        rig.client.createTopic("orders", 3, Map.of());
        IntStream.range(0, 20).forEach(i -> rig.lines.writeByKey("orders", "k" + i, "new" + i));
        runOnce(Mode.EMBEDDED, "local");
        assertThat(valuesById).hasSize(80);
        assertThat(valuesById.values()).allMatch(values -> values.size() == 1);
    }
}
