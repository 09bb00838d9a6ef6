package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A foreign-key join turns the cache of its left table off. No function may notice that by getting an initial value. */
class InitialValueIT {
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final Map<Object, String> joined = new ConcurrentHashMap<>();

    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, arrival, aggregate",
        "MEMBER, arrival, aggregate",
        "EMBEDDED, arrival, count",
        "EMBEDDED, arrival, cogroup",
        "EMBEDDED, arrival, windows",
        "EMBEDDED, arrival, sliding",
        "EMBEDDED, time, aggregate"
    })
    void functionsSeeOnlyRowsOfTheTable(Mode mode, String order, String kind, @TempDir Path temp) throws Exception {
        try (Rig rig = new Rig(temp)) {
            List.of("left", "right").forEach(topic -> rig.client.createTopic(topic, 2, Map.of()));
            rig.lines.writeByKey("right", "1", "partner", 0);
            List.of("a", "b", "c", "d").forEach(key -> rig.lines.writeByKey("left", key, "1"));

            Rig.catchUp(rig.start(
                    mode,
                    builder -> observe(table(kind, builder.stream("left")), builder.table("right")),
                    "processing.order",
                    order));

            assertThat(seen).containsOnly("foreign key 1", "filter 1", "mapValues 1", "join 1", "groupBy 1");
            assertThat(joined.values()).hasSize(4).containsOnly("1 partner");
        }
    }

    private static KTable<?, ?> table(String kind, KStream<String, String> in) {
        KGroupedStream<String, String> grouped = in.groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
        Aggregator<String, String, String> last = (key, value, before) -> value;
        Duration hour = Duration.ofHours(1);
        return switch (kind) {
            case "count" -> grouped.count();
            case "cogroup" -> grouped.cogroup(last).aggregate(() -> "initial");
            case "windows" ->
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(hour)).count();
            case "sliding" ->
                grouped.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(hour))
                        .count();
            default -> grouped.aggregate(() -> "initial", last);
        };
    }

    private <K, V> void observe(KTable<K, V> table, KTable<String, String> right) {
        table.join(right, value -> see("foreign key", value), (value, partner) -> value + " " + partner)
                .toStream()
                .foreach(joined::put);
        table.join(table, (value, same) -> see("join", value) + see("join", same), Materialized.as("joined"));
        table.filter((key, value) -> !see("filter", value).isEmpty())
                .mapValues(value -> see("mapValues", value))
                .groupBy(
                        (key, value) -> KeyValue.pair(see("groupBy", value), ""),
                        Grouped.with(Serdes.String(), Serdes.String()))
                .count();
    }

    private String see(String function, Object value) {
        seen.add(function + " " + value);
        return value.toString();
    }
}
