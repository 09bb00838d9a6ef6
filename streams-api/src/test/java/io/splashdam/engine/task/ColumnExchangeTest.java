package io.splashdam.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.StandardCodecs;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnExchangeTest {
    private static final int PARTITIONS = 3;

    private final List<List<Row>> received = lists();
    private final LocalPartition[] partitions =
            received.stream().map(ColumnExchangeTest::collecting).toArray(LocalPartition[]::new);

    private record Row(Object key, Object value, long timestampMs, int origin, List<Header> headers) {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rowsReachKafkasPartitionInTheirOrder(boolean isValueCopied) {
        Random random = new Random(5);
        var exchange =
                new ColumnExchange(StandardCodecs.STRING, isValueCopied ? StandardCodecs.STRING : null, PARTITIONS);
        List<List<Row>> expected = lists();
        for (int round = 0; round < 12; round++) {
            List<Row> rows = new ArrayList<>();
            for (int origin = PARTITIONS + random.nextInt(3000); origin > 0; origin--) {
                String key = "k\u00e4".repeat(random.nextInt(7));
                String value = random.nextInt(5) == 0 ? null : "v".repeat(random.nextInt(3));
                List<Header> headers = round % 3 == 0 && random.nextBoolean()
                        ? List.of(new RecordHeader("h" + origin, new byte[0]))
                        : List.of();
                rows.add(new Row(key, value, 7L * origin, origin, headers));
                expected.get(Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % PARTITIONS)
                        .add(new Row(key, isValueCopied || value == null ? value : "", 7L * origin, origin, headers));
            }
            assertThat(exchange.route(batch(rows), partitions)).isTrue();
        }
        Arrays.stream(partitions).forEach(LocalPartition::drain);

        assertThat(received).isEqualTo(expected);
    }

    @Test
    void nothingIsAddedIfARowNeedsToBeProcessedAlone() {
        var exchange = new ColumnExchange(StandardCodecs.STRING, StandardCodecs.STRING, PARTITIONS);
        Row good = row("k", "v");
        String large = "x".repeat(2 << 20);
        for (Row other : List.of(row(null, "v"), row(1L, "v"), row("k", 1L), row(large, "v"), row("k", large))) {
            assertThat(exchange.route(batch(List.of(good, good, other, good)), partitions))
                    .isFalse();
        }
        assertThat(partitions).noneMatch(LocalPartition::drain);
        assertThat(exchange.route(batch(List.of(good, good, good)), partitions)).isTrue();
    }

    private static Row row(Object key, Object value) {
        return new Row(key, value, 0, 0, List.of());
    }

    private static List<List<Row>> lists() {
        return Stream.<List<Row>>generate(ArrayList::new).limit(PARTITIONS).toList();
    }

    private static RecordBatch batch(List<Row> rows) {
        RecordBatch batch = new RecordBatch();
        for (Row row : rows) {
            batch.keys().addObject(row.key());
            batch.values().addObject(row.value());
            batch.endRow(row.timestampMs(), row.origin());
            batch.setLastHeaders(row.headers());
        }
        return batch;
    }

    private static LocalPartition collecting(List<Row> into) {
        return LocalPartition.proxy(new LocalPartition.Receiver() {
            @Override
            public RecordBatch emptyBatch() {
                return new RecordBatch();
            }

            @Override
            public void take(RecordBatch batch) {
                // A value that was not copied is then read as an empty text.
                batch.values().serde(StandardCodecs.STRING);
                for (int row = 0; row < batch.count(); row++) {
                    into.add(new Row(
                            batch.keys().get(row),
                            batch.values().get(row),
                            batch.timestampMs(row),
                            batch.origin(row),
                            batch.headers(row)));
                }
            }
        });
    }
}
