package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a program that reads CSV from a bucket, and writes Parquet to it. */
@Timeout(180)
class BucketPipelineIT {
    public record Order(String id, long cents) {}

    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();
    private String printed = "";

    @TempDir
    Path temp;

    private PipelineBuilder program(int factor) {
        return Pipeline.builder("shop")
                .version("factor " + factor)
                .source(
                        "orders",
                        DataFiles.feed(bucket + "/in/*.csv")
                                .as(CsvLines.of("id"))
                                .withSettleMs(0))
                .application(
                        "scale",
                        builder -> builder.stream("orders", Consumed.with(Serdes.String(), JsonSerde.of(Order.class)))
                                .mapValues(order -> new Order(order.id(), factor * order.cents()))
                                .to("scaled", Produced.with(Serdes.String(), JsonSerde.of(Order.class))))
                .sink("out", "scaled", FileSink.into(bucket + "/out").as(Format.PARQUET), Order.class);
    }

    private void order(String id, int cents) throws IOException {
        bucket.resolve("in/" + id + ".csv").write(("id,cents\n" + id + "," + cents + "\n").getBytes(UTF_8));
    }

    private int execute(String machine, int factor, String command) {
        return execute(factor, command + " --embedded " + temp.resolve(machine));
    }

    private int execute(int factor, String command) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        int code = program(factor).execute(out, out, command.split(" "));
        printed = bytes.toString(UTF_8);
        return code;
    }

    private void succeed(String machine, int factor, String command) {
        assertThat(execute(machine, factor, command)).as(printed).isZero();
    }

    private void succeed(int factor, String command) {
        assertThat(execute(factor, command)).as(printed).isZero();
    }

    private List<String> results() throws Exception {
        Path files = S3Server.download(bucket.resolve("out"), ".*", Files.createTempDirectory(temp, "results"));
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                ResultSet found = connection
                        .createStatement()
                        .executeQuery("SELECT id || '=' || cents FROM '" + files + "/**/*.parquet' ORDER BY 1")) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        }
        return rows;
    }

    @Test
    void aRecalculationReplacesTheObjectsAndOnlyOneLogOwnsThem() throws Exception {
        order("a", 1);
        succeed("server", 1, "run");
        order("b", 2);
        succeed("server", 1, "run");
        assertThat(results()).containsExactly("a=1", "b=2");

        succeed("server", 10, "recalculate");
        assertThat(results()).containsExactly("a=10", "b=20");
        assertThat(S3Server.objects(bucket, "out/\\.replaced-shop-out/.*\\.parquet\\.old"))
                .hasSize(2);

        assertThat(execute("laptop", 3, "run")).isEqualTo(5);
        assertThat(printed).contains("files in " + bucket + "/out", "another log");
        succeed("laptop", 3, "recalculate --take-over sink.out");
        assertThat(execute("server", 10, "run")).isEqualTo(5);
        assertThat(results()).containsExactly("a=3", "b=6");
        assertThat(Path.of("s3:")).doesNotExist();
    }

    @Test
    void aRollbackInTheBucketCorrectsTheObjects() throws Exception {
        order("a", 1);
        succeed("server", 1, "run");
        succeed("server", 1, "savepoint " + bucket + "/before-v2");
        assertThat(execute("server", 1, "savepoint " + bucket + "/before-v2")).isEqualTo(5);
        order("b", 2);
        succeed("server", 100, "accept");
        succeed("server", 100, "run");
        assertThat(results()).containsExactly("a=1", "b=200");

        assertThat(execute("server", 1, "rollback " + bucket + "/misspelled --execute"))
                .isEqualTo(3);
        succeed("server", 1, "rollback " + bucket + "/before-v2 --execute");
        succeed("server", 1, "accept");
        succeed("server", 1, "run");

        assertThat(results()).containsExactly("a=1", "b=2");
    }

    @Test
    @Tag("soak")
    void aServiceThatWasStoppedWithOpenFilesMovesAndRecalculates() throws Exception {
        order("a", 1);
        succeed("server", 1, "run");
        order("b", 2);
        succeed("server", 1, "run");
        order("c", 3);
        try (Splashdam log = Splashdam.open(temp.resolve("server"));
                Pipeline service = program(1).set("console", "off").build(Embedded.on(log))) {
            service.serve();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> service.status().stream().allMatch(each -> each.records() > 0));
        }

        try (Splashdam cluster = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String address = cluster.listen(0);
            succeed("server", 1, "move --execute --to " + address);
            String onCluster = " --bootstrap " + address + " --set state.dir=" + temp.resolve("state");
            succeed(1, "savepoint " + bucket + "/moved" + onCluster);
            order("d", 4);
            succeed(1, "run" + onCluster);
            assertThat(results()).containsExactly("a=1", "b=2", "c=3", "d=4");

            succeed(1, "rollback --execute " + bucket + "/moved" + onCluster);
            succeed(1, "run" + onCluster);
            assertThat(results()).containsExactly("a=1", "b=2", "c=3", "d=4");

            succeed(10, "recalculate" + onCluster);
            assertThat(results()).containsExactly("a=10", "b=20", "c=30", "d=40");
        }
    }

    @Test
    void aServiceWaitsForAnUnavailableBucket() throws Exception {
        order("a", 1);
        server.relay().setAvailable(false);
        try (Splashdam log = Splashdam.inMemory();
                Pipeline pipeline = program(1).set("console", "off").build(Embedded.on(log))) {
            pipeline.serve();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> pipeline.status().stream().allMatch(each -> each.retries() > 0));

            server.relay().setAvailable(true);

            assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            assertThat(pipeline.paused()).isEmpty();
            assertThat(results()).containsExactly("a=1");
        }
    }
}
