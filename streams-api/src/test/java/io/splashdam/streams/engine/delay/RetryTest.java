package io.splashdam.streams.engine.delay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TestOutputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.runtime.ProcessingFailure;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.DefaultProductionExceptionHandler;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.LogAndFailExceptionHandler;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.RetriedKStream;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.test.TestRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Tests {@code retry} with a manual clock. */
class RetryTest {
    private static final Serde<String> STRING = Serdes.String();
    private static final Retry TWICE = Retry.after(Duration.ofSeconds(1), Duration.ofSeconds(5));

    private final StreamsBuilder builder = new StreamsBuilder();
    private final KStream<String, String> in = builder.stream("in", Consumed.with(STRING, STRING));
    private final Map<String, Integer> seen = new HashMap<>();

    private RetriedKStream<String, String> retried(Retry how) {
        return in.peek((key, value) -> seen.merge("before " + value, 1, Integer::sum))
                .retry(how, Held.as("charge"));
    }

    /** Succeeds at the attempt that the value names. */
    private String charge(String value) {
        int attempt = seen.merge(value, 1, Integer::sum);
        if (attempt < Integer.parseInt(value)) {
            throw new IllegalStateException("the bank is closed");
        }
        return "charged at " + attempt;
    }

    private TopologyTestDriver driver(KStream<String, String> result) {
        result.to("out", Produced.with(STRING, STRING));
        return new TopologyTestDriver(builder.build(), null, null, 100_000);
    }

    private static Map<String, String> text(Iterable<Header> headers) {
        Map<String, String> text = new HashMap<>();
        headers.forEach(header -> text.put(header.key(), new String(header.value(), StandardCharsets.UTF_8)));
        return text;
    }

    @Test
    void aStepIsTriedAgainWhileOthersGoOn() {
        try (TopologyTestDriver driver = driver(retried(TWICE).mapValues(this::charge))) {
            TestInputTopic<String, String> topic = driver.createInputTopic("in", STRING, STRING);
            TestOutputTopic<String, String> out = driver.createOutputTopic("out", STRING, STRING);
            topic.pipeInput("a", "3", 42);
            topic.pipeInput("b", "2", 43);
            topic.pipeInput("c", "1", 44);
            assertThat(out.readValuesToList()).containsExactly("charged at 1");
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(out.readValuesToList()).containsExactly("charged at 2");
            driver.advanceWallClockTime(Duration.ofMillis(4_999));
            assertThat(out.isEmpty()).isTrue();
            driver.advanceWallClockTime(Duration.ofMillis(1));
            TestRecord<String, String> last = out.readRecord();
            assertThat(last.value()).isEqualTo("charged at 3");
            assertThat(last.timestamp()).isEqualTo(42);
            assertThat(text(last.headers()))
                    .containsEntry(Attempts.ATTEMPT, "3")
                    .containsEntry(Attempts.REASON, "java.lang.IllegalStateException: the bank is closed")
                    .containsEntry(Attempts.ORIGIN, "in-0@0")
                    .containsEntry(Attempts.NAME, "charge");
            assertThat(seen).as("nothing before the step is done twice").containsEntry("before 3", 1);
        }
    }

    @Test
    void afterTheLastAttemptItIsADeadLetter() {
        try (TopologyTestDriver driver =
                driver(retried(TWICE.withDeadLetters("dead")).mapValues(this::charge))) {
            TestOutputTopic<String, String> dead = driver.createOutputTopic("dead", STRING, STRING);
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "4", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(dead.isEmpty()).isTrue();
            driver.advanceWallClockTime(Duration.ofSeconds(5));
            TestRecord<String, String> letter = dead.readRecord();
            assertThat(letter.key()).isEqualTo("a");
            assertThat(letter.value()).isEqualTo("4");
            assertThat(letter.timestamp()).isEqualTo(42);
            assertThat(text(letter.headers()))
                    .containsEntry(Attempts.ATTEMPT, "3")
                    .containsEntry(DeadLetter.MESSAGE, "the bank is closed")
                    .containsEntry(DeadLetter.TOPIC, "in")
                    .containsEntry(DeadLetter.PARTITION, "0")
                    .containsEntry(DeadLetter.OFFSET, "0");
            assertThat(driver.droppedRecords()).isEqualTo(1);
            driver.advanceWallClockTime(Duration.ofDays(1));
            assertThat(dead.isEmpty()).isTrue();
            assertThat(driver.createOutputTopic("out", STRING, STRING).isEmpty())
                    .isTrue();
        }
    }

    @Test
    void withoutDeadLettersTheApplicationsHandlerDecides() {
        try (TopologyTestDriver driver =
                driver(retried(TWICE.on(failure -> !failure.getMessage().contains("bank")))
                        .mapValues(this::charge))) {
            assertThatThrownBy(
                            () -> driver.createInputTopic("in", STRING, STRING).pipeInput("a", "2", 42))
                    .as("a failure that is not worth another attempt")
                    .isInstanceOf(ProcessingFailure.class)
                    .hasMessageContaining("Topic in, partition 0, offset 0")
                    .hasMessageContaining("the bank is closed");
        }
        StreamsBuilder other = new StreamsBuilder();
        other.stream("in", Consumed.with(STRING, STRING)).retry(TWICE).foreach((key, value) -> charge(value));
        try (TopologyTestDriver driver = new TopologyTestDriver(other.build())) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "99", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThatThrownBy(() -> driver.advanceWallClockTime(Duration.ofSeconds(5)))
                    .hasMessageContaining("Topic in, partition 0, offset 0");
        }
    }

    @Test
    void aHandlerThatGoesOnWritesADeadLetterWithTheRecordsOrigin() {
        retried(TWICE).foreach((key, value) -> charge(value));
        ExceptionHandlers handlers = new ExceptionHandlers(
                new LogAndFailExceptionHandler(),
                new LogAndContinueProcessingExceptionHandler(),
                new DefaultProductionExceptionHandler(),
                "dead");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), null, null, 0, 0, handlers)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "4", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            driver.advanceWallClockTime(Duration.ofSeconds(5));
            TestRecord<String, String> letter =
                    driver.createOutputTopic("dead", STRING, STRING).readRecord();
            assertThat(letter.value()).isEqualTo("4");
            assertThat(text(letter.headers()))
                    .containsEntry(DeadLetter.TOPIC, "in")
                    .containsEntry(DeadLetter.OFFSET, "0");
        }
    }

    @Test
    void aServiceIsAskedAgainUnderTheSameId() {
        List<String> ids = new ArrayList<>();
        KStream<String, String> asked = in.flatMapValues(value -> List.of(value + "1", value + "2"))
                .retry(TWICE, Held.with(STRING, STRING))
                .mapAsync(
                        (key, value, call) -> {
                            ids.add(value + " " + call.id());
                            return seen.merge(value, 1, Integer::sum) == 1
                                    ? CompletableFuture.failedFuture(new IllegalStateException("busy"))
                                    : CompletableFuture.completedFuture(value + "!");
                        },
                        Async.perKey());
        try (TopologyTestDriver driver = driver(asked)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly("v1!", "v2!");
        }
        assertThat(ids).containsExactly("v1 in-0-0", "v2 in-0-0-1.1", "v1 in-0-0", "v2 in-0-0-1.1");
    }

    @Test
    void aServiceBehindIsAskedUnderTheIdThatARecordHasWithoutRetries() {
        KStream<String, String> asked = in.flatMapValues(value -> List.of("1", "2", "1 more"))
                .retry(TWICE, Held.with(STRING, STRING))
                .mapValues(value -> charge(value.substring(0, 1)) + value.substring(1))
                .mapAsync((key, value, call) -> CompletableFuture.completedFuture(value + " as " + call.id()));
        try (TopologyTestDriver driver = driver(asked)) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("k", "v", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(driver.createOutputTopic("out", STRING, STRING).readValuesToList())
                    .containsExactly(
                            "charged at 1 as in-0-0", "charged at 2 more as in-0-0-1.2", "charged at 2 as in-0-0-1.1");
        }
    }

    @Test
    void attemptsOfOneStepDoNotCountForTheNext() {
        try (TopologyTestDriver driver = driver(in.retry(TWICE, Held.as("one"))
                .mapValues(value -> {
                    charge(value);
                    return value;
                })
                .retry(TWICE, Held.with(STRING, STRING).withName("two"))
                .mapValues(value -> {
                    // This record fails on every attempt.
                    charge("1" + value);
                    return value;
                }))) {
            driver.createInputTopic("in", STRING, STRING).pipeInput("a", "3", 42);
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            driver.advanceWallClockTime(Duration.ofSeconds(5));
            driver.advanceWallClockTime(Duration.ofSeconds(1));
            assertThat(seen).containsEntry("3", 3).containsEntry("13", 2);
            assertThatThrownBy(() -> driver.advanceWallClockTime(Duration.ofSeconds(5)))
                    .hasMessageContaining("the bank is closed");
            assertThat(seen).containsEntry("13", 3);
        }
    }

    @Test
    void pausesAreThereAndNotNegative() {
        assertThatThrownBy(() -> Retry.after(Duration.ofSeconds(-1))).isInstanceOf(TopologyException.class);
    }
}
