package io.splashdam.streams;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.Suppressed.BufferConfig;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.WindowStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the total of a suppressed table with a batch calculation. The application restarts with held changes. */
class SuppressedTotalsIT {
    /** Each row adds this to the total besides its value, so that subtracting a count of 0 shows too. */
    private static final long PER_ROW = 1_000_000;

    private static final int RECORDS = 200;
    private static final int WINDOW_MS = 30;

    /** Releases all other changes, and is itself held. */
    private static final Input END = new Input("end", "0", 10_000);

    private Rig rig;

    private record Input(String key, String value, long timestampMs) {}

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"true, 100", "false, 100", "true, 3", "false, 3"})
    void aTimeLimitKeepsTheTotal(boolean isCached, int maxRecords) throws Exception {
        List<Input> input = input();
        Map<String, Long> rows = new HashMap<>();
        input.forEach(in -> rows.compute(in.key, (key, old) -> in.value == null ? null : Long.valueOf(in.value)));

        long total = total(
                builder -> builder.<String, String>table("in")
                        .suppress(Suppressed.untilTimeLimit(
                                ofMillis(20),
                                BufferConfig.maxRecords(maxRecords).emitEarlyWhenFull()))
                        .mapValues(value -> Long.valueOf(value)),
                isCached,
                input);

        assertThat(total).isEqualTo(totalOf(rows));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void finalResultsKeepTheTotal(boolean isCached) throws Exception {
        List<Input> input = input();
        Map<String, Long> rows = new HashMap<>();
        input.forEach(in -> rows.merge(in.key + "@" + in.timestampMs / WINDOW_MS, 1L, Long::sum));
        // The first record after the restart is late.
        input.add(input.size() / 2, input.get(0));

        long total = total(
                builder -> builder.<String, String>stream("in")
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(ofMillis(WINDOW_MS)))
                        .count(Materialized.<String, Long, WindowStore<Bytes, byte[]>>with(
                                        Serdes.String(), Serdes.Long())
                                .withRetention(ofHours(1)))
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())),
                isCached,
                input);

        assertThat(total).isEqualTo(totalOf(rows));
    }

    @Test
    void aWindowThatBeginsOutOfOrderAfterARestartReplacesNothing() throws Exception {
        long total = total(
                builder -> builder.<String, String>stream("in")
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(WINDOW_MS), ofMillis(100)))
                        .count(Materialized.with(Serdes.String(), Serdes.Long()))
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded())),
                false,
                Stream.of(0, 200, 130, 400)
                        .map(timeMs -> new Input("k", "v", timeMs))
                        .toList());

        assertThat(total).isEqualTo(4 * (PER_ROW + 1));
    }

    private static List<Input> input() {
        Random random = new Random(1);
        List<Input> input = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            input.add(new Input("k" + random.nextInt(6), random.nextInt(5) == 0 ? null : String.valueOf(i), i));
        }
        return input;
    }

    private static long totalOf(Map<String, Long> rows) {
        return rows.values().stream().mapToLong(value -> PER_ROW + value).sum();
    }

    private long total(Function<StreamsBuilder, KTable<?, Long>> table, boolean isCached, List<Input> input)
            throws InterruptedException {
        run(table, isCached, input.subList(0, input.size() / 2));
        run(table, isCached, input.subList(input.size() / 2, input.size()));
        run(table, isCached, List.of(END));
        List<String> totals = rig.lines.values("out");
        return Long.parseLong(totals.getLast());
    }

    private void run(Function<StreamsBuilder, KTable<?, Long>> table, boolean isCached, List<Input> input)
            throws InterruptedException {
        try (KafkaStreams app = rig.start(
                Rig.Mode.EMBEDDED,
                builder -> table.apply(builder)
                        .groupBy(
                                (key, value) -> KeyValue.pair("all", PER_ROW + value),
                                Grouped.with(Serdes.String(), Serdes.Long()))
                        .reduce(Long::sum, (total, value) -> total - value)
                        .toStream()
                        .mapValues(total -> total.toString())
                        .to("out"),
                "statestore.cache.max.bytes",
                isCached ? 1 << 20 : 0)) {
            // A cache forwards several changes of a key only if there are commits between them.
            for (int from = 0; from < input.size(); from += 10) {
                write(input.subList(from, Math.min(from + 10, input.size())));
                Rig.catchUp(app);
            }
        }
    }

    private void write(List<Input> input) {
        BatchBuilder batch = new BatchBuilder(1 << 20);
        batch.begin(ByteBuffer.allocate(1024));
        input.forEach(in -> batch.append(in.timestampMs, bytes(in.key), bytes(in.value), List.of()));
        rig.client.append("in", 0, batch.build());
    }

    private static ByteBuffer bytes(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
