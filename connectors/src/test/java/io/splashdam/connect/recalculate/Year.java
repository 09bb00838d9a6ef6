package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.pipeline.Difference;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs a {@link Shop} once a month for a year. Its {@link Origins} and its code change at random, and each run is checked. */
final class Year implements AutoCloseable {

    private static final int RUNS = 12;
    private static final ObjectMapper JSON = new ObjectMapper();

    final List<String> diary = new ArrayList<>();

    private final Map<String, Integer> outcomes;
    private final SplittableRandom random;

    /** Has a sequence of its own, so that the other choices of a seed do not depend on it. */
    private final SplittableRandom places;

    private final Ledger ledger = new Ledger();
    private final ShopFiles input;
    private final Origins origins;
    private final boolean isOnChange;
    private final boolean hasAlerts;

    private final HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private final ExpectedAlerts expectedAlerts = new ExpectedAlerts();

    /** Null if the log is in memory. */
    private Path dataDirectory;

    private Splashdam splashdam;
    private int copies;
    private Shop shop = Shop.FIRST;
    private boolean hasNewCode;

    /** @param outcomes counts how the runs have ended */
    Year(long seed, Path directory, Map<String, Integer> outcomes) throws IOException, SQLException {
        this.random = new SplittableRandom(seed);
        this.input = new ShopFiles(directory);
        this.places = new SplittableRandom(seed ^ Long.MIN_VALUE);
        this.dataDirectory = places.nextInt(3) == 0 ? directory.resolve("data") : null;
        this.splashdam = dataDirectory == null ? Splashdam.inMemory() : Splashdam.open(dataDirectory);
        this.origins = new Origins(seed, random, input, ledger, () -> splashdam, diary);
        this.outcomes = outcomes;
        this.isOnChange = random.nextInt(3) > 0;
        this.hasAlerts = random.nextBoolean();
        diary.add("on change: " + isOnChange + ", alerts: " + hasAlerts);
        receiver.createContext("/", exchange -> {
            alerts.add(JSON.readTree(exchange.getRequestBody()).get("order").asString());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
    }

    void run() throws Throwable {
        shop = shop.withSplit(random.nextBoolean())
                .withLargeCents(random.nextBoolean() ? 500 : 0)
                .withPartitions(random.nextBoolean() ? 1 : 4);
        diary.add(shop.toString());
        origins.open();
        checkRun(false);
        for (int month = 1; month < RUNS; month++) {
            mishap();
            changePlace();
            origins.nextNight();
            boolean hasEdit = random.nextInt(3) == 0 && origins.editShops();
            hasEdit |= origins.deliverOrders();
            hasEdit |= random.nextInt(4) == 0 && editCode();
            answerLostFile();
            answerCorrection();
            while (random.nextInt(hasEdit ? 3 : 8) == 0) {
                interruptRun();
            }
            Path backup = dataDirectory != null && places.nextInt(8) == 0 ? copyData() : null;
            checkRun(hasEdit);
            if (backup != null) {
                runOnCopy(backup, "older copy");
            }
        }
    }

    // ---------------------------------------------------------------- the program

    private PipelineBuilder program() {
        PipelineBuilder builder = origins.program(shop);
        if (hasAlerts) {
            int factor = shop.factor();
            URI url = URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
            builder.application(
                            "alerts",
                            streams -> Shop.sales(streams, factor)
                                    .mapValues(sale -> new Shop.Alert(sale.id() + "," + sale.cents() / factor))
                                    .to("alerts"))
                    .sink("alerts", HttpSink.single(url));
        }
        return isOnChange ? builder.recalculateOnChange() : builder;
    }

    private boolean editCode() {
        // A topic that has to keep records also keeps its partitions.
        boolean canBeCreatedAgain =
                origins.isMirror && origins.shops == Origins.Shops.MIRROR && !origins.hasProducer && !hasAlerts;
        int factor = shop.factor();
        shop = switch (random.nextInt(canBeCreatedAgain ? 6 : 5)) {
            case 0 -> shop.withFactor(random.nextInt(1, 4));
            case 1 -> shop.withLargeCents(300 * random.nextInt(3));
            case 2 -> shop.withWindowHours(6 << random.nextInt(3));
            case 3 -> shop.withSplit(!shop.isSplit());
            case 4 -> shop.withName(random.nextBoolean() ? "daily" : "sums");
            default -> shop.withPartitions(1 << random.nextInt(3));
        };
        diary.add(shop.toString());
        hasNewCode = true;
        if (shop.factor() != factor) {
            expectedAlerts.onIncomparableResults();
        }
        return true;
    }

    // ---------------------------------------------------------------- what happens between two months

    private void mishap() throws Throwable {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> {
                diary.add("the derived topics expire");
                List.of("sales", "revenue", "large").forEach(topic -> ShopFiles.expire(splashdam, topic));
                // Only a declared retention deletes alerts. They would be sent again if their shop vanished and
                // returned.
                if (origins.shops != Origins.Shops.MIRROR) {
                    ShopFiles.expire(splashdam, "alerts");
                    expectedAlerts.onIncomparableResults();
                }
            }
            case 3 -> origins.whileEmpty(this::runOnEmptyExport);
            case 4 -> runOnLaptop();
            case 5 -> rereadShops();
            default -> {}
        }
    }

    private void runOnEmptyExport() throws Exception {
        diary.add("empty export");
        try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
            if (origins.isMirror) {
                assertThat(assertThrows(PipelineException.class, pipeline::run)).hasMessageContaining("would be lost");
            } else {
                pipeline.run();
            }
        }
        expectLedger();
        count("empty export");
    }

    private void runOnLaptop() throws Exception {
        diary.add("laptop");
        try (Splashdam other = Splashdam.inMemory();
                Pipeline pipeline = program()
                        .set("state.dir", input.directory.resolve("laptop").toString())
                        .build(Embedded.on(other))) {
            assertThat(assertThrows(PipelineException.class, pipeline::run).reason())
                    .isEqualTo(Reason.CONFLICT);
        }
        expectLedger();
        count("second log");
    }

    private void changePlace() throws Exception {
        int choice = places.nextInt(12);
        if (choice == 0) {
            diary.add("renamed pipeline");
            expectQuestion(program().set("application.id", "store"), splashdam, "application.id");
            count("renamed");
        } else if (dataDirectory != null && choice == 1) {
            runOnCopy(copyData(), "copy");
        } else if (dataDirectory != null && choice == 2) {
            diary.add("restore");
            dataDirectory = copyData();
            splashdam.close();
            splashdam = Splashdam.open(dataDirectory);
            expectQuestion(program(), splashdam, "accept");
            try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
                pipeline.accept();
            }
            count("restored");
        }
    }

    private Path copyData() throws IOException {
        splashdam.close();
        Path copy = input.directory.resolve("data" + ++copies);
        try (Stream<Path> files = Files.walk(dataDirectory)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(dataDirectory.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        splashdam = Splashdam.open(dataDirectory);
        return copy;
    }

    private void runOnCopy(Path copy, String outcome) throws Exception {
        diary.add(outcome);
        try (Splashdam other = Splashdam.open(copy)) {
            expectQuestion(program().set("state.dir", copy + "-state"), other, "sink.");
        }
        count(outcome);
    }

    /** A question changes no result. */
    private void expectQuestion(PipelineBuilder program, Splashdam log, String answer) throws Exception {
        try (Pipeline pipeline = program.build(Embedded.on(log))) {
            PipelineException question = assertThrows(PipelineException.class, pipeline::run);
            assertThat(question.reason()).as(question.getMessage()).isEqualTo(Reason.CONFLICT);
            assertThat(question).hasMessageContaining(answer);
        }
        expectLedger();
    }

    /** A mirror before the alerts stops when it has lost a file, which the user has archived on purpose. */
    private void answerLostFile() throws Exception {
        if (hasAlerts && origins.hasLostFile()) {
            diary.add("allow the lost file");
            try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
                assertThat(assertThrows(PipelineException.class, pipeline::run))
                        .hasMessageContainingAll("it has lost", "source.orders");
            }
            recalculate(() -> new RecalculateOptions().allow("source.orders"));
            count("lost file");
        }
    }

    private void rereadShops() throws Exception {
        diary.add("reread shops");
        recalculate(() -> new RecalculateOptions().reread("shops").allow("source.shops"));
        origins.onShopsReread();
        checkRun(true);
    }

    /** A corrected line stops a feed, until the user gives one of the two answers. */
    private void answerCorrection() throws Exception {
        if (!origins.hasCorrection) {
            return;
        }
        origins.hasCorrection = false;
        try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
            assertThat(assertThrows(PipelineException.class, pipeline::run))
                    .hasMessageContainingAll(".reread(\"orders\")", "accept()");
        }
        if (random.nextBoolean()) {
            diary.add("reread orders");
            recalculate(() -> new RecalculateOptions().reread("orders"));
            origins.onOrdersReread();
            count("reread");
        } else {
            diary.add("accept");
            try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
                pipeline.accept();
            }
            origins.onCorrectionIgnored();
            count("accepted");
        }
    }

    // ---------------------------------------------------------------- runs

    /** Repeats the command until it has not been killed. */
    private void recalculate(Supplier<RecalculateOptions> options) {
        while (true) {
            int changes = random.nextBoolean() ? random.nextInt(40) : Integer.MAX_VALUE;
            try (Pipeline pipeline = program().build(DyingLog.after(changes, Embedded.on(splashdam)))) {
                diary.add(
                        pipeline.recalculate(options.get()).toString().indent(2).stripTrailing());
                return;
            } catch (DyingLog.Killed e) {
                diary.add("killed after changes: " + changes);
                count("killed");
            }
        }
    }

    /** Kills a recalculation before one of its steps, or stops a run. */
    private void interruptRun() throws Exception {
        if (hasNewCode && !isOnChange) {
            recalculate(RecalculateOptions::new);
        }
        boolean isKilled = random.nextBoolean();
        int steps = random.nextInt(isKilled ? 40 : 300);
        diary.add((isKilled ? "kill after changes: " : "stop after ms: ") + steps);
        LogConnection log = isKilled ? DyingLog.after(steps, Embedded.on(splashdam)) : Embedded.on(splashdam);
        try (Pipeline pipeline = program().build(log)) {
            Executor later = CompletableFuture.delayedExecutor(steps, TimeUnit.MILLISECONDS);
            CompletableFuture<Void> stop = CompletableFuture.runAsync(isKilled ? () -> {} : pipeline::close, later);
            try {
                pipeline.run();
            } finally {
                stop.join();
            }
        } catch (IllegalStateException e) {
            // The stop has come before the start.
            assertThat(e).hasMessageContaining("can start only once");
        } catch (DyingLog.Killed e) {
            count("killed");
        } catch (PipelineException e) {
            diary.add("  " + e.getMessage());
            assertThat(e.reason()).as(e.getMessage()).isIn(Reason.STOPPED, Reason.INCOMPLETE);
            count("stopped");
        }
    }

    /** Without {@code recalculateOnChange()}, the user recalculates after an edit of the code, and after late orders. */
    private void checkRun(boolean hasEdit) throws Exception {
        if (hasNewCode && !isOnChange) {
            recalculate(RecalculateOptions::new);
        }
        hasNewCode = false;
        Optional<PipelineSummary> summary = runOrReportLateOrders();
        if (summary.isEmpty()) {
            assertThat(hasEdit && !isOnChange).as("late orders are expected").isTrue();
            recalculate(RecalculateOptions::new);
            assertThat(runOrReportLateOrders()).isPresent();
            count("reported");
        } else if (summary.get().recalculation().parts().isEmpty()) {
            count("continued");
        } else {
            assertThat(hasEdit).as("a run without an edit has recalculated").isTrue();
            count("recalculated");
        }
        origins.onRead();
        if (hasAlerts) {
            LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
            expectedAlerts.onRun(
                    ledger,
                    alerts,
                    IntStream.range(0, log.partitionCount("alerts"))
                            .allMatch(number -> log.beginningOffset(new TopicPartition("alerts", number)) == 0));
        }
        expectLedger();
    }

    /** Returns nothing if the run has said that its results are incomplete. */
    private Optional<PipelineSummary> runOrReportLateOrders() throws InterruptedException {
        diary.add("run");
        try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
            PipelineSummary summary = pipeline.run();
            diary.add(summary.toString().indent(2).stripTrailing());
            return Optional.of(summary)
                    .filter(any ->
                            summary.differences().stream().allMatch(each -> each.kind() == Difference.Kind.CHANGED));
        } catch (PipelineException e) {
            diary.add("  " + e.getMessage());
            assertThat(e.reason()).as(e.getMessage()).isEqualTo(Reason.INCOMPLETE);
            return Optional.empty();
        }
    }

    private void expectLedger() throws Exception {
        assertThat(ordersInTheLog()).containsExactlyInAnyOrderElementsOf(ledger.orders());
        ShopFiles.Results found = input.found(shop);
        ShopFiles.Results expected = ledger.results(shop);
        assertThat(found.revenue()).containsExactlyElementsOf(expected.revenue());
        assertThat(found).isEqualTo(expected);
        expectedAlerts.expect(alerts);
    }

    private List<String> ordersInTheLog() throws IOException {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(splashdam, "orders", Serdes.String(), Serdes.String(), (shop, json) -> values.add(json));
        List<String> orders = new ArrayList<>();
        for (String json : values) {
            JsonNode order = JSON.readTree(json);
            orders.add(order.get("id").asString() + "," + order.get("cents").asString());
        }
        return orders;
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    @Override
    public void close() throws SQLException {
        receiver.stop(0);
        splashdam.close();
        ledger.close();
    }
}
