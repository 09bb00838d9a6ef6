package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Optional;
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

    record Refundable(long cents, @JsonAlias("paid_back") Optional<Long> refund) {}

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
        assertThat(failure(program(SHOP.withFactor(2)))).hasMessageContainingAll("backup", CHANGED_CODE);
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
    void adviceOfAPausedPartSaysThatTheCodeHasChanged() throws Exception {
        input.add("march", "s1", 0, 100);
        run(fed(SHOP));

        try (Pipeline service = build(fed(SHOP.withFactor(2)))) {
            service.serve();
            Files.writeString(
                    input.directory.resolve("orders/may.csv"),
                    "id,shop,placed,cents\n"
                            + input.files.get("march").getFirst().withCents(150) + "\n");

            await().until(() -> !service.paused().isEmpty());
            assertThat(service.paused().getFirst().cause())
                    .contains("reread(\"orders\")")
                    .containsOnlyOnce(CHANGED_CODE);
        }
    }

    @Test
    void failureWithoutThatAdviceDoesNotMentionTheCode() throws Exception {
        input.add("march", "s1", 0, 100);
        run(fed(SHOP));
        Files.writeString(input.directory.resolve("orders/`pipeline.recalculate().csv"), "id,shop\n1,2,3\n");

        assertThat(failure(fed(SHOP.withFactor(2))))
                .hasMessageContaining("recalculate().csv line 2")
                .hasMessageNotContaining(CHANGED_CODE);
    }

    @Test
    void copyOfAFileOfAMirrorIsAQuestion() throws Exception {
        input.addMany("march", 3);
        input.add("april", "s2", 1, 200);
        run(program(SHOP));
        Path copy = Files.copy(
                input.directory.resolve("orders/march.csv"), input.directory.resolve("orders/march (1).csv"));

        assertThat(failure(program(SHOP))).hasMessageContainingAll("march (1).csv", "march.csv", "feed");
        input.correct("april", 0, 250);
        assertThat(failure(program(SHOP))).hasMessageContainingAll("march (1).csv", "Nothing has been recalculated");

        Files.delete(copy);
        run(program(SHOP));
        expectFresh(SHOP);
    }

    @Test
    void columnThatNothingReadsMayComeAndGo() throws Exception {
        input.addMany("march", 3);
        run(fed(SHOP));
        input.exportedAt = "tuesday";
        input.add("march", "s2", 1, 200);
        run(fed(SHOP));
        input.exportedAt = "";
        input.add("march", "s2", 1, 300);

        run(fed(SHOP));

        expectFresh(SHOP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s1,150,,x", "s2,100,,x", "s1,100,5,x"})
    void newColumnHidesNoChangeOfTheKeyOrOfAField(String changed) throws Exception {
        Path orders = Files.writeString(input.directory.resolve("orders/all.csv"), "id,shop,cents\no1,s1,100\n");
        PipelineBuilder program = Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state"))
                .source("orders", DataFiles.feed(orders).as(CsvLines.of("shop")))
                .application(
                        "amounts",
                        builder -> builder.withTypes().stream("orders", Consumed.of(Refundable.class))
                                .mapValues(Refundable::cents)
                                .to("amounts"));
        run(program);

        Files.writeString(orders, "id,shop,cents,Paid Back,note\no1," + changed + "\n");

        assertThat(failure(program)).hasMessageContaining("corrects 1 event");
    }

    @Test
    void adviceFitsTheColumnsAndIsOnlyInTheQuestion() throws Exception {
        input.addMany("march", 2);
        run(fed(SHOP));
        input.correct("march", 0, 170);
        input.correct("march", 1, 180);

        assertThat(failure(fed(SHOP)))
                .hasMessageContainingAll("2 lines change this column", "id=none")
                .hasMessageNotContaining("ignoring");
        assertThat(recalculate(fed(SHOP), new RecalculateOptions().reread("orders"))
                        .toString())
                .contains("corrects 2 events")
                .doesNotContain("id=none");
    }

    @Test
    void lineThatIsDeletedFromAFeedGoesWithAMirror() throws Exception {
        input.addMany("march", 2);
        run(fed(SHOP));
        input.files.get("march").removeLast();
        input.correct("march", 0, 170);

        assertThat(recalculate(fed(SHOP), new RecalculateOptions().reread("orders"))
                        .toString())
                .contains("keeps 1 record", "declare a mirror");

        recalculate(program(SHOP), new RecalculateOptions());
        expectFresh(SHOP);
    }

    @Test
    void onlyATableThatTheUserHasEmptiedIsReported() throws Exception {
        input.add("march", "s1", 0, 100);
        run(program(SHOP));
        recalculate(program(SHOP), new RecalculateOptions().all());
        execute("DELETE FROM revenue");
        run(program(SHOP));
        assertThat(input.rows("revenue", "city, cents")).containsExactly("Oslo,100");
        input.cities.remove("s1");
        input.writeShops();

        try (LogCapture log = new LogCapture()) {
            run(program(SHOP));

            assertThat(input.rows("revenue", "city, cents")).isEmpty();
            assertThat(log.text()).doesNotContain("has been emptied");
        }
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
