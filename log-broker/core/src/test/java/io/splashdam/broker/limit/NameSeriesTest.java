package io.splashdam.broker.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NameSeriesTest {
    private static final List<String> CHOSEN =
            List.of("billing", "app2", "g", "g-real", "s3-sink", "console-consumer-main", "job-0-sink", "job-1-7", "");

    private final Random random = new Random(1);

    @Test
    void generatedNamesFormSeriesWithoutTheNamesThatPeopleChose() {
        List<IntFunction<String>> generators = List.of(
                i -> "g" + i,
                i -> "g-" + i,
                i -> "job-0-" + i,
                i -> "console-consumer-" + random.nextInt(100_000),
                i -> uuid(),
                i -> "anonymous." + uuid(),
                i -> "spark-kafka-source-" + uuid() + "-" + random.nextInt() + "-driver-0",
                i -> "probe-" + (1_800_000_000 + i) + "-" + random.nextInt(30_000),
                i -> "test_" + Long.toString(random.nextLong() >>> 1, 36));
        for (IntFunction<String> generator : generators) {
            List<String> names = new ArrayList<>(CHOSEN);
            IntStream.range(0, 2_000).mapToObj(generator).forEach(names::add);

            assertThat(NameSeries.of(names, 100).stream().flatMap(List::stream))
                    .as(generator.apply(0))
                    .hasSizeGreaterThan(1_900)
                    .doesNotContainAnyElementsOf(CHOSEN);
        }
    }

    @Test
    void eachSubtaskOfEachJobHasItsOwnSeries() {
        List<String> names = IntStream.range(0, 600)
                .mapToObj(i -> "job" + i % 2 + "-" + i % 3 + "-" + i)
                .toList();

        assertThat(NameSeries.of(names, 16)).hasSize(6).allMatch(series -> series.size() == 100);
    }

    @Test
    void namesWithThousandsOfWordsDoNotOverflowTheStack() {
        List<String> names =
                IntStream.range(0, 20).mapToObj(i -> "a-".repeat(15_000) + i).toList();

        assertThat(NameSeries.of(names, 16)).isEmpty();
    }

    private String uuid() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
