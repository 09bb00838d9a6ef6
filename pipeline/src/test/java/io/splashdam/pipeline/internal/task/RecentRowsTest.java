package io.splashdam.pipeline.internal.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.RowSink.RowFields;
import io.splashdam.pipeline.connector.SinkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecentRowsTest {
    private static final RowFields FIELDS = new RowFields(List.of("item"), List.of("item", "price", "stock"));

    @Test
    void aRowWithTwoPartitionsAndTwoValuesIsAConflictInAnyOrder() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            List<SinkRecord> records = new ArrayList<>();
            for (int id = random.nextInt(5); id >= 0; id--) {
                records.add(price(random.nextInt(3), "id" + id, "tea", random.nextInt(2)));
            }
            long partitions =
                    records.stream().map(SinkRecord::partition).distinct().count();
            long values = records.stream()
                    .map(each -> new String(each.value(), UTF_8))
                    .distinct()
                    .count();

            assertThat(hasConflict(records.toArray(SinkRecord[]::new)))
                    .as("round %d", round)
                    .isEqualTo(partitions > 1 && values > 1);
        }
    }

    @Test
    void aKeyMayMoveWithinItsTopicOnly() {
        assertThat(hasConflict(price(0, "a", "tea", 1), price(1, "a", "tea", 2)))
                .isFalse();
        assertThat(hasConflict(price(0, null, "tea", 1), price(1, null, "tea", 2)))
                .isTrue();
        assertThat(hasConflict(price(0, "a", "tea", 1), record("other", 0, "a", "{'item':'tea','price':2}")))
                .isTrue();
    }

    @Test
    void aDeletionDiffersFromAValue() {
        assertThat(hasConflict(price(0, "a", "tea", 1), record("out", 1, "tea", null)))
                .isTrue();
    }

    @Test
    void recordsMayWriteDifferentColumnsOfARow() {
        assertThat(hasConflict(price(0, "a", "tea", 1), record("stock", 0, "b", "{'item':'tea','stock':2}")))
                .isFalse();
    }

    @Test
    void recordsThatLeaveTheKeyToTheDatabaseHaveNoCommonRow() {
        assertThat(hasConflict(
                        record("out", 0, "a", "{'price':1}"),
                        record("out", 1, "b", "{'price':2}"),
                        record("out", 0, "c", "{'item':null,'price':3}"),
                        record("out", 1, "d", "{'item':null,'price':4}")))
                .isFalse();
    }

    @Test
    void theLeastRecentlyWrittenRowsAreForgotten() {
        RecentRows rows = new RecentRows(FIELDS, 10_000);
        add(rows, price(0, "a", "old", 1));
        for (int other = 0; other < 1_000; other++) {
            add(rows, price(0, "a", "frequent", 1));
            add(rows, price(0, "a", "other" + other, 1));
        }

        assertThat(add(rows, price(1, "b", "old", 2))).isNull();
        assertThat(add(rows, price(1, "b", "frequent", 2)).row()).isEqualTo("item=frequent");
    }

    private static boolean hasConflict(SinkRecord... records) {
        RecentRows rows = new RecentRows(FIELDS, 10_000);
        return List.of(records).stream().anyMatch(record -> add(rows, record) != null);
    }

    private static RecentRows.Conflict add(RecentRows rows, SinkRecord record) {
        return rows.add(record, 0, record);
    }

    private static SinkRecord price(int partition, String key, String item, int price) {
        return record("out", partition, key, "{'item':'%s','price':%d}".formatted(item, price));
    }

    private static SinkRecord record(String topic, int partition, String key, String value) {
        return new SinkRecord(new TopicPartition(topic, partition), 0, 0, bytes(key), bytes(value), List.of());
    }

    private static byte[] bytes(String text) {
        return text == null ? null : text.replace('\'', '"').getBytes(UTF_8);
    }
}
