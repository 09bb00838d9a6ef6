package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TestInputTopic;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.test.TestRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** What no window takes any more goes to a stream of its own. */
class LateRecordsTest {
    private static final Serde<String> STRING = Serdes.String();
    private static final Duration SIZE = Duration.ofMillis(10);

    private final StreamsBuilder builder = new StreamsBuilder();

    private KGroupedStream<String, String> grouped() {
        return builder.stream("in", Consumed.with(STRING, STRING))
                .groupBy((key, v) -> key, Grouped.with(STRING, STRING));
    }

    /** Late records, after one at 100 and these. */
    private List<TestRecord<String, String>> late(long... timesMs) {
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            in.pipeInput("k", "first", 100);
            for (long timeMs : timesMs) {
                in.pipeInput("k", "v" + timeMs, timeMs, List.of(new RecordHeader("mine", new byte[] {1})));
            }
            return driver.createOutputTopic("late", STRING, STRING).readRecordsToList();
        }
    }

    private static Map<String, String> headers(TestRecord<String, String> record) {
        return List.of(record.headers().toArray()).stream()
                .filter(header -> header.key().startsWith("splashdam"))
                .collect(Collectors.toMap(Header::key, header -> new String(header.value(), StandardCharsets.UTF_8)));
    }

    @Test
    void aRecordKeepsWhatItHasAndHeadersSayWhatItMissed() {
        grouped()
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, Duration.ofMillis(5)))
                .withLateRecords("late")
                .count();
        List<TestRecord<String, String>> late = late(84, 90, 96);
        assertThat(late).hasSize(1);
        assertThat(late.get(0).key()).isEqualTo("k");
        assertThat(late.get(0).value()).isEqualTo("v84");
        assertThat(late.get(0).timestamp()).isEqualTo(84);
        assertThat(late.get(0).headers().toArray()[0].key()).isEqualTo("mine");
        assertThat(headers(late.get(0)))
                .isEqualTo(Map.of(
                        LateRecords.WINDOW_START, "80",
                        LateRecords.WINDOW_END, "90",
                        LateRecords.CLOSED_UP_TO, "95"));
    }

    @Test
    void aRecordThatSomeWindowStillTakesIsNotLate() {
        grouped()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE).advanceBy(Duration.ofMillis(5)))
                .withLateRecords("late")
                .count();
        assertThat(late(94, 96)).extracting(TestRecord::value).containsExactly("v94");
    }

    @Test
    void resultsDoNotGoWhereLateRecordsGo() {
        grouped()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                .withLateRecords(
                        records -> records.mapValues(value -> "late " + value).to("late"))
                .reduce((before, value) -> value)
                .toStream((windowed, value) -> windowed.key())
                .to("results");
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), STRING, STRING, 0)) {
            TestInputTopic<String, String> in = driver.createInputTopic("in", STRING, STRING);
            in.pipeInput("k", "a", 100);
            in.pipeInput("k", "b", 3);
            assertThat(driver.createOutputTopic("late", STRING, STRING).readValuesToList())
                    .containsExactly("late b");
            assertThat(driver.createOutputTopic("results", STRING, STRING).readValuesToList())
                    .containsExactly("a");
        }
    }

    @Test
    void ofSessions() {
        grouped()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SIZE))
                .withLateRecords("late")
                .count();
        assertThat(late(89, 90)).extracting(TestRecord::value).containsExactly("v89");
    }

    @Test
    void ofSlidingWindows() {
        grouped()
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SIZE))
                .withLateRecords("late")
                .count();
        assertThat(late(50, 100, 101)).extracting(TestRecord::value).containsExactly("v50");
    }

    @Test
    void ofJoins() {
        KStream<String, String> in = builder.stream("in", Consumed.with(STRING, STRING));
        in.join(
                builder.stream("other", Consumed.with(STRING, STRING)),
                (left, right) -> left + right,
                JoinWindows.ofTimeDifferenceWithNoGrace(SIZE),
                StreamJoined.with(STRING, STRING, STRING).withLateRecords("late"));
        assertThat(late(79, 80, 99)).extracting(TestRecord::value).containsExactly("v79");
    }

    @Test
    void ofCogroupedWindowsAndSessions() {
        var cogrouped = grouped()
                .<String>cogroup((key, value, all) -> value)
                .cogroup(
                        builder.stream("other", Consumed.with(STRING, STRING)).groupByKey(),
                        (key, value, all) -> value);
        cogrouped
                .windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE))
                .withLateRecords("late")
                .aggregate(() -> "", Materialized.with(STRING, STRING));
        cogrouped
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SIZE))
                .withLateRecords("late")
                .aggregate(() -> "", (key, one, other) -> other, Materialized.with(STRING, STRING));

        assertThat(late(89, 99, 100)).extracting(TestRecord::value).containsExactly("v89", "v89", "v99");
    }
}
