package io.splashdam.streams.engine.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import io.splashdam.streams.errors.AsyncFailure;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncCall;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.test.TestRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the arguments that a call of {@code mapAsync} receives, and how failed calls are handled. */
class AsyncTopologyTest {
    private static final Serde<String> STRING = Serdes.String();

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in", Consumed.with(STRING, STRING));
    private final List<AsyncCall> calls = new ArrayList<>();

    private TopologyTestDriver driver(KStream<String, String> result) {
        result.to("out", Produced.with(STRING, STRING));
        return new TopologyTestDriver(builder.build());
    }

    private TopologyTestDriver continuing(KStream<String, String> result) {
        result.to("out", Produced.with(STRING, STRING));
        ExceptionHandlers handlers = ExceptionHandlers.failing()
                .withProcessing(new LogAndContinueProcessingExceptionHandler())
                .withDeadLetterTopic("dead");
        return new TopologyTestDriver(builder.build(), null, null, 0, TopologyTestDriver.NO_CACHE, withTopic(handlers));
    }

    /** Configures the handlers with the topic. */
    private static ExceptionHandlers withTopic(ExceptionHandlers handlers) {
        return new ExceptionHandlers(
                handlers.deserialization(), handlers.processing(), handlers.production(), handlers.deadLetterTopic());
    }

    private CompletionStage<String> answer(@Nullable String value, AsyncCall call) {
        calls.add(call);
        return CompletableFuture.supplyAsync(() -> value + "!");
    }

    @Test
    void resultHasKeyTimeAndHeadersOfItsRecord() {
        Header header = new RecordHeader("h", new byte[] {1});
        try (TopologyTestDriver driver = driver(in.mapAsync((key, value, call) -> answer(value, call)))) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v", 42, List.of(header));
            TestRecord<String, String> record =
                    driver.createOutputTopic("out", STRING, STRING).readRecord();

            assertThat(record.key()).isEqualTo("k");
            assertThat(record.value()).isEqualTo("v!");
            assertThat(record.timestamp()).isEqualTo(42);
            assertThat(record.headers()).extracting(Header::key).containsExactly("h");
        }
        assertThat(calls).hasSize(1);
        assertThat(calls.get(0).id()).isEqualTo("in-0-0");
        assertThat(calls.get(0).timestampMs()).isEqualTo(42);
        assertThat(calls.get(0).headers().lastHeader("h")).isNotNull();
    }

    @Test
    void recordsMadeOfOneOffsetHaveIdsOfTheirOwn() {
        KStream<String, String> result = in.flatMapValues(value -> List.of(value.split(" ")))
                .mapAsync((key, value, call) -> answer(value, call), Async.ordered());
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "a b c");
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "d e");

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("a!", "b!", "c!", "d!", "e!");
        }
        assertThat(calls.stream().map(AsyncCall::id))
                .containsExactly("in-0-0", "in-0-0-1.1", "in-0-0-1.2", "in-0-1", "in-0-1-1.1");
    }

    @Test
    void idsDoNotDependOnTheOrderOfAnswersBefore() {
        CompletableFuture<String> late = new CompletableFuture<>();
        KStream<String, String> result = in.flatMapValues(value -> List.of(value.split(" ")))
                .mapAsync(
                        (key, value, call) -> {
                            if (value.equals("c")) {
                                late.complete("a");
                            }
                            return value.equals("a") ? late : CompletableFuture.completedFuture(value);
                        },
                        Async.unordered())
                .flatMapValues(value -> List.of(value + 1, value + 2))
                .mapAsync((key, value, call) -> answer(value + "=" + call.id(), call), Async.ordered());
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "a b c");

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly(
                            "b1=in-0-0-1.1-2.0!",
                            "b2=in-0-0-1.1-2.0-3.1!",
                            "a1=in-0-0-2.0!",
                            "a2=in-0-0-2.0-3.1!",
                            "c1=in-0-0-1.2-2.0!",
                            "c2=in-0-0-1.2-2.0-3.1!");
        }
    }

    @Test
    void branchesAndResultsOfCallsHaveIdsOfTheirOwn() {
        KStream<String, String> result = in.merge(in.mapValues(value -> value + "2"))
                .merge(in.mapAsync((key, value, call) -> answer(value, call)))
                .mapAsync((key, value, call) -> answer(value, call));
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v");
        }
        assertThat(calls.stream().map(AsyncCall::id)).hasSize(4).doesNotHaveDuplicates();
    }

    @Test
    void idPassesDelaysAndRepartitioningsWithoutAVisibleHeader() {
        KStream<String, String> result = in.delay(Duration.ofSeconds(1), Held.with(STRING, STRING))
                .selectKey((key, value) -> value)
                .repartition(Repartitioned.with(STRING, STRING))
                .mapAsync((key, value, call) -> answer(value, call));
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v");
            driver.advanceWallClockTime(Duration.ofSeconds(2));
        }
        assertThat(calls.get(0).id()).isEqualTo("in-0-0");
        assertThat(calls.get(0).headers()).isEmpty();
    }

    @Test
    void aggregateHasNoId() {
        KStream<String, String> result =
                in.groupByKey().reduce(String::concat).toStream().mapAsync((key, value, call) -> answer(value, call));
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v");
        }
        assertThat(calls.get(0).hasId()).isFalse();
        assertThatThrownBy(() -> calls.get(0).id()).hasMessageContaining("from its content");
    }

    @Test
    void twoInARowAndNullsGoThrough() {
        KStream<String, String> result = in.mapAsync((key, value, call) -> answer(value, call))
                .mapAsync((key, value, call) ->
                        CompletableFuture.completedFuture(value.equals("null!") ? null : value + key));
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput(null, "v");
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", (String) null);

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("v!null", null);
        }
    }

    @Test
    void failedCallStopsTheApplicationAndNamesItsRecord() {
        try (TopologyTestDriver driver = driver(in.mapAsync((key, value, call) -> value.equals("bad")
                ? CompletableFuture.failedFuture(new IllegalStateException("HTTP 500"))
                : answer(value, call)))) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "good");
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("k", "bad"))
                    .isInstanceOf(ProcessingFailure.class)
                    .hasMessageStartingWith(
                            "Topic in, partition 0, offset 1, operator mapAsync (AsyncTopologyTest.java:")
                    .hasMessageEndingWith("): java.lang.IllegalStateException: HTTP 500")
                    .hasCauseInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void whatThrowsBehindItIsNamedWithItsRecord() {
        KStream<String, Integer> result =
                in.mapAsync((key, value, call) -> answer(value, call)).mapValues(value -> Integer.parseInt(value));
        result.to("out", Produced.with(STRING, Serdes.Integer()));
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("k", "1"))
                    .hasMessageStartingWith("Topic in, partition 0, offset 0, operator mapValues (");
        }
    }

    @Test
    void callIsMadeAgainWithTheSameId() {
        Async how = Async.perKey().withRetries(3, Duration.ofMillis(1), Duration.ofMillis(2));
        KStream<String, String> result = in.mapAsync(
                (key, value, call) -> {
                    calls.add(call);
                    if (call.attempt() == 1) {
                        throw new IllegalStateException("refused");
                    }
                    return call.attempt() == 2
                            ? CompletableFuture.failedFuture(new IllegalStateException("429"))
                            : CompletableFuture.completedFuture(value + call.attempt());
                },
                how);
        try (TopologyTestDriver driver = driver(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v");
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("v3");
        }
        assertThat(calls.stream().map(AsyncCall::id).distinct()).containsExactly("in-0-0");
    }

    @Test
    void whatIsNotWorthARetryIsNotTriedAgain() {
        Async how = Async.perKey().withRetries(3).retryingOn(AsyncFailure.class::isInstance);
        KStream<String, String> result = in.mapAsync(
                (key, value, call) -> {
                    calls.add(call);
                    return CompletableFuture.failedFuture(new IllegalStateException("400"));
                },
                how);
        try (TopologyTestDriver driver = driver(result)) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v"))
                    .hasMessageEndingWith("IllegalStateException: 400");
        }
        assertThat(calls).hasSize(1);
    }

    @Test
    void silentServiceIsATimeoutAfterAllAttempts() {
        Async how = Async.unordered()
                .withTimeout(Duration.ofMillis(20))
                .withRetries(1, Duration.ofMillis(1), Duration.ofMillis(1));
        try (TopologyTestDriver driver =
                driver(in.mapAsync((key, value, call) -> new CompletableFuture<String>(), how))) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v"))
                    .hasMessageContaining("no answer within 20 ms, at the last of 2 attempts");
        }
    }

    @Test
    void failedCallIsADeadLetterAndItsNeighboursGoOn() {
        KStream<String, String> result = in.mapAsync((key, value, call) -> value.startsWith("bad")
                ? CompletableFuture.failedFuture(new IllegalStateException("HTTP 500"))
                : answer(value, call));
        try (TopologyTestDriver driver = continuing(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "1");
            driver.createInputTopic("in", STRING, STRING).pipeInput("b", "bad", 7);
            driver.createInputTopic("in", STRING, STRING).pipeInput("c", "3");

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("1!", "3!");
            TestRecord<String, String> letter =
                    driver.createOutputTopic("dead", STRING, STRING).readRecord();
            assertThat(letter.key()).isEqualTo("b");
            assertThat(letter.value()).isEqualTo("bad");
            Map<String, String> told = List.of(letter.headers().toArray()).stream()
                    .collect(Collectors.toMap(
                            Header::key, header -> new String(header.value(), StandardCharsets.UTF_8)));
            assertThat(told)
                    .containsEntry(DeadLetter.MESSAGE, "HTTP 500")
                    .containsEntry(DeadLetter.TOPIC, "in")
                    .containsEntry(DeadLetter.PARTITION, "0")
                    .containsEntry(DeadLetter.OFFSET, "1");
            assertThat(driver.droppedRecords()).isEqualTo(1);
        }
    }

    @Test
    void whatThrowsBehindItIsADeadLetterOfWhatWasRead() {
        KStream<String, String> result = in.mapAsync((key, value, call) -> answer(value, call))
                .mapValues(value -> Integer.toString(Integer.parseInt(value.substring(0, 1))));
        try (TopologyTestDriver driver = continuing(result)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "1");
            driver.createInputTopic("in", STRING, STRING).pipeInput("b", "x");

            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("1");
            assertThat(driver.createOutputTopic("dead", STRING, STRING)
                            .readRecord()
                            .value())
                    .isEqualTo("x");
        }
    }

    @Test
    void wrongSettingsAreRefusedByName() {
        assertThatThrownBy(() -> Async.perKey().withMaxInFlight(0)).hasMessageContaining("maxInFlight");
        assertThatThrownBy(() -> Async.perKey().withTimeout(Duration.ZERO)).hasMessageContaining("timeout");
        assertThatThrownBy(() -> Async.perKey().withRetries(-1)).hasMessageContaining("retries");
    }
}
