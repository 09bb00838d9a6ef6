package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a pipeline keeps its input, and that {@code keep.input} limits only the topics that it has created. */
@Timeout(120)
class KeptInputIT {
    private static final String FOREVER = String.valueOf(Long.MAX_VALUE);
    private static final String MONTH_MS = String.valueOf(Duration.ofDays(30).toMillis());
    private static final Instant LONG_AGO = Instant.parse("2020-01-01T00:00:00Z");

    @TempDir
    Path temp;

    @Test
    void oldInputStaysUntilItIsLimited() throws Exception {
        try (Splashdam splashdam = open()) {
            run(program(), splashdam);
            splashdam.client().createTopic("other", 1, Map.of());
            for (String topic : List.of("orders", "other")) {
                try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
                    writer.write("a", "1", LONG_AGO.toEpochMilli());
                }
            }
            run(program(), splashdam);
        }
        // The broker counts the retention of an input from the time of its files.
        try (Stream<Path> files = Files.walk(temp.resolve("data"))) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(LONG_AGO));
            }
        }

        try (Splashdam splashdam = open()) {
            await().until(() -> startOffset(splashdam, "other") > 0);
            assertThat(startOffset(splashdam, "orders")).isZero();

            run(program().set("keep.input", "30d"), splashdam);
            await().until(() -> startOffset(splashdam, "orders") > 0);
        }
    }

    @Test
    void aTableIsCompactedAsLateAsTheBrokersPermit() throws Exception {
        String dayMs = String.valueOf(Duration.ofDays(1).toMillis());
        try (Splashdam splashdam = Splashdam.inMemory(Map.of("log.cleaner.max.compaction.lag.ms", dayMs))) {
            run(program(), splashdam);
            assertThat(settings(splashdam, "shops")).isEqualTo(table(dayMs));

            run(program().keepInput(Duration.ofHours(1)), splashdam);
            assertThat(settings(splashdam, "shops")).isEqualTo(table("3600000"));

            run(program().keepInput(Duration.ofDays(30)), splashdam);
            assertThat(settings(splashdam, "shops")).isEqualTo(table(dayMs));
        }
    }

    @Test
    void theLimitFollowsTheProgram() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(program().keepInput(Duration.ofDays(30)), splashdam);
            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", MONTH_MS));
            assertThat(settings(splashdam, "shops")).isEqualTo(table(MONTH_MS));
            assertThat(settings(splashdam, "results")).isEmpty();

            run(program(), splashdam);
            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", "-1"));
            assertThat(settings(splashdam, "shops")).isEqualTo(table(FOREVER));
        }
    }

    @Test
    void eventsThatBecomeATableNoLongerExpire() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(program().set("keep.input", "30d"), splashdam);

            PipelineBuilder changed = Pipeline.builder("p")
                    .set("state.dir", temp.resolve("state"))
                    .set("keep.input", "30d")
                    .application("other", builder -> builder.withTypes().table("orders", Consumed.of(String.class)));
            run(changed, splashdam);

            assertThat(settings(splashdam, "orders")).isEqualTo(table(MONTH_MS));
        }
    }

    @Test
    void theSettingsOfOthersStay() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopic("orders", 1, Map.of("retention.ms", "-1"));
            run(program(), splashdam);
            log(splashdam).setTopicSetting("shops", "min.compaction.lag.ms", "5");

            run(program().set("keep.input", "30d"), splashdam);

            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", "-1"));
            assertThat(settings(splashdam, "shops")).isEqualTo(table("5"));
        }
    }

    @Test
    void aTopicThatSomeoneHasCreatedAgainStays() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(program(), splashdam);
            splashdam.client().deleteTopic("orders");
            splashdam.client().createTopic("orders", 1, Map.of("retention.ms", "-1"));

            run(program().set("keep.input", "30d"), splashdam);

            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", "-1"));
        }
    }

    @Test
    void declaredSettingsWin() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            PipelineBuilder declaring = program()
                    .topic("orders", 1, Map.of("retention.ms", 1000))
                    .topic("shops", 1, Map.of("cleanup.policy", "compact"));
            run(declaring, splashdam);
            run(declaring.set("keep.input", "30d"), splashdam);

            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", "1000"));
            assertThat(settings(splashdam, "shops")).isEqualTo(Map.of("cleanup.policy", "compact"));
        }
    }

    @Test
    void aSourceThatAsksForCompactionKeepsTheVersionsOfItsRows() throws Exception {
        String url = "jdbc:sqlite:" + temp.resolve("shop.db");
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.createStatement().execute("CREATE TABLE prices (id TEXT PRIMARY KEY, cents INTEGER)");
        }
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(Pipeline.builder("p").source("prices", JdbcTableSource.of(Database.at(url), "prices")), splashdam);

            assertThat(settings(splashdam, "prices")).isEqualTo(table(FOREVER));
        }
    }

    @Test
    void thePlanShowsWhatIsKept() throws Exception {
        try (Splashdam splashdam = open()) {
            run(program(), splashdam);
            try (var orders = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
                orders.write("a", "1");
                orders.write("b", "2");
            }
        }
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, UTF_8);

        int code = program().execute(out, out, "plan", "--set", "keep.input=30d", "--embedded", temp + "/data");

        assertThat(code).isZero();
        assertThat(printed.toString(UTF_8))
                .containsPattern("orders +2 +[1-9]\\d* B .* 30 days")
                .containsPattern("A recalculation of everything reads about 2 records \\([1-9]\\d* B\\)");
    }

    @Test
    void aRemoteLogGetsTheLimitAndReportsItsSizes() throws Exception {
        try (Splashdam splashdam = open()) {
            run(program(), splashdam);
            try (var orders = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
                orders.write("a", "1");
            }
            PipelineBuilder limited = program().keepInput(Duration.ofDays(30));

            try (Pipeline remote = limited.build(LogConnection.to(splashdam.listen(0), Map.of()))) {
                PipelinePlan.Size size = remote.plan().storage().replayed();
                assertThat(size.records()).isEqualTo(1);
                assertThat(size.bytes()).isPositive();
                remote.run();
            }

            assertThat(settings(splashdam, "orders")).isEqualTo(Map.of("retention.ms", MONTH_MS));
        }
    }

    @Test
    void anAmbiguousLimitIsRefused() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThatThrownBy(() -> run(program().set("keep.input", "3m"), splashdam))
                    .hasMessageContaining("keep.input=3m: expected");
        }
    }

    private static Map<String, String> table(String lagMs) {
        return Map.of("cleanup.policy", "compact,delete", "retention.ms", "-1", "min.compaction.lag.ms", lagMs);
    }

    private PipelineBuilder program() {
        return Pipeline.builder("p")
                .set("state.dir", temp.resolve("state"))
                .topic("orders", 1)
                .topic("shops", 1)
                .application("app", builder -> {
                    var shops = builder.withTypes().table("shops", Consumed.of(String.class));
                    builder.stream("orders", Consumed.of(String.class))
                            .leftJoin(shops, (order, shop) -> order)
                            .to("results");
                });
    }

    private Splashdam open() {
        return Splashdam.open(temp.resolve("data"), Map.of("log.retention.check.interval.ms", "50"));
    }

    private static void run(PipelineBuilder program, Splashdam splashdam) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
    }

    private static LogClient log(Splashdam splashdam) {
        return Embedded.on(splashdam).unwrap(LogClient.class);
    }

    private static long startOffset(Splashdam splashdam, String topic) {
        return log(splashdam).beginningOffset(new TopicPartition(topic, 0));
    }

    private static Map<String, String> settings(Splashdam splashdam, String topic) {
        var settings = new HashMap<>(Broker.of(splashdam).image().topic(topic).configs());
        settings.remove("message.timestamp.after.max.ms");
        return settings;
    }
}
