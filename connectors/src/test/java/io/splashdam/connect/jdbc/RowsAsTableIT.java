package io.splashdam.connect.jdbc;

import static io.splashdam.connect.jdbc.SummedOrders.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RecalculateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the topic of a {@link JdbcSource} as a table, while rows change and go. */
@Timeout(180)
class RowsAsTableIT {
    private final CollectingOutput read = new CollectingOutput();

    @TempDir
    Path temp;

    private Database shop;
    private JdbcSource source;

    @BeforeEach
    void createTable() throws Exception {
        shop = Database.at(Postgres.shared().newDatabase(), "splashdam", "");
        source = JdbcSource.of(shop, "orders", "id");
        execute(
                shop,
                "CREATE TABLE orders (id SERIAL PRIMARY KEY, cents INT)",
                "INSERT INTO orders (cents) VALUES (100), (200), (300)");
    }

    private void changeRows() throws Exception {
        execute(
                shop,
                "UPDATE orders SET cents = 150 WHERE id = 1",
                "DELETE FROM orders WHERE id = 2",
                "INSERT INTO orders (cents) VALUES (100)");
    }

    @Test
    void changedAndDeletedRowsReachTheResult() throws Exception {
        try (var sums = new SummedOrders(temp, true)) {
            assertThat(sums.run(source)).isEqualTo(600);

            changeRows();

            assertThat(sums.run(source)).isEqualTo(550);
            execute(shop, "DELETE FROM orders WHERE id = 3");
            try (Pipeline pipeline = sums.build(source)) {
                pipeline.recalculate(new RecalculateOptions().reread("orders").allow("source.orders"));
            }
            assertThat(sums.run(source)).isEqualTo(250);
        }
    }

    /** The position is that of an earlier version, or of a time when the topic was read as a stream. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aSourceWithAPositionFindsItsRowsInItsTopic(int pollsBeforeRestart) throws Exception {
        readAll(TestSource.of(source));
        changeRows();
        try (Polled open = TestSource.of(source).asTable().open(read)) {
            for (int i = 0; i < pollsBeforeRestart; i++) {
                open.poll(read, 1);
            }
        }

        readAll(TestSource.of(source).asTable());

        assertThat(rows()).containsOnlyKeys("1", "3", "4").containsEntry("1", "{\"id\":1,\"cents\":150}");
        assertThat(read.keys).containsExactly("1", "2", "3", "2", "1", "4");
        assertThat(readAll(TestSource.of(source).asTable())).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPipelineMayDropItsDeclarationAndMakeItAgain(boolean rereads) throws Exception {
        try (var sums = new SummedOrders(temp, true)) {
            sums.run(source.onlyNewRows());
            changeRows();
            assertThat(sums.run(source.onlyNewRows())).isEqualTo(700);

            if (rereads) {
                try (Pipeline pipeline = sums.build(source)) {
                    pipeline.recalculate(
                            new RecalculateOptions().reread("orders").allow("source.orders"));
                }
            }
            assertThat(sums.run(source)).isEqualTo(550);

            execute(shop, "INSERT INTO orders (cents) VALUES (7)");
            assertThat(sums.run(source.onlyNewRows())).isEqualTo(557);
            execute(shop, "DELETE FROM orders WHERE id = 1");
            assertThat(sums.run(source.onlyNewRows())).isEqualTo(557);
            assertThat(sums.run(source)).isEqualTo(407);
        }
    }

    @Test
    void aSourceForSmallTablesContinuesTheComparison() throws Exception {
        readAll(TestSource.of(source).asTable());
        changeRows();

        assertThat(readAll(TestSource.of(JdbcTableSource.of(shop, "orders")).asTable()))
                .isEqualTo(3);
    }

    @Test
    void aFurtherReaderOfTheTopicDoesNotEndTheComparison() throws Exception {
        readAll(TestSource.of(source).asTable());
        changeRows();

        assertThat(readAll(TestSource.of(source))).isEqualTo(3);

        assertThat(rows()).containsOnlyKeys("1", "3", "4");
    }

    @Test
    void aLargeTableStopsBeforeItsFirstRow() {
        JdbcSource large = JdbcSource.of(shop, "(SELECT generate_series(0, 1000000) AS id) q", "id");

        assertThatThrownBy(() -> TestSource.of(large).asTable().open(read).close())
                .hasMessageContainingAll("1000000 rows", "Debezium", "only.new.rows=true");
    }

    /** Returns the number of new records. */
    private int readAll(TestSource connector) throws IOException {
        int before = read.keys.size();
        try (Polled open = connector.once().open(read)) {
            while (!open.isExhausted()) {
                open.poll(read, 1);
            }
        }
        return read.keys.size() - before;
    }

    private Map<String, String> rows() {
        Map<String, String> rows = new TreeMap<>();
        for (int i = 0; i < read.keys.size(); i++) {
            String value = read.values.get(i);
            rows.compute(read.keys.get(i), (key, former) -> value);
        }
        return rows;
    }
}
