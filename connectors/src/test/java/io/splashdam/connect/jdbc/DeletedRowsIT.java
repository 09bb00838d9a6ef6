package io.splashdam.connect.jdbc;

import static io.splashdam.connect.jdbc.SummedOrders.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies a table with a {@link JdbcSource} to a sink that upserts, while rows change and go. */
@Timeout(120)
class DeletedRowsIT {
    private final Splashdam splashdam = Splashdam.inMemory();

    @TempDir
    Path temp;

    private Database shop;
    private Database copy;
    private JdbcSource source;

    @BeforeEach
    void createTable() throws Exception {
        shop = Database.at("jdbc:sqlite:" + temp.resolve("shop.db"));
        copy = Database.at("jdbc:sqlite:" + temp.resolve("copy.db"));
        source = JdbcSource.of(shop, "orders", "id");
        execute(
                shop,
                "CREATE TABLE orders (id INTEGER PRIMARY KEY AUTOINCREMENT, sku INT, cents INT)",
                "INSERT INTO orders (sku, cents) VALUES (2, 100), (3, 200), (1, 300)");
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void theCopyFollowsChangesAndDeletions() throws Exception {
        assertThat(run(copying(source, "id"))).containsExactly("100", "200", "300");

        execute(shop, "UPDATE orders SET cents = 150 WHERE id = 1", "DELETE FROM orders WHERE id = 2");
        assertThat(run(copying(source, "id"))).containsExactly("150", "300");

        execute(shop, "DELETE FROM orders");
        assertThat(run(copying(source, "id"))).isEmpty();

        execute(shop, "INSERT INTO orders (sku, cents) VALUES (1, 7)");
        assertThat(run(copying(source.onlyNewRows(), "id"))).containsExactly("7");
    }

    /** The id 2 of the deleted row is the key of another row there. */
    @Test
    void aSinkWithAnotherKeyGetsNoDeletions() throws Exception {
        run(copying(source, "sku"));
        execute(shop, "DELETE FROM orders WHERE id = 2");

        assertThat(run(copying(source, "sku"))).containsExactly("100", "200", "300");
    }

    @Test
    void anArchiveLosesItsRowsOnlyOnRequest() throws Exception {
        run(copying(source.onlyNewRows(), "id"));
        execute(shop, "DELETE FROM orders WHERE id = 2");

        assertThatThrownBy(() -> run(copying(source, "id"))).hasMessageContainingAll("only.new.rows=true", "reread");
        assertThat(run(copying(source.onlyNewRows(), "id"))).containsExactly("100", "200", "300");

        try (Pipeline pipeline = copying(source, "id").build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().reread("orders").allow("source.orders"));
        }
        assertThat(run(copying(source, "id"))).containsExactly("100", "300");
    }

    @Test
    void aReaderOfEventsBesideTheSinkNeedsADeclaration() throws Exception {
        JdbcSink journal = JdbcSink.into(copy, "journal").creatingTable();

        assertThatThrownBy(() -> run(copying(source, "id").sink("journal", "orders", journal)))
                .hasMessageContainingAll("deleted rows of orders", "only.new.rows=true");
        assertThat(run(copying(source.onlyNewRows(), "id").sink("journal", "orders", journal)))
                .hasSize(3);
    }

    private PipelineBuilder copying(JdbcSource from, String key) {
        return Pipeline.builder("copy")
                .source("orders", from)
                .sink("orders", JdbcSink.into(copy, "orders").upserting(key).creatingTable());
    }

    private List<String> run(PipelineBuilder program) throws Exception {
        try (Pipeline pipeline = program.build(Embedded.on(splashdam))) {
            pipeline.run();
        }
        try (Connection connection = DriverManager.getConnection(copy.url())) {
            return Tables.rows(connection, "SELECT cents FROM orders ORDER BY 1");
        }
    }
}
