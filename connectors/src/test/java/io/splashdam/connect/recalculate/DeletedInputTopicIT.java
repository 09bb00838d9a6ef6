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
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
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

/** Deletes the topic of a source after an application has summed up its records. The application keeps the offsets of its other input. */
@Timeout(120)
class DeletedInputTopicIT {
    record Order(long cents) {}

    record Shop(String city) {}

    record Total(String shop, long cents) {}

    @TempDir
    Path temp;

    private boolean isMirror;
    private boolean isJoined = true;
    private String printed = "";

    @Test
    void aMirrorIsCalculatedAgain() throws Exception {
        isMirror = true;
        runAndDeleteTopic();

        assertThat(execute("run")).as(printed).isZero();
        assertThat(total()).isEqualTo(12);
    }

    @ParameterizedTest
    @ValueSource(strings = {"recalculate --reread orders", "accept"})
    void aFeedAsksAndBothAnswersCountEachOrderOnce(String answer) throws Exception {
        runAndDeleteTopic();

        assertThat(execute("run")).as(printed).isEqualTo(5);
        assertThat(printed).contains("its topic has been deleted", answer);
        assertThat(total()).isEqualTo(11);

        assertThat(execute(answer)).as(printed).isZero();
        assertThat(execute("run")).as(printed).isZero();
        assertThat(total()).isEqualTo(12);
    }

    @Test
    void anApplicationWithOneInputContinuesAfterAccept() throws Exception {
        isJoined = false;
        runAndDeleteTopic();

        assertThat(execute("accept")).as(printed).isZero();
        assertThat(execute("run")).as(printed).isZero();
        assertThat(total()).isEqualTo(12);
    }

    @Test
    void theMissingRecordsKeepALaterEditFromRecalculating() throws Exception {
        runAndDeleteTopic();
        assertThat(execute("accept")).as(printed).isZero();
        assertThat(execute("run")).as(printed).isZero();
        Files.writeString(temp.resolve("shops.csv"), "id,city\ns,Bergen\n");

        assertThat(execute("run")).as(printed).isEqualTo(5);
        assertThat(printed).contains("topic.orders", "have been deleted");
        assertThat(total()).isEqualTo(12);

        assertThat(execute("recalculate --reread orders --allow topic.orders"))
                .as(printed)
                .isZero();
        assertThat(execute("recalculate --all")).as(printed).isZero();
        assertThat(total()).isEqualTo(12);
    }

    private void runAndDeleteTopic() throws IOException {
        Files.writeString(temp.resolve("orders.csv"), "shop,cents\ns,4\ns,7\n");
        Files.writeString(temp.resolve("shops.csv"), "id,city\ns,Oslo\n");
        assertThat(execute("run")).as(printed).isZero();
        try (var log = Splashdam.open(temp.resolve("data"))) {
            Broker.of(log).client().deleteTopic("orders");
        }
        Files.writeString(temp.resolve("orders.csv"), "s,1\n", StandardOpenOption.APPEND);
    }

    private int execute(String command) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        Path file = temp.resolve("orders.csv");
        boolean joins = isJoined;
        int code = Pipeline.builder("shop")
                .set("console", "off")
                .source("shops", DataFiles.mirror(temp.resolve("shops.csv")).as(CsvLines.of("id")))
                .source("orders", (isMirror ? DataFiles.mirror(file) : DataFiles.feed(file)).as(CsvLines.of("shop")))
                .application(
                        "sums",
                        builder -> orders(builder.withTypes(DeletedInputTopicIT.class), joins)
                                .groupByKey()
                                .aggregate(() -> 0L, (_, order, sum) -> sum + order.cents())
                                .toStream()
                                .mapValues(Total::new)
                                .to("totals"))
                .sink(
                        "totals",
                        JdbcSink.into(Database.at(url()), "totals")
                                .upserting("shop")
                                .creatingTable(),
                        Total.class)
                .execute(out, out, (command + " --embedded " + temp.resolve("data")).split(" "));
        printed = bytes.toString(UTF_8);
        return code;
    }

    private static KStream<String, Order> orders(StreamsBuilder builder, boolean joins) {
        KStream<String, Order> orders = builder.stream("orders", Consumed.of(Order.class));
        return joins ? orders.join(builder.table("shops", Consumed.of(Shop.class)), (order, _) -> order) : orders;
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
