package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.KTable;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both sides of a join change between two commits. The operators behind it depend on its old values. */
class JoinedOldValuesIT {
    @Test
    void filterAndAggregationBehindAJoinOfCachedTablesAreRight(@TempDir Path temp) throws Exception {
        Map<String, String> filtered = new ConcurrentHashMap<>();
        Map<String, Long> counts = new ConcurrentHashMap<>();
        Consumer<StreamsBuilder> topology = builder -> {
            KTable<String, String> joined =
                    builder.<String, String>table("in").join(builder.<String, String>table("out"), String::concat);
            joined.filter((key, value) -> value.equals("00"))
                    .toStream()
                    .foreach((key, value) -> filtered.compute(key, (same, old) -> value));
            joined.groupBy((key, value) -> KeyValue.pair(value, value))
                    .count()
                    .toStream()
                    .foreach((key, count) -> counts.compute(key, (same, old) -> count == 0 ? null : count));
        };
        Map<String, String> rows = new HashMap<>();
        Random random = new Random(1);
        try (Rig rig = new Rig(temp)) {
            for (int run = 0; run < 3; run++) {
                for (int i = 0; i < 50; i++) {
                    String row = random.nextInt(2) + "" + random.nextInt(2);
                    rows.put("k" + i, row);
                    rig.lines.writeByKey("in", "k" + i, row.substring(0, 1));
                    rig.lines.writeByKey("out", "k" + i, row.substring(1));
                }
                try (KafkaStreams app = rig.start(Rig.Mode.EMBEDDED, topology)) {
                    Rig.catchUp(app);
                }
            }
        }

        assertThat(counts)
                .isEqualTo(rows.values().stream().collect(Collectors.groupingBy(row -> row, Collectors.counting())));
        rows.values().removeIf(row -> !row.equals("00"));
        assertThat(filtered).isEqualTo(rows);
    }
}
