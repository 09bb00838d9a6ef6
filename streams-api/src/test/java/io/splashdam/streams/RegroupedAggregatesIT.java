package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a cache, Kafka Streams subtracts the initial value of a new key from its group. The order of time has no cache there. */
class RegroupedAggregatesIT {
    @ParameterizedTest
    @CsvSource({"EMBEDDED, 0", "EMBEDDED, 1000000", "MEMBER, 1000000"})
    void newKeyIsNotSubtractedFromItsGroup(Mode mode, int cacheBytes, @TempDir Path temp) throws Exception {
        Duration hour = Duration.ofHours(1);
        try (Rig rig = new Rig(temp)) {
            rig.create("count", "aggregate", "windows", "sliding");
            for (String user : List.of("ann", "bob", "ann", "eve")) {
                rig.lines.writeByKey("in", user, "click", 1);
            }

            Rig.catchUp(rig.start(
                    mode,
                    builder -> {
                        KGroupedStream<String, String> clicks =
                                builder.<String, String>stream("in").groupByKey();
                        Map.<String, KTable<?, ?>>of(
                                        "count", clicks.count(),
                                        "aggregate", clicks.aggregate(() -> "", (user, click, all) -> all + click),
                                        "windows",
                                                clicks.windowedBy(TimeWindows.ofSizeWithNoGrace(hour))
                                                        .count(),
                                        "sliding",
                                                clicks.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(hour))
                                                        .count())
                                .forEach(RegroupedAggregatesIT::countRows);
                    },
                    "statestore.cache.max.bytes",
                    cacheBytes));

            for (String topic : List.of("count", "aggregate", "windows", "sliding")) {
                assertThat(rig.lines.values(topic)).as(topic).endsWith("3");
            }
        }
    }

    private static void countRows(String topic, KTable<?, ?> table) {
        table.groupBy((key, value) -> KeyValue.pair("users", ""), Grouped.with(Serdes.String(), Serdes.String()))
                .count()
                .toStream()
                .mapValues(count -> "" + count)
                .to(topic);
    }
}
