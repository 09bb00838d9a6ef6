package io.splashdam.connect.recalculate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.kstream.Consumed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs one program under two ids on the same log. */
@Timeout(120)
class RenamedPipelineIT {
    record Order(long cents) {}

    record Total(String shop, long cents) {}

    @TempDir
    Path temp;

    private boolean isMirror;
    private String printed = "";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachStartIsRefusedUntilThePipelineKeepsItsId(boolean hasMirror) throws Exception {
        isMirror = hasMirror;
        runUnderFirstId();

        for (String command : new String[] {
            "run", "plan", "recalculate", "recalculate --reread orders", "run --set app.sums.application.id=shop-sums"
        }) {
            assertThat(execute(sums("store"), command)).as(printed).isEqualTo(5);
            assertThat(printed).contains("a second time", "application.id=shop");
        }
        assertThat(total()).isEqualTo(100);

        assertThat(execute(sums("store"), "run --set application.id=shop"))
                .as(printed)
                .isZero();
        assertThat(total()).isEqualTo(101);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewStartCountsEachOrderOnce(boolean hasMirror) throws Exception {
        isMirror = hasMirror;
        runUnderFirstId();

        try (var log = Splashdam.open(temp.resolve("data"))) {
            Broker.of(log).client().deleteTopic("orders");
        }

        assertThat(execute(sums("store"), "run")).as(printed).isZero();
        assertThat(total()).isEqualTo(101);
    }

    @Test
    void twoPipelinesMayFillTheTopicOfATable() throws Exception {
        Files.writeString(temp.resolve("orders.csv"), "shop,cents\ns,100\n");
        for (String id : new String[] {"billing", "stock"}) {
            PipelineBuilder program = orders(id)
                    .application(
                            id,
                            builder -> builder.withTypes(RenamedPipelineIT.class)
                                    .table("orders", Consumed.of(Order.class))
                                    .toStream()
                                    .to(id));
            assertThat(execute(program, "run")).as(printed).isZero();
        }
    }

    @Test
    void aPipelineWithoutAnApplicationRecalculatesItsTable() throws Exception {
        Files.writeString(temp.resolve("orders.csv"), "shop,cents\ns,100\n");
        assertThat(execute(orders("shop").sink("totals", "orders", table()), "run"))
                .as(printed)
                .isZero();
        try (var connection = DriverManager.getConnection(url());
                var update = connection.createStatement()) {
            update.execute("UPDATE totals SET cents = 7");
        }

        assertThat(execute(orders("shop").sink("totals", "orders", table()), "recalculate --all"))
                .as(printed)
                .isZero();
        assertThat(total()).isEqualTo(100);
    }

    private void runUnderFirstId() throws IOException {
        Files.writeString(temp.resolve("orders.csv"), "shop,cents\ns,40\ns,60\n");
        assertThat(execute(sums("shop"), "run")).as(printed).isZero();
        Files.writeString(temp.resolve("orders.csv"), "s,1\n", StandardOpenOption.APPEND);
    }

    private PipelineBuilder orders(String id) {
        Path file = temp.resolve("orders.csv");
        return Pipeline.builder(id)
                .set("console", "off")
                .source("orders", (isMirror ? DataFiles.mirror(file) : DataFiles.feed(file)).as(CsvLines.of("shop")));
    }

    private PipelineBuilder sums(String id) {
        return orders(id)
                .application(
                        "sums",
                        builder -> builder.withTypes(RenamedPipelineIT.class).stream("orders", Consumed.of(Order.class))
                                .groupByKey()
                                .aggregate(() -> 0L, (_, order, sum) -> sum + order.cents())
                                .toStream()
                                .mapValues(Total::new)
                                .to("totals"))
                .sink("totals", table(), Total.class);
    }

    private JdbcSink table() {
        return JdbcSink.into(Database.at(url()), "totals").upserting("shop").creatingTable();
    }

    private int execute(PipelineBuilder program, String command) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        int code = program.execute(out, out, (command + " --embedded " + temp.resolve("data")).split(" "));
        printed = bytes.toString(UTF_8);
        return code;
    }

    private String url() {
        return "jdbc:sqlite:" + temp.resolve("shop.db");
    }

    private long total() throws SQLException {
        try (var connection = DriverManager.getConnection(url());
                var query = connection.createStatement();
                var row = query.executeQuery("SELECT cents FROM totals")) {
            return row.getLong(1);
        }
    }
}
