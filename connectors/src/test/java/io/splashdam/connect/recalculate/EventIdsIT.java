package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Delivers overlapping and corrected exports to whole pipelines. */
class EventIdsIT extends ShopFixture {
    private final Pager pager = new Pager();

    record Sale(long cents) {}

    @AfterEach
    void closePager() {
        pager.close();
    }

    private void write(String name, String lines) throws IOException {
        Files.writeString(input.directory.resolve("orders").resolve(name), lines.replace(' ', '\n') + "\n");
    }

    private DataFiles feed(String key) {
        return DataFiles.feed(input.directory.resolve("orders")).as(CsvLines.of(key));
    }

    private DataFiles mirror() {
        return DataFiles.mirror(input.directory.resolve("orders")).as(CsvLines.of("shop"));
    }

    private PipelineBuilder reading(DataFiles files) {
        return Pipeline.builder("shop")
                .set("state.dir", input.directory.resolve("state"))
                .source("orders", files);
    }

    private JdbcSink table(String key) {
        return JdbcSink.into(Database.at("jdbc:sqlite:" + input.directory.resolve("shop.db")), "sums")
                .upsertingByRecordKey(key)
                .creatingTable();
    }

    private PipelineBuilder summing(DataFiles files, boolean deduplicates) {
        return reading(files)
                .application("sums", builder -> {
                    var sales = builder.withTypes(Sale.class).stream("orders", Consumed.of(Sale.class));
                    (deduplicates ? sales.deduplicate(Duration.ofDays(1)) : sales)
                            .groupBy((key, sale) -> "all")
                            .aggregate(
                                    () -> new Sale(0),
                                    (key, sale, sum) -> new Sale(sum.cents() + sale.cents()),
                                    Materialized.as("sums"))
                            .toStream()
                            .to("sums");
                })
                .sink("sums", table("shop"));
    }

    private void assertSum(long cents) throws Exception {
        assertThat(input.rows("sums", "cents")).containsExactly(String.valueOf(cents));
    }

    @Test
    void overlappingExportsCountOnceAndACorrectionIsAQuestion() throws Exception {
        Supplier<PipelineBuilder> program = () -> summing(feed("shop"), false).topic("orders", 3);
        write("orders-01.csv", "id,shop,count,cents o1,s1,1,500 o2,s1,2,1000 o3,s2,1,20");
        write("orders-02.csv", "id,shop,count,cents o2,s1,2,1000 o3,s2,1,20 o4,s3,1,3");
        run(program.get());
        assertSum(1523);

        write("orders-03.csv", "id,shop,count,cents o4,s3,1,3 o2,s1,3,1500 o5,s1,1,4");
        assertThat(failure(program.get()))
                .hasMessageContainingAll("orders-03.csv corrects 1 event", "cents from 1000 to 1500");
        assertThat(failure(program.get()).reason()).isEqualTo(PipelineException.Reason.CONFLICT);
        assertSum(1523);

        Files.delete(input.directory.resolve("orders/orders-01.csv"));
        recalculate(program.get(), new RecalculateOptions().reread("orders"));
        assertSum(2027);

        write("orders-04.csv", "id,shop,count,cents o1,s1,1,500 o2,s1,3,1500 o6,s1,1,10000");
        run(program.get());
        assertSum(12027);
        assertThat(input.directory.resolve("state/shop@orders")).isNotEmptyDirectory();
    }

    /** Only the first row of a file is offered alone. The others reach the task in runs of up to 256 lines. */
    @Test
    void anIdOfAnEarlierFileWithinARunOfLinesCountsOnce() throws Exception {
        write("1.csv", "id,shop,cents" + sales(0, 600));
        write("2.csv", "id,shop,cents" + sales(600, 900) + sales(300, 301) + sales(900, 1_000));

        run(summing(feed("shop"), false));

        assertSum(1_000);
    }

    @Test
    void aDeclaredIdThatOneRunOfLinesHasTwiceCountsOnce() throws Exception {
        write("1.csv", "id,shop,cents" + sales(0, 100) + sales(50, 51) + sales(100, 200));

        run(summing(feed("shop").identifiedBy("id"), false));

        assertSum(200);
    }

    private static String sales(int firstId, int endId) {
        return IntStream.range(firstId, endId)
                .mapToObj(id -> " o" + id + ",s1,1")
                .collect(Collectors.joining());
    }

    @Test
    void aSaleThatEqualsYesterdaysIsAQuestion() throws Exception {
        write("today.csv", "shop,cents s1,300 s1,900");
        run(summing(feed("shop"), false));
        write("today.csv", "shop,cents s2,50 s1,300");

        assertThat(failure(summing(feed("shop"), false)))
                .hasMessageContainingAll("today.csv was overwritten", "withoutIds");

        run(summing(feed("shop").withoutIds(), false));
        assertSum(1550);
    }

    @Test
    void aTopologyThatRemovesDuplicatesGetsNoQuestion() throws Exception {
        write("1.csv", "id,at,cents p1,12:00,300 p2,12:01,150");
        write("2.csv", "id,at,cents p1,12:02,300 p3,12:03,1");

        run(summing(feed("id"), true));

        assertSum(451);
    }

    @Test
    void aBranchBesideDeduplicateGetsNoRepeatedLines() throws Exception {
        write("1.csv", "id,cents p1,300 p2,150");
        write("2.csv", "id,cents p2,150 p3,1");

        run(reading(feed("id"))
                .application("both", builder -> {
                    var sales = builder.withTypes(Sale.class).stream("orders", Consumed.of(Sale.class));
                    sales.deduplicate(Duration.ofDays(1)).to("unique");
                    sales.to("alerts");
                })
                .sink("alerts", HttpSink.single(pager.url())));

        assertThat(pager.requests()).isEqualTo(3);
    }

    @Test
    void aRewrittenTopicKeepsOneCopyOnDisk() throws Exception {
        Path data = input.directory.resolve("data");
        List<Long> sizes = new ArrayList<>();
        for (int cents : List.of(1, 2)) {
            write(
                    "all.csv",
                    new Random(1)
                            .longs(30_000)
                            .mapToObj(id -> id + ",s1," + cents)
                            .collect(Collectors.joining(" ", "id,shop,cents ", "")));
            try (Splashdam log = Splashdam.open(data);
                    Pipeline pipeline = filtering().build(Embedded.on(log))) {
                pipeline.run();
            }
            try (Stream<Path> files = Files.list(data.resolve("logs/orders-0"))) {
                sizes.add(files.mapToLong(file -> file.toFile().length()).sum());
            }
        }

        assertThat(sizes.getLast()).isLessThan(sizes.getFirst() * 3 / 2);
    }

    @Test
    void aSinkThatUpsertsGetsNewVersionsButNoLateFile() throws Exception {
        Supplier<PipelineBuilder> program = () -> reading(feed("id")).sink("rows", "orders", table("id"), Sale.class);
        write("03-01.csv", "id,cents tea,100");
        write("03-03.csv", "id,cents tea,300");
        run(program.get());
        write("03-02.csv", "id,cents tea,200");

        assertThat(failure(program.get())).hasMessageContaining("03-02.csv has arrived after");

        assertSum(300);
    }

    private PipelineBuilder alerting(DataFiles files) {
        return reading(files).sink("alerts", "orders", HttpSink.single(pager.url()));
    }

    @Test
    void correctedLinesOfAMirrorAreNotSentAgain() throws Exception {
        write("all.csv", "id,shop,count,cents o1,s1,1,500 o2,s1,2,1000");
        run(alerting(mirror()));
        write("all.csv", "id,shop,count,cents o3,s1,1,7 o2,s2,3,1500 o1,s1,2,600");

        run(alerting(mirror()));

        assertThat(pager.requests()).isEqualTo(3);
        assertThat(pager.received().getLast()).contains("o3");
    }

    @Test
    void aChangedMirrorWithoutIdsIsAnObstacle() throws Exception {
        write("all.csv", "no,shop,cents o1,s1,500 o2,s1,1000");
        run(alerting(mirror()));
        write("all.csv", "no,shop,cents o1,s1,500 o2,s1,1500");
        assertThat(failure(alerting(mirror()))).hasMessageContainingAll("have no ids", "identifiedBy");

        run(alerting(mirror().identifiedBy("no")));
        assertThat(pager.requests()).isEqualTo(2);

        write("all.csv", "no,shop,cents o1,s1,500 o3,s1,1500");
        run(alerting(mirror().withoutIds()));
        assertThat(pager.requests()).isEqualTo(3);
    }

    @Test
    void aMirrorThatLosesAFileBeforeAnHttpSinkAsks() throws Exception {
        write("1.csv", "id,shop,cents o1,s1,500");
        write("2.csv", "id,shop,cents o2,s1,1000");
        run(alerting(mirror()));
        Files.delete(input.directory.resolve("orders/1.csv"));
        write("3.csv", "id,shop,cents o3,s1,7");

        assertThat(failure(alerting(mirror()))).hasMessageContainingAll("1.csv", "sent again", "source.orders");

        write("1.csv", "id,shop,cents o1,s1,500");
        run(alerting(mirror()));
        assertThat(pager.requests()).isEqualTo(3);
    }

    @Test
    void anExportWithAnotherNameIsNoLostFile() throws Exception {
        write("monday.csv", "id,shop,at o1,s1,monday o2,s1,monday");
        run(alerting(mirror()));
        Files.delete(input.directory.resolve("orders/monday.csv"));
        write("tuesday.csv", "id,shop,at o2,s1,tuesday o3,s1,tuesday");

        run(alerting(mirror()));

        assertThat(pager.requests()).isEqualTo(3);
    }

    /** A filter keeps the number of requests small. */
    private PipelineBuilder filtering() {
        return reading(mirror())
                .application(
                        "large",
                        builder -> builder.withTypes(Sale.class).stream("orders", Consumed.of(Sale.class))
                                .filter((shop, sale) -> sale.cents() % 1000 == 0)
                                .to("alerts"))
                .sink("alerts", HttpSink.single(pager.url()));
    }

    @Test
    void thousandsOfCorrectionsKeepTheirPlaces() throws Exception {
        for (int increase : List.of(0, 1_000_000)) {
            write(
                    "all.csv",
                    IntStream.range(0, 70_000)
                            .mapToObj(i -> "o" + i + ",s1,tea," + (i < 6_000 ? i + increase : i))
                            .collect(Collectors.joining(" ", "id,shop,item,cents ", "")));
            run(filtering());
        }

        assertThat(pager.requests()).isEqualTo(70);
    }
}
