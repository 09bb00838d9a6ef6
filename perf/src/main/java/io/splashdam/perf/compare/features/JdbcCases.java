package io.splashdam.perf.compare.features;

import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.features.Sales.Sale;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.BufferedReader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Creates the trials of the JDBC connectors. SQLite runs in this process, so its time counts on both sides. */
final class JdbcCases {
    private static final int BATCH_ROWS = 10_000;
    private static final String CREATE = "CREATE TABLE sales (id INTEGER PRIMARY KEY, customer TEXT, placed TEXT,"
            + " quantity INT, cents BIGINT, weight DOUBLE PRECISION, paid BOOLEAN, place TEXT)";
    private static final String UPSERT =
            "INSERT INTO sales VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET"
                    + " customer = excluded.customer, placed = excluded.placed, quantity = excluded.quantity, cents = excluded.cents,"
                    + " weight = excluded.weight, paid = excluded.paid, place = excluded.place";

    private JdbcCases() {}

    static Trial sink(long records, Path directory, Bench bench) throws Exception {
        return new SinkTrial(records, directory, new Table());
    }

    static Trial source(long records, Path directory, Bench bench) throws Exception {
        new Table()
                .writeWithBaseline(Sales.write(directory.resolve("sales.jsonl"), "", records, Sale::toJson), directory);
        return new SourceTrial(
                directory,
                JdbcSource.of(Database.at(url(directory)), "sales", "id"),
                output -> DurableFile.write(output, out -> copyRows(directory, out)));
    }

    private static String url(Path directory) {
        return "jdbc:sqlite:" + directory.resolve("sales.db");
    }

    private static void copyRows(Path directory, Writer out) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url(directory));
                Statement select = connection.createStatement();
                ResultSet row = select.executeQuery("SELECT * FROM sales ORDER BY id");
                JsonGenerator json = FileSources.generator(out)) {
            while (row.next()) {
                long id = row.getLong(1);
                json.writeRaw(id + "\t")
                        .writeStartObject()
                        .writeNumberProperty("id", id)
                        .writeStringProperty("customer", row.getString(2))
                        .writeStringProperty("placed", row.getString(3))
                        .writeNumberProperty("quantity", row.getInt(4))
                        .writeNumberProperty("cents", row.getLong(5))
                        .writeNumberProperty("weight", row.getDouble(6))
                        .writeNumberProperty("paid", row.getInt(7))
                        .writeStringProperty("place", row.getString(8))
                        .writeEndObject()
                        .writeRaw('\n');
            }
        }
    }

    private static final class Table implements SinkTrial.Target {
        @Override
        public SinkConnector sink(Path directory) throws SQLException {
            create(directory).close();
            return JdbcSink.into(Database.at(url(directory)), "sales").upserting("id");
        }

        /** With another key than that of the row, the sink would also have to find the newest record among the partitions. */
        @Override
        public String keyOf(Sale sale) {
            return String.valueOf(sale.id());
        }

        private static Connection create(Path directory) throws SQLException {
            Connection connection = DriverManager.getConnection(url(directory));
            try (Statement statement = connection.createStatement()) {
                statement.execute(CREATE);
            }
            return connection;
        }

        @Override
        public void writeWithBaseline(Path lines, Path directory) throws Exception {
            try (BufferedReader in = Files.newBufferedReader(lines);
                    Connection connection = create(directory);
                    PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
                connection.setAutoCommit(false);
                long rows = 0;
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    bind(line, upsert);
                    upsert.addBatch();
                    if (++rows % BATCH_ROWS == 0) {
                        upsert.executeBatch();
                        connection.commit();
                    }
                }
                upsert.executeBatch();
                connection.commit();
            }
        }

        private static void bind(String object, PreparedStatement upsert) throws SQLException {
            try (JsonParser in = Sales.JSON.createParser(object)) {
                in.nextToken();
                for (int index = 1; in.nextValue() != JsonToken.END_OBJECT; index++) {
                    switch (in.currentToken()) {
                        case VALUE_NUMBER_INT -> upsert.setLong(index, in.getLongValue());
                        case VALUE_NUMBER_FLOAT -> upsert.setDouble(index, in.getDoubleValue());
                        case VALUE_TRUE, VALUE_FALSE -> upsert.setBoolean(index, in.getBooleanValue());
                        case START_OBJECT -> upsert.setString(index, FileSinks.nested(in, object));
                        default -> upsert.setString(index, in.getString());
                    }
                }
            }
        }

        @Override
        public Object summary(Path directory) throws SQLException {
            Checksum all = Checksum.NONE;
            try (Connection connection = DriverManager.getConnection(url(directory));
                    Statement select = connection.createStatement();
                    ResultSet row = select.executeQuery(
                            "SELECT json_array(id, customer, placed, quantity, cents, weight, paid, place) FROM sales")) {
                while (row.next()) {
                    all = all.plus(row.getString(1));
                }
            }
            return all;
        }
    }
}
