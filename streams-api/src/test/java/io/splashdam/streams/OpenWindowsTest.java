package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Windows that stay open give the results of sorted input for any order, also far behind the index of their store. */
class OpenWindowsTest {
    private static final Duration SIZE = Duration.ofSeconds(10);
    private static final long STEP_MS = Duration.ofHours(5).toMillis();

    @ParameterizedTest
    @ValueSource(strings = {"hopping", "sliding", "sessions"})
    void shuffledInputHasTheResultsOfSortedInput(String windows) {
        var random = new Random(1);
        List<Long> timesMs = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            timesMs.add(STEP_MS * random.nextInt(1, 30) + random.nextInt(100_000));
        }

        Map<String, Long> ofShuffled = counts(windows, timesMs, Long.MAX_VALUE);

        Collections.sort(timesMs);
        assertThat(ofShuffled).hasSizeGreaterThan(100).isEqualTo(counts(windows, timesMs, 0));
    }

    private static Map<String, Long> counts(String windows, List<Long> timesMs, long openMs) {
        var builder = new StreamsBuilder();
        Map<String, Long> counts = new HashMap<>();
        count(
                        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                                .groupByKey(),
                        windows)
                .toStream()
                .foreach((key, count) -> counts.compute(key.toString(), (any, before) -> count));
        var settings = new Properties();
        settings.put("windows.open.ms", openMs);
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            var input = driver.createInputTopic(
                    "in", Serdes.String().serializer(), Serdes.String().serializer());
            timesMs.forEach(timeMs -> input.pipeInput("k" + timeMs % 2, "", timeMs));
        }
        return counts;
    }

    private static KTable<Windowed<String>, Long> count(KGroupedStream<String, String> keys, String windows) {
        return switch (windows) {
            case "hopping" ->
                keys.windowedBy(TimeWindows.ofSizeWithNoGrace(SIZE).advanceBy(SIZE.dividedBy(2)))
                        .count();
            case "sliding" ->
                keys.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(SIZE))
                        .count();
            default ->
                keys.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SIZE)).count();
        };
    }
}
