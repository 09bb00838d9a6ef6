package io.splashdam.connect.jdbc;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/** Runs a pipeline that sums the column {@code cents} of a source, and writes the sum to a file of SQLite. */
final class SummedOrders implements AutoCloseable {
    record Order(long cents) {}

    record Total(String name, long cents) {}

    private final Splashdam splashdam = Splashdam.inMemory();
    private final Path directory;
    private final Database totals;
    private final boolean isTable;

    SummedOrders(Path directory, boolean isTable) {
        this.directory = directory;
        this.totals = Database.at("jdbc:sqlite:" + directory.resolve("totals.db"));
        this.isTable = isTable;
    }

    static void execute(Database database, String... statements) throws SQLException {
        Properties login = new Properties();
        login.putAll(database.properties());
        try (Connection connection = DriverManager.getConnection(database.url(), login)) {
            Tables.execute(connection, statements);
        }
    }

    Pipeline build(SourceConnector source) {
        return Pipeline.builder("sums")
                .set("console", "off")
                .set("state.dir", directory.resolve("state").toString())
                .source("orders", source)
                .application("sum", this::sum)
                .sink(
                        "totals",
                        JdbcSink.into(totals, "totals").upserting("name").creatingTable(),
                        Total.class)
                .build(Embedded.on(splashdam));
    }

    private void sum(StreamsBuilder builder) {
        builder.withTypes(Order.class, Total.class);
        KTable<String, Order> sums = isTable
                ? builder.table("orders", Consumed.of(Order.class))
                        .groupBy((id, order) -> KeyValue.pair("all", order))
                        .reduce(SummedOrders::add, (sum, order) -> new Order(sum.cents() - order.cents()))
                : builder.stream("orders", Consumed.of(Order.class))
                        .groupBy((id, order) -> "all")
                        .reduce(SummedOrders::add);
        sums.toStream().mapValues((name, sum) -> new Total(name, sum.cents())).to("totals");
    }

    private static Order add(Order sum, Order order) {
        return new Order(sum.cents() + order.cents());
    }

    /** Returns the sum after a run. */
    long run(SourceConnector source) throws InterruptedException, SQLException {
        try (Pipeline pipeline = build(source)) {
            pipeline.run();
        }
        return total();
    }

    PipelineException failure(SourceConnector source) {
        return assertThrows(PipelineException.class, () -> run(source));
    }

    void accept(SourceConnector source) throws InterruptedException {
        try (Pipeline pipeline = build(source)) {
            pipeline.accept();
        }
    }

    long total() throws SQLException {
        try (Connection connection = DriverManager.getConnection(totals.url())) {
            return Long.parseLong(
                    Tables.rows(connection, "SELECT cents FROM totals").getFirst());
        }
    }

    @Override
    public void close() {
        splashdam.close();
    }
}
