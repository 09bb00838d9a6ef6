package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies a table with the pipeline of docs/guides/databases.md. */
class TableCopyIT {
    @TempDir
    Path temp;

    private PipelineBuilder pipeline;

    @BeforeEach
    void load() throws Exception {
        String page = Files.readString(Path.of("../docs/guides/databases.md"));
        String example = page.substring(page.indexOf("database.shop.url"));
        pipeline = Pipeline.read(Files.writeString(
                        temp.resolve("copy.properties"), example.substring(0, example.indexOf("```"))))
                .set("database.shop.url", "jdbc:sqlite:" + temp.resolve("shop.db"))
                .set("database.shop.password", "")
                .set("sink.copy.url", "jdbc:sqlite:" + temp.resolve("copy.db"));
    }

    @Test
    void eachRunCopiesTheChangesSinceTheLastOne() throws Exception {
        try (Connection shop = DriverManager.getConnection("jdbc:sqlite:" + temp.resolve("shop.db"));
                Connection copy = DriverManager.getConnection("jdbc:sqlite:" + temp.resolve("copy.db"))) {
            Tables.execute(shop, "CREATE TABLE products (sku TEXT, cents INT)");
            for (String change : List.of(
                    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 30000) INSERT INTO products SELECT 'p' || i, i FROM n",
                    "UPDATE products SET cents = 0 WHERE cents % 1000 = 0",
                    "DELETE FROM products WHERE cents % 3 > 0",
                    "ALTER TABLE products ADD COLUMN colour TEXT DEFAULT 'red'")) {
                Tables.execute(shop, change);
                try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                        Pipeline run = pipeline.build(Embedded.on(splashdam))) {
                    run.run(new RunOptions().closeWindows());
                    assertThat(Embedded.on(splashdam).unwrap(LogClient.class).topicSettings("products"))
                            .containsEntry("cleanup.policy", "compact,delete");
                    if (change.startsWith("UPDATE")) {
                        assertThat(run.status()).allMatch(each -> each.records() == 30);
                    }
                }
                String rows = "SELECT * FROM products ORDER BY sku";
                assertThat(Tables.rows(copy, rows)).isEqualTo(Tables.rows(shop, rows));
            }
        }
    }

    @Test
    void aTableWithBinaryKeysIsRefused() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("products", Consumed.of(Long.class, String.class))
                .toStream()
                .to("names");
        try (Splashdam splashdam = Splashdam.inMemory();
                Pipeline run = pipeline.application("join", builder.build()).build(Embedded.on(splashdam))) {
            assertThatThrownBy(run::serve)
                    .hasMessageContainingAll("source.products writes them as text", "String.valueOf(id)");
        }
    }

    @Test
    void anUnknownDatabaseIsNamed() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThatThrownBy(() ->
                            pipeline.set("source.products.database", "shops").build(Embedded.on(splashdam)))
                    .hasMessage(
                            "source.products.database=shops: there is no such database; correct the name, or add database.shops.url");
        }
    }
}
