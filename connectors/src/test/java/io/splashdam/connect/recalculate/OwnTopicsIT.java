package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists the topics of a pipeline like that of the README. */
@Timeout(120)
class OwnTopicsIT {
    record Branch(String city) {}

    record Order(long cents) {}

    record Row(String city, long cents) {}

    @TempDir
    Path temp;

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient log = Embedded.on(broker).unwrap(LogClient.class);

    @BeforeEach
    void writeInput() throws IOException {
        Files.writeString(temp.resolve("shops.csv"), "id,city\na,Oslo\nb,Bergen\n");
        Files.writeString(temp.resolve("orders.csv"), "shop,cents\na,1200\nb,500\n");
    }

    @AfterEach
    void close() {
        log.close();
        broker.close();
    }

    @Test
    void pipelineHasOneTopicOfItsOwn() throws Exception {
        run();
        assertThat(log.topics())
                .filteredOn(topic -> !topic.startsWith("__"))
                .containsExactlyInAnyOrder(
                        "shops",
                        "orders",
                        "revenue",
                        "revenue-splashdam-records",
                        "revenue-daily-store-definitions",
                        "revenue-daily-shops-changelog",
                        "revenue-daily-sums-changelog");
        var first = log.topics();

        Files.writeString(temp.resolve("orders.csv"), "shop,cents\na,1300\nb,500\n");
        run();

        assertThat(log.topics())
                .filteredOn(topic -> !first.contains(topic))
                .containsExactly("revenue-daily-splashdam-reset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"revenue-connect-offsets", "revenue-splashdam-provenance"})
    void topicOfAFormatBetweenReleasesIsRefusedAndNothingIsWritten(String former) {
        log.createTopicIfAbsent(former, 1, Map.of("cleanup.policy", "compact"));
        CompactedTopic.append(log, former, 0, Map.of("@format", "3"), System.currentTimeMillis());

        assertThatThrownBy(this::run)
                .hasMessageContainingAll(former, "format version 3", "use the build that wrote it")
                .isInstanceOfSatisfying(
                        PipelineException.class,
                        e -> assertThat(e.reason()).isEqualTo(PipelineException.Reason.CONFLICT));

        assertThat(log.topics()).containsExactly(former);
        assertThat(CompactedTopic.read(log, former, 0)).isEqualTo(Map.of("@format", "3"));
    }

    private void run() throws Exception {
        var database = Database.at("jdbc:sqlite:" + temp.resolve("revenue.db"));
        try (Pipeline pipeline = Pipeline.builder("revenue")
                .set("state.dir", temp.resolve("state").toString())
                .source("shops", DataFiles.mirror(temp.resolve("shops.csv")).as(CsvLines.of("id")))
                .source("orders", DataFiles.mirror(temp.resolve("orders.csv")).as(CsvLines.of("shop")))
                .application("daily", OwnTopicsIT::daily)
                .sink(
                        "revenue",
                        JdbcSink.into(database, "revenue").upserting("city").creatingTable(),
                        Row.class)
                .recalculateOnChange()
                .build(Embedded.on(broker))) {
            pipeline.run();
        }
    }

    private static void daily(StreamsBuilder builder) {
        builder.withTypes(OwnTopicsIT.class);
        var shops = builder.table("shops", Consumed.of(Branch.class), Materialized.as("shops"));
        builder.stream("orders", Consumed.of(Order.class))
                .join(shops, (order, shop) -> new Row(shop.city(), order.cents()))
                .groupBy((shop, row) -> row.city())
                .aggregate(() -> 0L, (city, row, sum) -> sum + row.cents(), Materialized.as("sums"))
                .toStream()
                .mapValues(Row::new)
                .to("revenue");
    }
}
