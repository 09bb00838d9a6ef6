package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the questions and the advice that a user gets after the mishaps of nightly exports. */
@Timeout(120)
class NightlyMishapsIT extends ShopFixture {
    private static final Shop SHOP = Shop.FIRST;
    private static final String CHANGED_CODE = "The code or settings of app.daily have changed too";

    record Purchase(String shop, long cents) {}

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tableThatIsRestoredFromBeforeARecalculationIsAQuestion(boolean isEmptied) throws Exception {
        input.add("march", "s1", 0, 100);
        run(program(SHOP));
        Path backup = input.directory.resolve("backup.db");
        execute("VACUUM INTO '" + backup + "'");
        input.cities.put("s1", "Bodo");
        input.writeShops();
        run(program(SHOP));
        Files.move(backup, input.directory.resolve("shop.db"), StandardCopyOption.REPLACE_EXISTING);

        assertThat(failure(program(SHOP))).hasMessageContainingAll("table revenue", "backup", "empty it", ".all()");
        assertThat(input.rows("revenue", "city, cents")).containsExactly("Oslo,100");

        if (isEmptied) {
            execute("DELETE FROM revenue");
            run(program(SHOP));
        } else {
            recalculate(program(SHOP), new RecalculateOptions().all());
        }
        assertThat(input.rows("revenue", "city, cents")).containsExactly("Bodo,100");
    }

    @Test
    void adviceToRecalculateSaysThatTheCodeHasChanged() throws Exception {
        input.add("march", "s1", 0, 100);
        run(fed(SHOP));
        Shop changed = SHOP.withFactor(2);
        run(fed(changed));
        Files.writeString(
                input.directory.resolve("orders/may.csv"),
                "id,shop,placed,cents\n" + input.files.get("march").getFirst().withCents(150) + "\n");

        // The source finds the correction during the first run, and the review before the second one.
        assertThat(failure(fed(changed))).hasMessageContainingAll("reread(\"orders\")", CHANGED_CODE);
        assertThat(failure(fed(changed))).hasMessageContainingAll("reread(\"orders\")", CHANGED_CODE);

        recalculate(fed(changed), new RecalculateOptions().reread("orders"));
        Files.delete(input.directory.resolve("orders/may.csv"));
        input.correct("march", 0, 170);
        assertThat(failure(fed(changed))).hasMessageContaining("reread(").hasMessageNotContaining(CHANGED_CODE);
    }

    @Test
    void lossOfUnreadableRowsNamesTheirFault() throws Exception {
        Path shops = input.directory.resolve("shops.csv");
        Files.writeString(shops, "id,city,rent\ns1,Oslo,15.00\ns2,Bergen,12.50\n");
        input.add("march", "s1", 0, 100);
        run(program(SHOP));
        PipelineBuilder german = SHOP.pipeline(
                input.directory,
                DataFiles.mirror(shops).as(CsvLines.of("id").withLocale(Locale.GERMAN, "rent")),
                DataFiles.mirror(input.directory.resolve("orders") + "/*.csv").as(CsvLines.of("shop")));

        assertThat(assertThrows(
                        PipelineException.class, () -> recalculate(german, new RecalculateOptions().reread("shops"))))
                .hasMessageContainingAll("2 would be lost", "cannot read 2", "shops.csv line 2", "15.00");
    }

    @Test
    void joinOfTablesGetsNoAdviceToReadItsRowsAgain() throws Exception {
        PipelineBuilder program = Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state"))
                .source(
                        "shops",
                        DataFiles.feed(input.directory.resolve("shops.csv")).as(CsvLines.of("id")))
                .source(
                        "orders",
                        DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of("id")))
                .application("cities", builder -> {
                    var shops = builder.withTypes(Shop.class, Purchase.class)
                            .table("shops", Consumed.of(Shop.Branch.class));
                    builder.table("orders", Consumed.of(Purchase.class))
                            .join(shops, Purchase::shop, (purchase, shop) -> shop.city())
                            .toStream()
                            .to("cities");
                });
        input.add("1", "s1", 0, 100);
        run(program);
        input.add("2", "s2", 0, 200);
        input.cities.put("s1", "Bodo");
        input.writeShops();

        assertThat(run(program).toString()).contains("source.orders: 1 read").doesNotContain("reread");
    }

    private void execute(String sql) throws SQLException {
        try (Connection database = input.connect();
                Statement statement = database.createStatement()) {
            statement.execute(sql);
        }
    }
}
