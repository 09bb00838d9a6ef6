package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.splashdam.streams.engine.timer.KeyTimers;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.test.TestRecord;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the operators with timers in the test driver, whose clock the test advances. */
class TimersTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties settings = new Properties();
    private TopologyTestDriver driver;
    private TestOutputTopic<String, String> out;

    record Basket(List<String> items) {}

    @AfterEach
    void close() {
        driver.close();
    }

    @Test
    void anEventWithoutAFollowerIsForwardedWhenTheClockPassesItsDeadline() {
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(30)));
        pipe("orders", "paid", 0);
        pipe("orders", "unpaid", 0);
        pipe("payments", "paid", 0);

        driver.advanceWallClockTime(ofMinutes(30));
        assertThat(out.isEmpty()).isTrue();

        driver.advanceWallClockTime(Duration.ofMillis(1));
        assertThat(out.readRecordsToList())
                .extracting(TestRecord::key, TestRecord::value, TestRecord::getRecordTime)
                .containsExactly(tuple("unpaid", "at 0", at(30)));
    }

    @Test
    void aFollowerCountsAtBothEndsOfTheDurationAndInAnyOrder() {
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(30), Timed.as("unpaid")));
        pipe("payments", "early", 0);
        pipe("payments", "same time", 1);
        pipe("orders", "same time", 1);
        pipe("orders", "early", 1);
        pipe("orders", "at the end", 1);
        pipe("orders", "too late", 1);
        pipe("payments", "overtaken", 20);
        pipe("orders", "overtaken", 10);
        pipe("payments", "at the end", 31);
        pipe("payments", "too late", 32);

        driver.advanceWallClockTime(ofMinutes(100));

        assertThat(out.readRecordsToList()).extracting(TestRecord::key).containsExactly("early", "too late");
        try (var left = driver.getKeyValueStore("unpaid-state").all()) {
            assertThat(left).isExhausted();
        }
    }

    @Test
    void anOrderWhosePaymentMayHaveBeenRemovedIsNotReported() {
        settings.put("windows.open.ms", ofMinutes(60).toMillis());
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(30)));
        pipe("payments", "removed", 5);
        pipe("payments", "kept", 25);
        pipe("payments", "other", 100);

        pipe("orders", "removed", 0);
        pipe("orders", "kept", 20);
        pipe("orders", "unpaid", 20);

        assertThat(out.readKeyValuesToMap()).containsOnlyKeys("unpaid");
    }

    @Test
    void aKeyKeepsOnlyItsLatestPayments() {
        settings.put("windows.open.ms", Long.MAX_VALUE);
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(1), Timed.as("unpaid")));
        for (int minute = 10; minute <= 1_000; minute += 10) {
            pipe("payments", "ann", minute);
        }

        for (int minute : new int[] {10, 900, 905}) {
            pipe("orders", "ann", minute);
        }

        assertThat(out.readValuesToList()).containsExactly("at 905");
        assertThat(driver.<String, byte[]>getKeyValueStore("unpaid-state").get("ann"))
                .hasSizeLessThan(1_100);
    }

    @Test
    void eachSilenceIsReportedOnceWithTheLastRecord() {
        start(input("beats").silentFor(ofMinutes(5)));
        for (int minute : new int[] {0, 5, 11, 13, 12}) {
            pipe("beats", "pump", minute);
        }

        driver.advanceWallClockTime(ofMinutes(60));

        assertThat(out.readRecordsToList())
                .extracting(TestRecord::value, TestRecord::getRecordTime)
                .containsExactly(tuple("at 5", at(10)), tuple("at 13", at(18)));
    }

    @Test
    void recordsWithinTheGracePeriodAreSortedAndAMutableStateIsKept() {
        start(input("items")
                .process(
                        Basket.class,
                        String.class,
                        (item, user) -> {
                            if (user.state() == null) {
                                user.setState(new Basket(new ArrayList<>()));
                            }
                            user.state().items().add(item);
                            user.setTimer("abandoned", user.eventTime().plus(ofMinutes(10)));
                        },
                        (timer, user) -> user.emit(timer + " " + user.state().items()),
                        Timed.as("baskets").withGrace(ofMinutes(3))));
        for (int minute : new int[] {3, 1, 2}) {
            pipe("items", "ann", minute);
        }

        driver.advanceWallClockTime(ofMinutes(5));
        assertThat(driver.<String, KeyTimers>getKeyValueStore("baskets-timers")
                        .get("ann")
                        .timers())
                .containsExactly(new KeyTimers.Timer("abandoned", KeyTimers.Clock.EVENT_TIME, at(13)));

        driver.advanceWallClockTime(ofMinutes(9));
        assertThat(out.readValuesToList()).containsExactly("abandoned [at 1, at 2, at 3]");
    }

    @Test
    void wallClockTimersIgnoreEventTimeAndCanBeRepeatedAndCancelled() {
        start(input("jobs")
                .process(
                        Void.class,
                        String.class,
                        (value, job) -> {
                            if (job.timer("remind") == null) {
                                job.setWallClockTimer(
                                        "remind", job.wallClockTime().plus(ofMinutes(1)));
                            } else {
                                job.cancelTimer("remind");
                            }
                        },
                        (timer, job) -> {
                            job.emit(job.key());
                            job.setWallClockTimer(timer, job.wallClockTime().plus(ofMinutes(1)));
                        }));
        pipe("jobs", "open", 0);
        pipe("jobs", "done", 0);
        pipe("jobs", "done", 1_000);
        assertThat(out.isEmpty()).isTrue();

        driver.advanceWallClockTime(ofMinutes(1));
        driver.advanceWallClockTime(ofMinutes(1));

        assertThat(out.readValuesToList()).containsExactly("open", "open");
    }

    @Test
    void aCallThatFailsChangesNothing() {
        settings.put(
                StreamsConfig.PROCESSING_EXCEPTION_HANDLER_CLASS_CONFIG,
                LogAndContinueProcessingExceptionHandler.class);
        start(input("in")
                .process(
                        String.class,
                        String.class,
                        (value, key) -> {
                            key.emit(key.state() + ", " + value);
                            key.setState(value);
                            key.setTimer(value, key.eventTime());
                            if (value.equals("at 1")) {
                                throw new IllegalStateException("a record fails");
                            }
                        },
                        (timer, key) -> {
                            key.emit("timer " + timer);
                            if (timer.equals("at 0")) {
                                throw new IllegalStateException("a timer fails");
                            }
                        },
                        Timed.as(null).withGrace(ofMinutes(10))));
        for (int minute = 0; minute < 3; minute++) {
            pipe("in", "key", minute);
        }

        driver.advanceWallClockTime(ofMinutes(20));

        assertThat(out.readValuesToList()).containsExactly("null, at 0", "at 0, at 2", "timer at 2");
    }

    @Test
    void theWaitingRecordsOfAHotKeyAreStoredOnceEach() {
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(1_000)));
        for (int minute = 0; minute < 600; minute++) {
            pipe("orders", "hot", minute);
            if (minute == 299) {
                pipe("payments", "hot", minute);
            }
        }
        pipe("payments", "hot", 309);
        driver.advanceWallClockTime(ofMinutes(2_000));

        assertThat(out.readValuesToList())
                .isEqualTo(IntStream.range(310, 600)
                        .mapToObj(minute -> "at " + minute)
                        .toList());
        assertThat(changelogBytes()).isLessThan(600 * 1_000);
    }

    @Test
    void largeWaitingRecordsAreStoredOnceEach() {
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(30)));
        var orders = driver.createInputTopic("orders", TEXT.serializer(), TEXT.serializer());
        for (int i = 0; i < 20; i++) {
            orders.pipeInput("hot", "x".repeat(50_000), NOON);
        }
        driver.advanceWallClockTime(ofMinutes(31));

        assertThat(out.readValuesToList()).hasSize(20);
        assertThat(changelogBytes()).isLessThan(2 * 20 * 50_000);
    }

    /** Many timers have equal times, and are replaced or cancelled. */
    @Test
    void theTimersOfAHotKeyAreStoredOnceEachAndFireInOrder() {
        Random random = new Random(1);
        Map<String, Instant> model = new LinkedHashMap<>();
        start(input("in")
                .process(
                        Void.class,
                        String.class,
                        (value, key) -> {
                            String name = "timer " + random.nextInt(500);
                            Instant time = random.nextInt(5) == 0 ? null : at(1 + random.nextInt(20));
                            assertThat(key.timer(name)).isEqualTo(model.get(name));
                            if (time == null) {
                                key.cancelTimer(name);
                                model.remove(name);
                            } else if (!time.equals(model.get(name))) {
                                key.setTimer(name, time);
                                model.remove(name);
                                model.put(name, time);
                            }
                        },
                        (timer, key) -> key.emit(timer),
                        Timed.as("hot")));
        for (int i = 0; i < 800; i++) {
            pipe("in", "key", 0);
        }
        driver.advanceWallClockTime(ofMinutes(21));

        assertThat(out.readValuesToList())
                .isEqualTo(model.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .toList());
        assertThat(changelogBytes()).isLessThan(800 * 1_000);
        assertThat(driver.getKeyValueStore("hot-timers").get("key")).isNull();
    }

    @Test
    void moreTimersThanTheQueueKeepsOnTheHeapAreMovedAndFireInOrder() {
        int keys = 17_000;
        settings.put("statestore.cache.max.bytes", "100000");
        start(builder.stream("beats", Consumed.with(TEXT, TEXT)).groupByKey().silentFor(ofMinutes(10)));
        var beats = driver.createInputTopic("beats", TEXT.serializer(), TEXT.serializer());
        List<String> order = IntStream.concat(
                        IntStream.range(0, keys), IntStream.iterate(0, key -> key < keys, key -> key + 20))
                .mapToObj(String::valueOf)
                .toList();
        for (int beat = 0; beat < order.size(); beat++) {
            beats.pipeInput(order.get(beat), "alive", at(0).plusMillis(beat));
        }
        driver.advanceWallClockTime(ofMinutes(11));

        var silent = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                .readRecordsToList();
        assertThat(silent.stream().map(each -> each.key()).toList())
                .isEqualTo(order.reversed().stream().distinct().toList().reversed());
    }

    @Test
    void recordsCanBeAnsweredAtOnceWhileTheirTimersWait() {
        start(input("payments")
                .process(
                        Void.class,
                        String.class,
                        (payment, card) -> {
                            card.emit("approved " + payment);
                            card.setTimer("review", card.eventTime());
                        },
                        (timer, card) -> card.emit(timer),
                        Timed.as(null).withRecordsAtOnce().withGrace(ofMinutes(5))));
        pipe("payments", "ann", 2);
        pipe("payments", "bob", 1);
        assertThat(out.readValuesToList()).containsExactly("approved at 2", "approved at 1");

        driver.advanceWallClockTime(ofMinutes(6));
        assertThat(out.readRecordsToList()).extracting(TestRecord::key).containsExactly("bob", "ann");
    }

    /** Earlier versions have kept the waiting records of a key in its state, with a timer for the first of them. */
    @Test
    void theWaitingRecordsOfAnEarlierVersionAreReportedOrFollowed() {
        start(input("orders").notFollowedBy(input("payments"), ofMinutes(30), Timed.as("unpaid")));
        for (String key : List.of("paid", "unpaid")) {
            pipe("orders", key, 0);
            ByteBuffer state = ByteBuffer.allocate(8 + 3 * 16).putLong(-1);
            for (int minute = 0; minute < 3; minute++) {
                state.putLong(at(minute).toEpochMilli()).putInt(4).put(("at " + minute).getBytes(UTF_8));
            }
            driver.getKeyValueStore("unpaid-state").put(key, state.array());
            driver.getKeyValueStore("unpaid-timers").put(key, listOf(Stream.of("deadline"), at(30)));
        }
        pipe("payments", "paid", 1);
        driver.advanceWallClockTime(ofMinutes(60));

        assertThat(out.readRecordsToList())
                .extracting(TestRecord::key, TestRecord::value, TestRecord::getRecordTime)
                .containsExactlyInAnyOrder(
                        tuple("unpaid", "at 0", at(30)),
                        tuple("unpaid", "at 1", at(31)),
                        tuple("unpaid", "at 2", at(32)),
                        tuple("paid", "at 2", at(32)));
    }

    /** Earlier versions have kept the last value of a key in its state. */
    @Test
    void theSilenceOfAnEarlierVersionIsReportedOrEnded() {
        start(input("beats").silentFor(ofMinutes(30), Timed.as("quiet")));
        for (String key : List.of("silent", "alive", "late")) {
            pipe("beats", key, 5);
            driver.getKeyValueStore("quiet-state").put(key, "earlier");
            driver.getKeyValueStore("quiet-timers").put(key, listOf(Stream.of("silence"), at(35)));
        }
        pipe("beats", "alive", 10);
        pipe("beats", "late", 1);
        driver.advanceWallClockTime(ofMinutes(60));

        assertThat(out.readRecordsToList())
                .extracting(TestRecord::key, TestRecord::value, TestRecord::getRecordTime)
                .containsExactly(
                        tuple("late", "earlier", at(35)),
                        tuple("silent", "earlier", at(35)),
                        tuple("alive", "at 10", at(40)));
        assertThat(driver.getKeyValueStore("quiet-state").approximateNumEntries())
                .isZero();
    }

    @Test
    void aSilenceThatIsSetMovedAndReportedCausesSevenChangelogRecords() {
        start(input("beats").silentFor(ofMinutes(30)));
        var beats = driver.createInputTopic("beats", TEXT.serializer(), TEXT.serializer());
        String large = "x".repeat(20_000);
        beats.pipeInput("pump", "first " + large, at(0));
        beats.pipeInput("pump", large, at(1));
        driver.advanceWallClockTime(ofMinutes(60));

        assertThat(out.readValuesToList()).containsExactly(large);
        assertThat(changelogValues()).hasSize(7);
    }

    @Test
    void aLongListOfTimersOfAnEarlierVersionFiresInOrder() {
        start(input("in")
                .process(
                        Void.class,
                        String.class,
                        (value, key) -> key.setTimer("0", at(1)),
                        (timer, key) -> key.emit(timer),
                        Timed.as("many")));
        List<String> names = IntStream.range(0, 50).mapToObj(String::valueOf).toList();
        pipe("in", "key", 0);
        driver.getKeyValueStore("many-timers").put("key", listOf(names.stream(), at(1)));
        driver.advanceWallClockTime(ofMinutes(2));

        assertThat(out.readValuesToList()).isEqualTo(names);
    }

    private static KeyTimers listOf(Stream<String> names, Instant time) {
        return new KeyTimers(
                names.map(name -> new KeyTimers.Timer(name, KeyTimers.Clock.EVENT_TIME, time))
                        .toList(),
                0,
                0);
    }

    private long changelogBytes() {
        long total = changelogValues().stream()
                .mapToLong(value -> value == null ? 0 : value.length)
                .sum();
        assertThat(total).isPositive();
        return total;
    }

    private List<byte[]> changelogValues() {
        var bytes = Serdes.ByteArray().deserializer();
        return driver.producedTopicNames().stream()
                .filter(topic -> topic.endsWith("-changelog"))
                .flatMap(topic -> driver.createOutputTopic(topic, bytes, bytes).readValuesToList().stream())
                .toList();
    }

    private KGroupedStream<String, String> input(String topic) {
        return builder.stream(topic, Consumed.with(TEXT, TEXT)).groupByKey();
    }

    private void start(KStream<String, String> results) {
        results.to("out");
        driver = new TopologyTestDriver(builder.build(), settings);
        out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
    }

    private void pipe(String topic, String key, int minute) {
        driver.createInputTopic(topic, TEXT.serializer(), TEXT.serializer()).pipeInput(key, "at " + minute, at(minute));
    }

    private static Instant at(int minute) {
        return NOON.plus(ofMinutes(minute));
    }
}
