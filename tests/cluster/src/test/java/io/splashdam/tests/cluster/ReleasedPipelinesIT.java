package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Continues the pipelines that each release has run, and compares their results with ones that were calculated by hand from the
 * input. A failure means that users cannot upgrade. Change the code then, and never the data (docs/internals/formats.md).
 *
 * <p>{@code revenue.zip} has the first pipeline, {@code writers.zip} topics with several sources, and
 * {@code alerts.zip} pending timers. {@code store.zip} has a killed service and its savepoint, with mirrors, feeds, a
 * log, a database as source and as sink, a file sink, {@code deduplicate} and a skipped record.
 */
class ReleasedPipelinesIT {
    private static final Path FIRST_RELEASE = ReleasedArchives.RELEASES.resolve("0.2.0");
    private static final String TOTALS = "SELECT name || ' ' || total FROM totals";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static List<Path> firstPipelines() throws IOException {
        return ReleasedArchives.named("revenue.zip");
    }

    static List<Path> stores() throws IOException {
        return ReleasedArchives.named("store.zip");
    }

    /** The oldest savepoint needs the most migration. */
    static List<Path> storesWithSavepoints() throws IOException {
        return Soak.isOn() ? stores() : List.of(ReleasedArchives.RELEASES.resolve("2a6d90b67/store.zip"));
    }

    static List<Path> alerts() throws IOException {
        return ReleasedArchives.named("alerts.zip");
    }

    @ParameterizedTest
    @MethodSource("firstPipelines")
    void firstPipelineReadsOnlyItsNewOrder(Path archive) throws Exception {
        var program = ReleasedProgram.unpack(archive, directory, "Revenue");
        program.append("orders.csv", "s3,2020-03-02T22:55:00Z,870");

        String output = program.run("run");

        assertThat(output.lines())
                .contains("source.shops: nothing new", "source.orders: 1 read", "sink.revenue-sink: 1 written")
                .noneMatch(line -> line.startsWith("recalculated"));
        assertThat(program.query("revenue.db", "SELECT day || ' ' || city || ' ' || cents FROM revenue"))
                .containsExactlyInAnyOrder("2020-03-02 Bergen 500", "2020-03-02 Oslo 2870", "2020-03-03 Oslo 300");
    }

    @ParameterizedTest
    @MethodSource("firstPipelines")
    @Tag("soak")
    void backupFromBeforeTheUpgradeStillOwnsItsTable(Path archive) throws Exception {
        var program = ReleasedProgram.unpack(archive, directory, "Revenue");
        Path data = directory.resolve("revenue-data");
        ReleasedNode.run("backup", "--data", data, directory.resolve("backup"));
        program.run("run");
        Files.move(data, directory.resolve("lost"));
        ReleasedNode.run("restore", directory.resolve("backup"), "--data", data);
        program.append("orders.csv", "s3,2020-03-02T22:55:00Z,870");

        program.run("run");

        assertThat(program.query("revenue.db", "SELECT cents FROM revenue"))
                .containsExactlyInAnyOrder("500", "2870", "300");
    }

    @ParameterizedTest
    @MethodSource("stores")
    void killedServiceContinuesAndFollowsLaterEdits(Path archive) throws Exception {
        var program = ReleasedProgram.unpack(archive, directory, "Store");

        String output = continueStore(program);

        assertThat(output.lines())
                .contains("source.shops: nothing new", "source.orders: 3 read", "source.visits: 1 read")
                .contains("source.parcels: 2 read", "source.log: 1 read", "source.payments: 1 read")
                .contains("sink.notes-sink: 2 written")
                .noneMatch(line -> line.startsWith("recalculated") || line.contains("have changed"));

        // The sources have to find the records that the release has written, and the bad order has to stay skipped.
        program.edit("orders/1.csv", "T11:00:00Z,30", "T11:00:00Z,70");
        program.edit("shops.csv", "s3,Rome", "s3,Pisa");
        program.edit("visits.csv", "v2,home", "v2,help");
        program.update("payments.db", "UPDATE payments SET cents = 500 WHERE id = 1");
        program.run("recalculate", "--reread", "visits,payments", "--allow", "source.payments");

        assertThat(program.query("store.db", TOTALS))
                .containsExactlyInAnyOrder(
                        "city Oslo 601004",
                        "city Bergen 270",
                        "city Pisa 50000",
                        "day --03-02 1274",
                        "day --03-03 650000",
                        "page home 1",
                        "page help 1",
                        "page cart 2",
                        "paid all 523");
        assertThat(program.lines())
                .containsExactlyInAnyOrder("parcel p1", "parcel p2", "parcel p3", "log opened", "log closed");
    }

    @ParameterizedTest
    @MethodSource("storesWithSavepoints")
    @Tag("scaled")
    void pipelineRollsBackToItsSavepoint(Path archive) throws Exception {
        var program = ReleasedProgram.unpack(archive, directory, "Store");

        program.run("rollback", "saved", "--execute");

        assertThat(continueStore(program)).contains("source.orders: 3 read").doesNotContain("recalculated source");
    }

    @Test
    @Tag("soak")
    void migrationSurvivesAKillInEachStep() throws Exception {
        Path archive = ReleasedArchives.RELEASES.resolve("2a6d90b67/store.zip");
        var program = ReleasedProgram.unpack(archive, directory, "Store");
        List<String> steps = List.of(
                "FormerDeduplication.convert",
                "FormerTimeTags.convert",
                "ApplicationMigration.commit",
                "PipelineMigration.commit");

        // The first commit of each step is durable, and its last one is missing.
        for (String step : steps) {
            assertThat(MigrationKiller.killBeforeCommit(2, step, program, "plan"))
                    .as(step)
                    .isTrue();
        }

        assertThat(continueStore(program)).contains("source.orders: 3 read", "has been migrated");
    }

    /** Gives each source new records and, where that is possible, repeated ones. Runs the program, and checks all its results. */
    private static String continueStore(ReleasedProgram program) throws Exception {
        program.append(
                "orders/3.csv",
                "id,shop,placed,cents",
                "o2,s1,2020-03-03T10:00:00Z,200",
                "o5,s3,2020-03-03T11:00:00Z,50000",
                "o6,s1,2020-03-03T12:00:00Z,600000");
        program.edit("visits.csv", "v1,home\n", "");
        program.append("visits.csv", "v4,cart");
        program.append("inbox/2.csv", "id,sent", "p2,2020-03-03T09:00:00Z", "p3,2020-03-03T10:00:00Z");
        program.append("store.txt", "closed");
        program.update("payments.db", "INSERT INTO payments VALUES (3, 3)");

        String output = program.run("run");

        assertThat(program.query("store.db", TOTALS))
                .as(output)
                .containsExactlyInAnyOrder(
                        "city Oslo 601004",
                        "city Bergen 230",
                        "city Rome 50000",
                        "day --03-02 1234",
                        "day --03-03 650000",
                        "page home 2",
                        "page cart 2",
                        "paid all 123");
        assertThat(program.lines())
                .containsExactlyInAnyOrder("parcel p1", "parcel p2", "parcel p3", "log opened", "log closed");
        return output;
    }

    @Test
    @Tag("soak")
    void sourcesOfOneTopicReplaceOnlyTheirOwnRecordsOrAsk() throws Exception {
        Path archive = ReleasedArchives.RELEASES.resolve("2a6d90b67/writers.zip");
        var program = ReleasedProgram.unpack(archive, directory, "Writers");

        program.edit("orders.csv", "order,1\n", "order,2\n");
        program.run("recalculate", "--reread", "table");
        assertThat(program.query("totals.db", TOTALS)).containsExactlyInAnyOrder("order 1112", "sale 11");

        // Both mirrors have read a file with this name.
        program.edit("north/sales.csv", "sale,1", "sale,2");
        assertThat(program.run(5, "run")).contains("other writers of topic sales", "delete that topic");
        try (Splashdam broker = Splashdam.open(directory.resolve("writers-data"))) {
            broker.client().deleteTopic("sales");
        }
        program.run("recalculate", "--all");

        assertThat(program.query("totals.db", TOTALS)).containsExactlyInAnyOrder("order 1112", "sale 12");
    }

    @ParameterizedTest
    @MethodSource("alerts")
    void pendingTimersFireOnce(Path archive) throws Exception {
        var program = ReleasedProgram.unpack(archive, directory, "Alerts");
        program.append("events.csv", "o2,paid,2020-03-02T10:00:00Z", "o4,placed,2020-03-02T11:50:00Z");

        String output = program.run("run");

        assertThat(output).contains("source.events: 2 read");
        assertThat(program.lines()).containsExactlyInAnyOrder("unpaid o1", "unpaid o3", "silent o1", "silent o3");
    }

    @Test
    void killedPipelineContinuesWithItsStores() throws Exception {
        ReleasedPipeline.unpack(FIRST_RELEASE.resolve(ReleasedPipeline.ARCHIVE), directory);

        String log = ReleasedPipeline.verify(directory);

        // The store of open calls is in memory.
        assertThat(log.lines().filter(line -> !line.contains("KSTREAM-CALLS")))
                .anyMatch(line -> line.contains("replaying offsets"))
                .noneMatch(line -> line.contains(SumPrograms.REBUILT));
    }

    @Test
    @Tag("soak")
    void killedPipelineContinuesFromItsChangelogs() throws Exception {
        ReleasedPipeline.unpack(FIRST_RELEASE.resolve(ReleasedPipeline.ARCHIVE), directory);
        Files.move(directory.resolve("state"), directory.resolve("unused"));

        String log = ReleasedPipeline.verify(directory);

        assertThat(log).containsPattern("Store windows, .*" + SumPrograms.REBUILT);
    }

    @Test
    void declaredTypesAndRankingsContinue() throws Exception {
        ReleasedPipeline.unpack(FIRST_RELEASE.resolve(ReleasedShop.ARCHIVE), directory);

        ReleasedShop.verify(directory);
    }

    @Test
    @Tag("soak")
    void savepointWithoutProvenanceIsRestored() throws Exception {
        ReleasedPipeline.unpack(FIRST_RELEASE.resolve(ReleasedShop.ARCHIVE), directory);

        ReleasedPipeline.complete(directory, "rollback", "saved", "--execute");

        ReleasedShop.verify(directory);
    }
}
