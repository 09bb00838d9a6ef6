package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.FileSink;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits a pipeline after its first run, and checks the next runs (docs/internals/design/recalculation.md). */
@Timeout(120)
class RecalculationIT extends ShopFixture {
    private static final Shop SPLIT = Shop.FIRST.withSplit(true).withLargeCents(600);

    @BeforeEach
    void write() throws IOException {
        input.add("march", "s1", 0, 1200);
        input.add("march", "s2", 2, 500);
        input.add("march", "s3", 30, 800);
        input.add("april", "s1", 800, 300);
    }

    @Test
    void runFollowsAnEditedMirror() throws Exception {
        run(program(SPLIT));

        input.correct("march", 1, 650);
        input.delete("april");
        input.deleted.clear();

        assertThat(run(program(SPLIT)).toString()).contains("march.csv", "april.csv", "2 records gone, 1 new");
        expectFresh(SPLIT);
    }

    @Test
    void acceptedFileContinuesAtItsEnd() throws Exception {
        run(program(SPLIT));
        input.correct("march", 1, 650);

        try (Pipeline pipeline = build(program(SPLIT))) {
            assertThat(pipeline.accept()).extracting(Difference::part).containsExactly("source.orders");
        }
        input.add("march", "s2", 801, 700);

        assertThat(run(program(SPLIT)).differences()).isEmpty();
        input.files.get("march").set(1, input.files.get("march").get(1).withCents(500));
        expectFresh(SPLIT);
    }

    @Test
    void recalculationAfterAnAcceptedEditReadsTheFilesAgain() throws Exception {
        input.add("april", "s4", 801, 400);
        run(program(SPLIT));
        input.cities.put("s4", "Bodo");
        input.writeShops();
        input.correct("march", 1, 650);
        try (Pipeline pipeline = build(program(SPLIT))) {
            pipeline.accept();
        }
        assertThat(run(program(SPLIT).recalculateOnChange()).recalculation().parts())
                .isEmpty();

        run(program(SPLIT.withFactor(2)).recalculateOnChange());

        expectFresh(SPLIT.withFactor(2));
    }

    @Test
    void correctedBadRowIsReadOnce() throws Exception {
        input.add("march", "s2", 3, "5x");
        assertThat(failure(program(SPLIT).recalculateOnChange())).hasMessageContaining("5x");

        input.correct("march", 3, 50);

        run(program(SPLIT).recalculateOnChange());
        expectFresh(SPLIT);
    }

    @Test
    void changedFormulaAppliesFromNowOn() throws Exception {
        run(program(SPLIT));
        ShopFiles.Results before = input.found(SPLIT);
        PipelineBuilder doubled = program(SPLIT.withFactor(2));

        try (LogCapture log = new LogCapture()) {
            assertThat(run(doubled).toString())
                    .contains("app.sales: its code or settings have changed, and apply from this run on");
            assertThat(run(doubled).differences()).isEmpty();
            assertThat(log.text()).doesNotContain("have changed");
        }

        try (Pipeline pipeline = build(doubled)) {
            assertThat(pipeline.plan().toString()).contains("have changed; the change took effect at 20");
            pipeline.accept();
        }

        assertThat(run(doubled.recalculateOnChange()).differences()).isEmpty();
        assertThat(input.found(SPLIT)).isEqualTo(before);
        recalculate(doubled, new RecalculateOptions().all());
        expectFresh(SPLIT.withFactor(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editedMirrorAppliesAChangedFormulaToEarlierRecordsOnlyOnRequest(boolean isAccepted) throws Exception {
        run(program(SPLIT));
        ShopFiles.Results before = input.found(SPLIT);
        PipelineBuilder doubled = program(SPLIT.withFactor(2));
        run(doubled);
        if (isAccepted) {
            accept(doubled);
        }
        input.correct("march", 1, 650);

        assertThat(failure(doubled))
                .hasMessageContainingAll("march.csv", "would apply to all earlier records", ".allow(\"app.sales\")");
        assertThat(input.found(SPLIT)).isEqualTo(before);

        recalculate(doubled, new RecalculateOptions().allow("app.sales"));
        expectFresh(SPLIT.withFactor(2));
        input.correct("march", 1, 700);
        run(doubled);
        expectFresh(SPLIT.withFactor(2));
    }

    @Test
    void changedRowOfAMirrorDoesNotApplyAChangedFormulaToEarlierRecords() throws Exception {
        run(program(SPLIT));
        ShopFiles.Results before = input.found(SPLIT);
        PipelineBuilder doubled = program(SPLIT.withFactor(2));
        input.cities.put("s1", "Bodo");
        input.writeShops();

        assertThat(failure(doubled)).hasMessageContaining("would apply to all earlier records");
        accept(doubled);
        run(doubled);
        assertThat(input.found(SPLIT)).isEqualTo(before);

        input.correct("march", 1, 650);
        assertThat(failure(doubled)).hasMessageContaining("recalculateOnChange() always allows that");
        run(doubled.recalculateOnChange());
        expectFresh(SPLIT.withFactor(2));
    }

    private void accept(PipelineBuilder program) {
        try (Pipeline pipeline = build(program)) {
            pipeline.accept();
        }
    }

    @Test
    void unchangedEarlierStagesDoNotRunAgain() throws Exception {
        run(program(SPLIT.withLargeCents(0)).recalculateOnChange());

        PipelineSummary summary = run(program(SPLIT).recalculateOnChange());

        assertThat(summary.recalculation().parts()).doesNotContain("source.orders", "source.shops", "app.sales");
        assertThat(summary.application("sales").read()).isZero();
        expectFresh(SPLIT);
        assertThat(run(program(SPLIT).recalculateOnChange()).recalculation()).isEqualTo(Recalculation.NONE);
    }

    @Test
    void splitApplicationWritesNothingTwice() throws Exception {
        run(program(SPLIT.withSplit(false).withName("sales")).recalculateOnChange());

        run(program(SPLIT).recalculateOnChange());

        expectFresh(SPLIT);
    }

    @Test
    void incompleteRunFailsAgainUntilItIsRecalculated() throws Exception {
        run(program(SPLIT));
        input.add("late", "s1", 1, 900);

        assertThat(failure(program(SPLIT)).reason()).isEqualTo(Reason.INCOMPLETE);
        assertThat(failure(program(SPLIT))).hasMessageContainingAll("In an earlier run", "pipeline.recalculate()");

        assertThat(recalculate(program(SPLIT), new RecalculateOptions()).differences())
                .isEmpty();
        expectFresh(SPLIT);
    }

    /** The second application learns in the last moment of a run that the first one no longer holds its time. */
    @RepeatedTest(50)
    @Tag("soak")
    void whatIsLateDoesNotDependOnTheTimingOfTheLastRun() throws Exception {
        run(program(SPLIT));
        input.add("late", "s1", 1, 900);

        assertThat(failure(program(SPLIT)).reason()).isEqualTo(Reason.INCOMPLETE);
    }

    @Test
    void boundedRunCountsLateRecordsAlsoAfterWindowsWereClosed() throws Exception {
        try (Pipeline pipeline = build(program(SPLIT))) {
            pipeline.run(new RunOptions().closeWindows());
        }
        input.add("april", "s1", 800, 900);

        assertThat(run(program(SPLIT).recalculateOnChange()).recalculation().parts())
                .contains("app.daily");

        expectFresh(SPLIT);
    }

    @Test
    void changedRowOfAMirrorAppliesFromNowOnInAServiceUntilTheNextRun() throws Exception {
        run(program(SPLIT));
        ShopFiles.Results before = input.found(SPLIT);
        input.cities.put("s2", "Bodo");
        input.writeShops();

        try (Pipeline service = build(program(SPLIT).recalculateOnChange())) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(input.found(SPLIT)).isEqualTo(before);

        run(program(SPLIT));
        expectFresh(SPLIT);
    }

    @Test
    void expiredTopicsAreFilledAgainFromTheirFiles() throws Exception {
        run(program(SPLIT));
        List.of("orders", "sales", "revenue").forEach(topic -> ShopFiles.expire(splashdam, topic));

        run(program(SPLIT.withWindowHours(6)).recalculateOnChange());

        expectFresh(SPLIT.withWindowHours(6));
    }

    @Test
    void effectsAndOtherReadersNeedAChoice() throws Exception {
        var calls = new LongAdder();
        Function<Shop, PipelineBuilder> notifying = shop -> program(shop)
                .application(
                        "mail",
                        builder -> builder.stream("large", Consumed.of(String.class))
                                .foreach((key, sale) -> calls.increment()));
        run(notifying.apply(SPLIT));
        run(Pipeline.builder("audit").sink("revenue", FileSink.into(input.directory.resolve("audit"))));

        try (Pipeline pipeline = build(notifying.apply(SPLIT.withFactor(2)))) {
            assertThat(pipeline.plan().recalculation().obstacles())
                    .extracting(Recalculation.Obstacle::name)
                    .containsExactly("app.mail", "topic.revenue");
            assertThatThrownBy(pipeline::recalculate).hasMessageContaining("foreach");
        }
        assertThat(calls.sum()).isEqualTo(2);

        run(notifying.apply(SPLIT.withFactor(2)).recalculateOnChange("app.mail", "topic.revenue"));
        assertThat(calls.sum()).isEqualTo(2 + 4);
    }

    @Test
    void tableOfSomeoneElseKeepsItsRows() throws Exception {
        try (Connection database = input.connect()) {
            database.createStatement().execute("CREATE TABLE revenue (start, city, cents, PRIMARY KEY (start, city))");
            database.createStatement().execute("INSERT INTO revenue VALUES (0, 'Rome', 1)");
        }
        run(program(SPLIT));
        PipelineBuilder doubled = program(SPLIT.withFactor(2));

        assertThat(run(doubled.recalculateOnChange()).differences())
                .extracting(Difference::part)
                .containsExactly("sink.revenue-sink");
        assertThat(input.rows("revenue", "city, cents")).contains("Rome,1", "Bergen,1000");
    }

    @Test
    void serviceContinuesAsMixedIfTheHistoryOfAProducerIsMissing() throws Exception {
        IntFunction<PipelineBuilder> counting = least -> Pipeline.builder("clicks")
                .topic("clicks", 1)
                .application(
                        "count",
                        builder -> builder.withTypes().stream("clicks", Consumed.of(String.class))
                                .filter((page, user) -> user.length() >= least)
                                .groupByKey()
                                .count(Materialized.as("counts")))
                .recalculateOnChange();
        run(counting.apply(1));
        try (var clicks = TopicWriter.of(splashdam, "clicks", Serdes.String(), Serdes.String())) {
            var _ = clicks.write("home", "ada", 1_000);
        }
        run(counting.apply(1));
        ShopFiles.expire(splashdam, "clicks");

        assertThat(failure(counting.apply(2))).hasMessageContaining("topic.clicks: its records have expired");
        try (Pipeline service = build(counting.apply(2))) {
            service.serve();

            assertThat(service.summary().differences())
                    .extracting(Difference::kind)
                    .containsExactly(Difference.Kind.CHANGED);
            assertThat(service.app().store("counts").get("home")).isEqualTo(1L);
        }
    }

    @Test
    void versionThatFailsLeavesTheOldResults() throws Exception {
        run(program(SPLIT));
        ShopFiles.Results before = input.found(SPLIT);
        input.correct("april", 0, "3x");

        assertThat(failure(program(SPLIT).recalculateOnChange())).hasMessageContaining("3x");

        assertThat(input.found(SPLIT)).isEqualTo(before);
    }

    @Test
    @Tag("scaled")
    void recalculationCanBeKilledBeforeEachStep() throws Exception {
        run(program(SPLIT));
        boolean isKilled = true;
        for (int changes = 0; isKilled; changes += Soak.isOn() ? 1 : 3) {
            input.correct("march", 0, 1000 + changes);
            try (Pipeline pipeline = program(SPLIT).build(DyingLog.after(changes, Embedded.on(splashdam)))) {
                pipeline.recalculate();
                isKilled = false;
                assertThat(changes).isGreaterThan(10);
            } catch (DyingLog.Killed e) {
                assertThat(changes).isLessThan(100);
            }

            assertThat(run(program(SPLIT).recalculateOnChange()).differences()).isEmpty();
            expectFresh(SPLIT);
        }
    }

    @Test
    void twoServicesOnAClusterRecalculateOnce() throws Exception {
        String bootstrap = splashdam.listen(0);
        Shop doubled = SPLIT.withFactor(2);
        try (Pipeline first = program(SPLIT).build(LogConnection.to(bootstrap, Map.of()))) {
            first.run();
        }
        IntFunction<Pipeline> instance = number -> program(doubled)
                .set("state.dir", input.directory.resolve("state" + number).toString())
                .build(LogConnection.to(bootstrap, Map.of()));

        try (Pipeline one = instance.apply(1);
                Pipeline two = instance.apply(2)) {
            CompletableFuture<Void> other = CompletableFuture.runAsync(() -> {
                two.recalculate();
                two.serve();
            });
            one.recalculate();
            one.serve();
            other.join();

            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> expectFresh(doubled));
            assertThat(Stream.of(one, two)
                            .filter(each ->
                                    !each.summary().recalculation().parts().isEmpty()))
                    .hasSize(1);
        }
    }

    @Test
    void rollbackForgetsTheWrongVersion() throws Exception {
        run(program(SPLIT));
        Path saved = input.directory.resolve("saved");
        try (Pipeline pipeline = build(program(SPLIT))) {
            pipeline.savepoint(saved);
        }
        input.add("april", "s2", 801, 700);
        run(program(SPLIT.withFactor(2)));

        try (Pipeline pipeline = build(program(SPLIT))) {
            pipeline.rollback(saved);
        }

        // Only a table without a key cannot be corrected row by row.
        assertThat(run(program(SPLIT)).differences())
                .extracting(Difference::part)
                .containsExactly("sink.rows");
        assertThat(run(program(SPLIT).recalculateOnChange()).recalculation().parts())
                .containsExactly("sink.rows");
        expectFresh(SPLIT);
        run(program(SPLIT.withWindowHours(6)).recalculateOnChange());
        expectFresh(SPLIT.withWindowHours(6));
    }
}
