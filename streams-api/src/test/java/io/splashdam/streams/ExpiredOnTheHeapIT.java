package io.splashdam.streams;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.state.SessionStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that no result changes when full caches drop their expired entries instead of writing them
 * (docs/internals/design/stores.md).
 */
class ExpiredOnTheHeapIT {
    private static final int RECORDS = 3_000;

    /** With such keys, the smallest cache is full after about 150 entries. */
    private static final String PADDING = "k".repeat(500);

    @TempDir
    Path temp;

    @Test
    void smallCachesAndRestartsGiveTheResultsOfOneRunWithLargeCaches() throws Exception {
        List<String> expected = run("large", 64 << 20, 1);

        assertThat(expected).hasSizeGreaterThan(RECORDS);
        assertThat(run("small", 1, 3)).isEqualTo(expected);
    }

    private List<String> run(String name, int cacheBytes, int runs) throws Exception {
        Random random = new Random(1);
        try (Rig rig = new Rig(temp.resolve(name)).withoutWait()) {
            for (int i = 1; i <= RECORDS; i++) {
                // Many records arrive at about the time at which their partners expire.
                long timestampMs = 1_000 + i - random.nextInt(60);
                rig.lines.writeByKey("in", PADDING + random.nextInt(12), (i % 2 == 0 ? "l" : "r") + i, timestampMs);
                if (i % (RECORDS / runs) == 0) {
                    try (KafkaStreams app = rig.start(
                            Mode.EMBEDDED,
                            ExpiredOnTheHeapIT::joinAndSessions,
                            "default.dsl.store",
                            "rocksDB",
                            "statestore.cache.max.bytes",
                            cacheBytes)) {
                        Rig.catchUp(app);
                    }
                }
            }
            return rig.lines.values("out");
        }
    }

    private static void joinAndSessions(StreamsBuilder builder) {
        KStream<String, String> in = builder.stream("in");
        in.filter((key, value) -> value.startsWith("l"))
                .join(
                        in.filter((key, value) -> value.startsWith("r")),
                        (left, right) -> left + right,
                        JoinWindows.ofTimeDifferenceAndGrace(ofMillis(10), ofMillis(20)))
                .to("out");
        in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(10), ofMillis(20)))
                .count(Materialized.<String, Long, SessionStore<Bytes, byte[]>>with(Serdes.String(), Serdes.Long())
                        .withCachingDisabled())
                .toStream()
                .map((key, count) -> KeyValue.pair("session", key.window() + ": " + count))
                .to("out");
    }
}
