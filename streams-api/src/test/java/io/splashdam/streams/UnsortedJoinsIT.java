package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.DroppedRecords.Cause;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.TimestampExtractor;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders are joined with prices. The value of each record is its month in 2025, which is also its event time. */
class UnsortedJoinsIT {
    private static final TimestampExtractor MONTH = (record, previousMs) ->
            record.value() == null ? record.timestamp() : startOf(Integer.parseInt((String) record.value()));

    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.create("orders", "prices");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void versionedTableGivesEachOrderThePriceOfItsTimeInAnyOrderOfBothInputs() throws Exception {
        write("prices", "tea 1", "tea 11", "rum 6", "rum 1");
        write("orders", "rum 2", "tea 12", "tea 3", "rum 7");

        KafkaStreams app = join(versioned());

        assertThat(rig.lines.values("out")).containsExactly("rum 2: 1", "tea 12: 11", "tea 3: 1", "rum 7: 6");
        assertThat(app.droppedRecords()).isEmpty();
    }

    @Test
    void versionedTableReadsANewPriceInTimeAlthoughAnEarlierRunHasReadALaterOne() throws Exception {
        write("prices", "tea 1", "rum 11");
        write("orders", "tea 2");
        join(versionedForAYear()).close();
        write("prices", "tea 3");
        write("orders", "tea 4");

        join(versionedForAYear());

        assertThat(rig.lines.values("out")).containsExactly("tea 2: 1", "tea 4: 3");
    }

    @Test
    void rowBehindARowOfAnEarlierRunIsReported() throws Exception {
        write("prices", "tea 1", "rum 11");
        write("orders", "tea 2");
        join(Materialized.as("prices")).close();
        write("prices", "tea 3");
        write("orders", "tea 4");

        expectOneReport(join(Materialized.as("prices")), "prices, partition 0, offset 2");
    }

    @Test
    void rowThatComesAfterItsOrderIsReported() throws Exception {
        write("prices", "tea 1", "tea 11", "rum 1");
        write("orders", "rum 2", "tea 12");

        expectOneReport(join(Materialized.as("prices")), "prices, partition 0, offset 2");
    }

    @Test
    void rowThatReplacesANewerRowIsReported() throws Exception {
        write("prices", "tea 11", "tea 1");
        write("orders", "tea 12");

        expectOneReport(join(Materialized.as("prices")), "prices, partition 0, offset 1");
    }

    @Test
    void oldRowThatNoOrderHasMissedChangesNothing() throws Exception {
        write("prices", "tea 1", "tea 6", "tea 11", "rum 1");
        write("orders", "tea 2", "tea 7", "rum 12");

        KafkaStreams app = join(Materialized.as("prices"));

        assertThat(rig.lines.values("out")).containsExactly("tea 2: 1", "tea 7: 6", "rum 12: 1");
        assertThat(app.droppedRecords()).isEmpty();
    }

    @Test
    void versionedTableDelaysFinalResultsOnlyByTheShortWait() throws Exception {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("orders", Consumed.with(MONTH))
                        .join(builder.table("prices", Consumed.with(MONTH), versioned()), (order, price) -> price)
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count()
                        .toStream((product, count) -> product.key())
                        .mapValues(count -> Long.toString(count))
                        .to("out"));
        catchUp(app);

        write("prices", "tea 1");
        write("orders", "tea 2", "tea 3");
        catchUp(app);

        assertThat(rig.lines.values("out")).containsExactly("1");
    }

    @Test
    void rowsWithTheTimestampZeroAreNeverLate() throws Exception {
        var timeless = Consumed.with(Serdes.String(), Serdes.String()).withTimestampExtractor((record, previous) -> 0L);
        write("prices", "tea 1");
        write("orders", "tea 2");
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("orders", Consumed.with(MONTH))
                        .join(builder.table("prices", timeless), (order, price) -> price)
                        .to("out"));
        catchUp(app);
        write("prices", "tea 3");
        catchUp(app);

        assertThat(rig.lines.values("out")).containsExactly("1");
        assertThat(app.droppedRecords()).isEmpty();
    }

    @Test
    void orderThatMeetsALaterPriceIsReported() throws Exception {
        write("prices", "tea 1", "tea 11");
        write("orders", "tea 12", "tea 3");

        expectOneReport(join(Materialized.as("prices")), "orders, partition 0, offset 1");
    }

    @Test
    void orderThatMissesADeletedPriceIsReported() throws Exception {
        write("prices", "tea 1");
        rig.lines.writeByKey("prices", "tea", null, startOf(11));
        write("orders", "tea 12", "tea 3");

        expectOneReport(join(Materialized.as("prices")), "orders, partition 0, offset 1");
    }

    @Test
    void orderThatMissesAnExpiredPriceIsReported() throws Exception {
        write("prices", "tea 1", "rum 11");
        write("orders", "tea 12", "tea 3");

        expectOneReport(
                join(Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("prices")
                        .withTtl(Duration.ofDays(180))),
                "orders, partition 0, offset 1");
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> versioned() {
        return Materialized.as(Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(1)));
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> versionedForAYear() {
        return Materialized.as(Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(365)));
    }

    private KafkaStreams join(Materialized<String, String, KeyValueStore<Bytes, byte[]>> store)
            throws InterruptedException {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("orders", Consumed.with(MONTH))
                        .join(
                                builder.table("prices", Consumed.with(MONTH), store),
                                (product, order, price) -> product + " " + order + ": " + price)
                        .to("out"));
        catchUp(app);
        return app;
    }

    private static void expectOneReport(KafkaStreams app, String place) {
        assertThat(app.droppedRecords()).singleElement().satisfies(report -> {
            assertThat(report.cause()).isEqualTo(Cause.LATE_FOR_TABLE);
            assertThat(report.count()).isEqualTo(1);
            assertThat(report.toString()).contains("topic " + place, "versioned");
        });
    }

    private void write(String topic, String... records) {
        for (String record : records) {
            rig.lines.writeByKey(topic, record.split(" ")[0], record.split(" ")[1]);
        }
    }

    private static long startOf(int month) {
        return LocalDate.of(2025, month, 1)
                .atStartOfDay()
                .toInstant(ZoneOffset.UTC)
                .toEpochMilli();
    }
}
