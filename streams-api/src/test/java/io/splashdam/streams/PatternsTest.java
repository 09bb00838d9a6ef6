package io.splashdam.streams;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.pattern.PatternBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code match} in the test driver. An event such as {@code f3} has a kind, and its minute after noon. */
class PatternsTest {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Instant NOON = Instant.parse("2026-03-02T12:00:00Z");
    private static final Pattern<String> GUESSED =
            failed().times(3).followedBy("passed", is("p")).within(ofMinutes(10));

    private final StreamsBuilder builder = new StreamsBuilder();
    private final Properties settings = new Properties();
    private TopologyTestDriver driver;

    record Basket(List<String> items) {}

    @AfterEach
    void close() {
        if (driver != null) {
            driver.close();
        }
    }

    @Test
    void aBurstRaisesOneAlertAndLeavesNoState() {
        start(GUESSED);
        pipe("f0 f1 x2 f3 f4 f5 p10 p11 f12");
        driver.advanceWallClockTime(ofMinutes(11));

        assertThat(results()).containsExactly("{failed=[f0, f1, f3], passed=[p10]} at 10");
        assertThatNothingIsStored();
    }

    @Test
    void anAbsenceIsReportedAtItsDeadlineAndAStalledMatchAsIncomplete() {
        var matches = input().match(Pattern.<String>begin("ordered", is("o"))
                .followedBy("paid", is("p"))
                .notFollowedBy("shipped", is("s"))
                .within(ofMinutes(10)));
        start(matches.complete()
                .mapValues(match -> "unshipped " + match.all())
                .merge(matches.incomplete().mapValues(match -> "unpaid " + match.all())));
        pipe("o0 p1 s10 o20 p21 o22");

        driver.advanceWallClockTime(ofMinutes(8));
        assertThat(results()).isEmpty();
        driver.advanceWallClockTime(ofMinutes(3));
        assertThat(results()).containsExactly("unshipped [o20, p21] at 30", "unpaid [o22] at 32");
    }

    @Test
    void aLateEventTakesItsPlaceAmongTheKeptOnes() {
        start(GUESSED);
        pipe("f1 f5 p3 f2 f0");

        assertThat(results()).containsExactly("{failed=[f0, f1, f2], passed=[p3]} at 3");
    }

    @Test
    void aPatternWithoutAbsencesLeavesNoStateEvenIfLateRecordsHaveNoLimit() {
        settings.put("windows.open.ms", Long.MAX_VALUE);
        start(GUESSED);
        pipe("x0 f1 f2 f3 p4");

        assertThat(results()).hasSize(1);
        assertThatNothingIsStored();
    }

    @Test
    void aLateEventRefutesAnAbsenceAndRepeatsNoOverlappingMatch() {
        start(Pattern.<String>begin("asked", event -> event.matches("[ab].*"))
                .notFollowedBy("withdrawn", is("w"))
                .followedBy(
                        "answered",
                        (event, match) -> event.startsWith(match.first().startsWith("a") ? "x" : "y"))
                .within(ofMinutes(10))
                .overlapping());
        pipe("a0 b2 y3 a5 w1 x6");

        assertThat(results()).containsExactly("{asked=[b2], answered=[y3]} at 3", "{asked=[a5], answered=[x6]} at 6");
    }

    @Test
    void aLateOrderWhosePaymentMayBeForgottenIsNotUnpaid() {
        start(ordered().notFollowedBy("paid", is("p")).within(ofMinutes(10)));
        pipe("p5 o3 o6");
        driver.advanceWallClockTime(ofMinutes(20));

        assertThat(results()).containsExactly("{ordered=[o6]} at 16");
        assertThatNothingIsStored();
    }

    @Test
    void aLateOrderIsNotIncompleteIfItsPaymentMayHaveLeftWithAnotherMatch() {
        var matches = input().match(ordered()
                .followedBy("paid", is("p"))
                .within(ofMinutes(10))
                .overlapping());
        start(matches.incomplete().mapValues(match -> "unpaid " + match.all()));
        pipe("o4 p5 o3 o6");
        driver.advanceWallClockTime(ofMinutes(20));

        assertThat(results()).containsExactly("unpaid [o6] at 16");
    }

    @ParameterizedTest
    @MethodSource("pairsWithNothingBetween")
    void aLateEventBeginsNoMatchThatAForgottenOneMayRefuteAndTakesNoEventsFromOthers(PatternBuilder<String> pair) {
        start(pair.within(ofMinutes(10)));
        pipe("x2 f1 f3 f4");

        assertThat(results()).singleElement().asString().contains("f3", "f4").doesNotContain("f1");
    }

    static Stream<PatternBuilder<String>> pairsWithNothingBetween() {
        return Stream.of(
                failed().next("again", is("f")),
                failed().times(2).consecutive(),
                failed().notFollowedBy("other", is("x")).followedBy("again", is("f")));
    }

    @Test
    void aLateEventContinuesNoMatchThatAForgottenOneMayRefute() {
        start(ordered()
                .followedBy("paid", is("p"))
                .notFollowedBy("shipped", is("s"))
                .within(ofMinutes(10)));
        pipe("o0 s5 p3");
        driver.advanceWallClockTime(ofMinutes(20));

        assertThat(results()).isEmpty();
    }

    @Test
    void aLateEventCanEndAMatchWhateverWasForgottenAfterIt() {
        start(ordered()
                .notFollowedBy("withdrawn", is("w"))
                .followedBy("paid", is("p"))
                .within(ofMinutes(10)));
        pipe("o0 x5 p3");

        assertThat(results()).containsExactly("{ordered=[o0], paid=[p3]} at 3");
    }

    @Test
    void aMatchThatNeedsNoAbsenceCanBeginBeforeAForgottenEvent() {
        start(GUESSED);
        pipe("x5 f0 f1 f2 p3");

        assertThat(results()).containsExactly("{failed=[f0, f1, f2], passed=[p3]} at 3");
    }

    @Test
    void aLateOrderIsUnpaidIfNoNewerEventIsForgotten() {
        start(ordered().notFollowedBy("paid", is("p")).within(ofMinutes(10)));
        pipe("p1 o5 o1");
        driver.advanceWallClockTime(ofMinutes(20));

        assertThat(results()).containsExactly("{ordered=[o1]} at 11", "{ordered=[o5]} at 15");
    }

    @Test
    void theWorkAndTheChangelogOfAHotKeyGrowLinearly() {
        var calls = new AtomicLong();
        Predicate<String> fails = event -> calls.incrementAndGet() > 0 && event.startsWith("f");
        settings.put("statestore.cache.max.bytes", "1");
        start(input().match(
                        Pattern.begin("failed", fails)
                                .atLeast(3)
                                .followedBy("passed", is("p"))
                                .within(ofMinutes(1)),
                        match -> match.all("failed").size() + " failures",
                        Timed.as("rule")));
        var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
        for (int event = 0; event < 1_000; event++) {
            in.pipeInput("key", "f" + "-".repeat(100), NOON.plusMillis(120L * event));
        }
        pipe("p2");

        assertThat(results()).containsExactly("500 failures at 2");
        assertThat(calls).hasValue(1_001);
        assertThat(changelogBytes()).isLessThan(1_000 * 2_000);
        assertThatNothingIsStored();
    }

    @Test
    void theLimitIsAnErrorWithARemedy() {
        start(GUESSED.withLimit(4));
        pipe("f0 f1 f2 f3");

        assertThatThrownBy(() -> pipe("f4"))
                .hasMessageContaining("match rule (PatternsTest.java:")
                .rootCause()
                .hasMessage("The partial matches of one key would hold more than 4 events; shorten the time of within,"
                        + " or raise the limit with Pattern.withLimit");
    }

    @Test
    void aSkippedRecordChangesNothingAndAKeyAtItsLimitCanStillMatch() {
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        start(failed().atLeast(2)
                .followedBy(
                        "passed", event -> Integer.parseInt(event.substring(1)) != 2 ? event.startsWith("p") : fail())
                .within(ofMinutes(10))
                .withLimit(3));
        pipe("f0 f1 f2 f3 f4 p5");

        assertThat(results()).containsExactly("{failed=[f0, f1, f3], passed=[p5]} at 5");
    }

    private static boolean fail() {
        throw new IllegalStateException("A condition has failed");
    }

    @Test
    void anEventThatAnotherOperatorChangesIsKeptAsItWas() {
        var baskets = builder.withTypes(Basket.class).stream("in", Consumed.with(TEXT, TEXT))
                .mapValues(item -> new Basket(new ArrayList<>(List.of(item))));
        var pairs = baskets.groupByKey()
                .match(Pattern.<Basket>begin("any", basket -> true).times(2).within(ofMinutes(10)), Match::first);
        baskets.foreach((key, basket) -> basket.items().clear());
        start(pairs.mapValues(basket -> basket.items().toString()));
        pipe("a0 b1");

        assertThat(results()).containsExactly("[a0] at 1");
    }

    @Test
    void anEventThatTheReaderOfAMatchChangesIsUnchangedInOtherMatches() {
        var pair = Pattern.<Basket>begin("any", basket -> true).times(2).within(ofMinutes(10));
        start(builder.withTypes(Basket.class).stream("in", Consumed.with(TEXT, TEXT))
                .mapValues(item -> new Basket(new ArrayList<>(List.of(item))))
                .groupByKey()
                .match(pair.overlapping(), match -> {
                    match.last().items().addAll(0, match.first().items());
                    return match.last().items().toString();
                }));
        pipe("a0 b1 c2");

        assertThat(results()).containsExactly("[a0, b1] at 1", "[b1, c2] at 2");
    }

    @Test
    void aLateEventCanCompleteAMatchOfAKeyAtItsLimit() {
        start(GUESSED.withLimit(4));
        pipe("f0 f1 f2 f4 p3");

        assertThat(results()).containsExactly("{failed=[f0, f1, f2], passed=[p3]} at 3");
    }

    @Test
    void theLimitCountsTheEventsOfEachPartialMatchAfterALateEventToo() {
        start(failed().oneOrMore()
                .followedBy("passed", (event, match) -> event.startsWith("p"))
                .within(ofMinutes(10))
                .withLimit(6));
        pipe("f0 f1 f3");

        assertThatThrownBy(() -> pipe("f2")).rootCause().hasMessageContaining("more than 6 events");
    }

    @Test
    void aLateEventRewritesOnlyTheEventsAfterIt() {
        start(input().match(
                        failed().oneOrMore().followedBy("passed", is("p")).within(ofMinutes(10)),
                        match -> match.all("failed").stream()
                                        .map(String::length)
                                        .distinct()
                                        .toList() + " of " + match.all().size(),
                        Timed.as("rule")));
        var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
        pipe("f0 f5");
        for (int event = 0; event < 300; event++) {
            in.pipeInput("key", "f" + "-".repeat(100), NOON.plusMillis(event));
        }
        pipe("p6");

        assertThat(results()).containsExactly("[2, 101] of 303 at 6");
        assertThat(changelogBytes()).isLessThan(300 * 2_000);
        assertThatNothingIsStored();
    }

    @Test
    void shuffledEventsOfALongMatchAreStoredInTheOrderOfTheirTimes() {
        start(input().match(
                        failed().oneOrMore().followedBy("passed", is("p")).within(ofMinutes(100)),
                        match -> String.join(" ", match.all("failed")),
                        Timed.as("rule")));
        List<String> events =
                IntStream.range(0, 100).mapToObj(minute -> "f" + minute).toList();
        List<String> shuffled = new ArrayList<>(events.subList(0, 99));
        Collections.shuffle(shuffled, new Random(1));
        pipe("f99 " + String.join(" ", shuffled) + " p100");

        assertThat(results()).containsExactly(String.join(" ", events) + " at 100");
        assertThatNothingIsStored();
    }

    /** Unlike a pattern, {@code notFollowedBy} counts a follower that has the same time and was read first. */
    @Test
    void eventsWithTheSameTimeHaveTheOrderInWhichTheyAreRead() {
        start(failed().notFollowedBy("passed", is("p")).within(ofMinutes(10)));
        pipe("f0 p0 p1 f1");
        driver.advanceWallClockTime(ofMinutes(11));

        assertThat(results()).containsExactly("{failed=[f1]} at 11");
    }

    @Test
    void aMatchThatIsWrittenAsItIsHasARemedy() {
        builder.withTypes(Basket.class);
        input().match(GUESSED).complete().to("out");
        driver = new TopologyTestDriver(builder.build(), settings);

        assertThatThrownBy(() -> pipe("f0 f1 f2 p3"))
                .rootCause()
                .hasMessageContaining("a Match has no serde; map it to a value of your own first");
    }

    @Test
    void mistakesAreNamedWithTheirRemedies() {
        assertThatThrownBy(() -> failed().next("failed", is("f"))).hasMessageContaining("a name of its own");
        assertThatThrownBy(() -> failed().times(0)).hasMessageContaining("optional() to allow none");
        assertThatThrownBy(() -> failed().times(3, 2)).hasMessageContaining("the lower number first");
        assertThatThrownBy(() -> failed().times(2).oneOrMore()).hasMessageContaining("repeated twice");
        assertThatThrownBy(() -> failed().consecutive()).hasMessageContaining("repeat it first");
        assertThatThrownBy(() -> failed().notFollowedBy("n", is("n")).optional())
                .hasMessageContaining("forbids");
        assertThatThrownBy(() -> failed().optional().within(Duration.ZERO)).hasMessageContaining("without any event");
        assertThatThrownBy(() -> failed().within(ofMinutes(-1))).hasMessageContaining("zero or more");
        assertThatThrownBy(() -> new StreamsBuilder()
                        .<String, String>stream("in")
                                .groupByKey()
                                .match(GUESSED, Timed.as("rule").withRecordsAtOnce()))
                .hasMessageContaining("remove Timed.withRecordsAtOnce()");

        List<Match<String>> found = new ArrayList<>();
        start(input().match(GUESSED, match -> String.valueOf(found.add(match))));
        pipe("f0 f1 f2 p3");
        assertThatThrownBy(() -> found.getFirst().one("failed")).hasMessageContaining("has 3 events, not one");
        assertThatThrownBy(() -> found.getFirst().all("pased")).hasMessageContaining("use one of failed, passed");
    }

    private static PatternBuilder<String> failed() {
        return Pattern.begin("failed", is("f"));
    }

    private static PatternBuilder<String> ordered() {
        return Pattern.begin("ordered", is("o"));
    }

    private static Predicate<String> is(String kind) {
        return event -> event.startsWith(kind);
    }

    private KGroupedStream<String, String> input() {
        return builder.stream("in", Consumed.with(TEXT, TEXT)).groupByKey();
    }

    private void start(Pattern<String> pattern) {
        start(input().match(pattern, Match::toString, Timed.as("rule")));
    }

    private void start(KStream<String, String> results) {
        results.to("out", Produced.with(TEXT, TEXT));
        driver = new TopologyTestDriver(builder.build(), settings);
    }

    private void pipe(String events) {
        var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
        Stream.of(events.split(" "))
                .forEach(event -> in.pipeInput("key", event, NOON.plus(ofMinutes(Long.parseLong(event.substring(1))))));
    }

    private List<String> results() {
        return driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer()).readRecordsToList().stream()
                .map(each -> each.value() + " at "
                        + Duration.between(NOON, each.getRecordTime()).toMinutes())
                .toList();
    }

    private long changelogBytes() {
        var bytes = Serdes.ByteArray().deserializer();
        long total = driver.producedTopicNames().stream()
                .filter(topic -> topic.endsWith("-changelog"))
                .flatMap(topic -> driver.createOutputTopic(topic, bytes, bytes).readValuesToList().stream())
                .mapToLong(value -> value == null ? 0 : value.length)
                .sum();
        assertThat(total).isPositive();
        return total;
    }

    private void assertThatNothingIsStored() {
        for (String store : List.of("rule-state", "rule-earlier", "rule-timers", "rule-waiting")) {
            assertThat(driver.getKeyValueStore(store).approximateNumEntries())
                    .as(store)
                    .isZero();
        }
    }
}
