package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.PausedPart;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncMapper;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.processor.StreamPartitioner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a part of a service that fails stops only itself, and that a user can let it continue
 * (docs/internals/design/errors.md).
 */
class PausedPartsIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("console.listener", "127.0.0.1:0"));
    private final Map<String, String> table = new ConcurrentHashMap<>();
    private volatile Supplier<RuntimeException> functionFailure = () -> new ArithmeticException("thirteen");
    private volatile IOException sinkFailure;

    @TempDir
    Path temp;

    record Order(long cents) {}

    private final List<Long> rejectedOffsets = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        splashdam.close();
    }

    /** Sums the orders of all shops. An order of 13 cents makes a function throw, and so does a sum of 666. */
    private void sums(StreamsBuilder builder) {
        builder.withTypes(PausedPartsIT.class);
        builder.stream("orders", Consumed.of(Order.class))
                .groupBy((shop, order) -> "all")
                .aggregate(() -> 0L, (all, order, sum) -> sum + checked(order.cents(), 13), Materialized.as("sums"))
                .toStream()
                .mapValues(sum -> Long.toString(checked(sum, 666)))
                .to("sums");
    }

    private long checked(long value, long bad) {
        Supplier<RuntimeException> failure = functionFailure;
        if (value == bad && failure != null) {
            throw failure.get();
        }
        return value;
    }

    private PipelineBuilder shop(String instance) {
        return Pipeline.builder("shop")
                .topic("orders", 2)
                .topic("clicks", 1)
                .application("sums", this::sums)
                .application(
                        "copy",
                        builder -> builder.stream("clicks", Consumed.of(String.class))
                                .to("copies"))
                .sink("table", "sums", context -> new TableSink())
                .sink("other", "copies", context -> new TableSink())
                .set("console", "off")
                .set("state.dir", temp.resolve(instance));
    }

    private Pipeline started(PipelineBuilder builder) {
        Pipeline pipeline = builder.build(Embedded.on(splashdam));
        pipeline.serve();
        return pipeline;
    }

    @Test
    void anUnreadableRecordPausesOnlyItsApplicationAlsoAfterARestart() throws Exception {
        try (Pipeline pipeline = started(shop("a"))) {
            write("orders", "s1", "{\"cents\":1}", "hello", "{\"cents\":2}");
            PausedPart part = awaitPaused(pipeline);
            assertThat(part.name()).isEqualTo("app.sums");
            assertThat(part.record()).matches("topic orders, partition \\d, offset 1");
            assertThat(part.isRetrying()).isFalse();

            write("clicks", "page", "still works");
            awaitRow("page", "still works");
            assertThat(get("/health").statusCode()).isEqualTo(200);
            assertThat(get("/ready").statusCode()).isEqualTo(200);
            assertThat(get("/health").body()).contains("\"status\":\"paused\"", "PAUSED", "offset 1", "hello");
            assertThat(get("/metrics").body())
                    .containsPattern("splashdam_application_state\\{application=\"shop-sums\",state=\"PAUSED\"} 1");
            assertThatThrownBy(() -> pipeline.awaitCaughtUp(SOON)).hasMessageContaining("offset 1");
        }
        assertThat(splashdam.client().partitionCount("shop-dead-letters")).isNegative();

        try (Pipeline pipeline = started(shop("a"))) {
            assertThat(pipeline.skip(awaitPaused(pipeline))).isTrue();
            awaitRow("all", "3");
            assertThat(read("shop-dead-letters")).containsExactly("hello");
            assertThat(pipeline.paused()).isEmpty();
            assertThat(get("/health").body()).contains("\"status\":\"ok\"").doesNotContain("PAUSED");
        }
    }

    @Test
    void eachRecordNeedsItsOwnDecisionInAnyMemberOfAGroup() throws Exception {
        skipThreeRecordsInTwoInstances("packed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "topic"})
    @Tag("soak")
    void eachRecordNeedsItsOwnDecisionWithEachExchange(String exchange) throws Exception {
        skipThreeRecordsInTwoInstances(exchange);
    }

    private void skipThreeRecordsInTwoInstances(String exchange) throws Exception {
        String bootstrap = splashdam.listen(0);
        try (Pipeline first = shop("a").set("exchange", exchange).build(KafkaCluster.at(bootstrap, Map.of()));
                Pipeline second = shop("b").set("exchange", exchange).build(KafkaCluster.at(bootstrap, Map.of()))) {
            first.serve();
            second.serve();
            write(
                    "orders",
                    "s1",
                    "{\"cents\":1}",
                    "{\"cents\":13}",
                    "{\"cents\":2}",
                    "hello",
                    "{\"cents\":13}",
                    "{\"cents\":4}");

            Set<String> skipped = new HashSet<>();
            await().atMost(SOON.multipliedBy(2)).until(() -> {
                for (Pipeline each : List.of(first, second)) {
                    each.paused().stream().filter(each::skip).forEach(part -> skipped.add(part.record()));
                }
                return "7".equals(table.get("all"));
            });
            assertThat(skipped).hasSize(3);
            assertThat(read("shop-dead-letters"))
                    .containsExactlyInAnyOrder("{\"cents\":13}", "hello", "{\"cents\":13}");
        }
    }

    @Test
    void anotherProcessKnowsAPauseAndCanEndIt() throws Exception {
        String bootstrap = splashdam.listen(0);
        int port = FreePorts.next();
        // This process has no task of the application, so it never meets its records.
        PipelineBuilder bystander = Pipeline.builder("shop")
                .topic("copies", 1)
                .sink("other", "copies", context -> new TableSink())
                .set("console", "127.0.0.1:" + port);
        try (Pipeline other = bystander.build(UnseenVersion.on(bootstrap));
                Pipeline failing = shop("a").build(KafkaCluster.at(bootstrap, Map.of()))) {
            other.serve();
            failing.serve();
            write("orders", "s1", "{\"cents\":1}", "hello", "{\"cents\":13}");

            PausedPart unreadable = awaitPaused(other);
            assertThat(failing.paused()).containsExactly(unreadable);
            HttpResponse<String> health = get(port, "/health");
            assertThat(health.statusCode()).isEqualTo(200);
            assertThat(health.body()).contains("\"status\":\"paused\"", "app.sums", ", pid ", "hello");
            assertThatThrownBy(() -> other.awaitCaughtUp(SOON))
                    .hasMessageContainingAll("app.sums is paused in another process", "offset 1");

            assertThat(other.skip(unreadable)).isTrue();
            PausedPart thirteen = awaitPaused(other);
            assertThat(thirteen.cause()).contains("thirteen");

            functionFailure = null;
            assertThat(other.resume(thirteen)).isTrue();
            awaitRow("all", "14");
            assertThat(read("shop-dead-letters")).containsExactly("hello");
            assertThat(get(port, "/health").body()).contains("\"status\":\"ok\"");
        }
    }

    @Test
    void aResultThatFailsInACommitCanBeSkipped() throws Exception {
        try (Pipeline pipeline = started(shop("a"))) {
            write("orders", "s1", "{\"cents\":666}");
            PausedPart part = awaitPaused(pipeline);
            assertThat(part.record()).contains("with key 'all'");
            assertThat(part.cause()).containsPattern("thirteen \\(at PausedPartsIT.java:\\d+\\)");

            pipeline.skip(part);
            await().atMost(SOON).until(() -> read("shop-dead-letters").size() == 1);

            write("orders", "s1", "{\"cents\":1}");
            awaitRow("all", "667");
        }
    }

    @Test
    void aRecordWhoseTopicOrPartitionCannotBeChosenCanBeSkipped() {
        StreamPartitioner<String, String> byNumber =
                (topic, key, value, count) -> Optional.of(Set.of(Integer.parseInt(value.substring(6))));
        var routing = Pipeline.builder("shop")
                .topic("clicks", 1)
                .application(
                        "route",
                        builder -> builder.stream("clicks", Consumed.of(String.class))
                                .to(
                                        (key, value, context) -> value.substring(0, 6),
                                        Produced.streamPartitioner(byNumber)))
                .set("console", "off")
                .set("state.dir", temp);
        try (Pipeline pipeline = started(routing)) {
            write("clicks", "page", "short", "clicks?");
            pipeline.skip(awaitPaused(pipeline));
            pipeline.skip(awaitPaused(pipeline));
            await().atMost(SOON).until(() -> read("shop-dead-letters").equals(List.of("short", "clicks?")));
        }
    }

    @Test
    void anUnreadableRowDoesNotEnterItsTable() throws Exception {
        var lookups = Pipeline.builder("shop")
                .topic("prices", 1)
                .topic("clicks", 1)
                .application(
                        "join",
                        builder -> builder.withTypes(PausedPartsIT.class).stream("clicks", Consumed.of(String.class))
                                .join(
                                        builder.table("prices", Consumed.of(Order.class), Materialized.as("prices")),
                                        (click, price) -> click + price.cents())
                                .to("priced"))
                .sink("table", "priced", context -> new TableSink())
                .set("state.dir", temp);
        try (Pipeline pipeline = started(lookups)) {
            write("prices", "tea", "{\"cents\":5}", "hello");
            PausedPart part = awaitPaused(pipeline);
            assertThat(part.record()).isEqualTo("topic prices, partition 0, offset 1");

            pipeline.skip(part);
            write("clicks", "tea", "at ");
            awaitRow("tea", "at 5");
        }
    }

    @Test
    void aSkipHoldsForARecalculationOnlyWhileTheRecordFails() throws Exception {
        try (Pipeline pipeline = started(shop("a"))) {
            write("orders", "s1", "{\"cents\":13}", "{\"cents\":2}");
            pipeline.skip(awaitPaused(pipeline));
            awaitRow("all", "2");
        }
        assertThat(sumAfterARecalculation()).isEqualTo("2");

        functionFailure = null;
        assertThat(sumAfterARecalculation()).isEqualTo("15");
    }

    private String sumAfterARecalculation() throws InterruptedException {
        table.clear();
        try (Pipeline pipeline = shop("a").build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().all().resend("table"));
            pipeline.run(new RunOptions().closeWindows());
        }
        return table.get("all");
    }

    @Test
    void aBoundedRunFailsAtOnce() throws Exception {
        try (Pipeline pipeline = started(shop("a"))) {
            write("orders", "s1", "hello");
            assertThatThrownBy(() -> pipeline.run(new RunOptions().closeWindows()))
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining("offset 0");
        }
        try (Pipeline pipeline = shop("a").build(Embedded.on(splashdam))) {
            assertThatThrownBy(() -> pipeline.run(new RunOptions().closeWindows()))
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining("offset 0");
        }
    }

    @Test
    void aFunctionWhoseServiceIsAwayIsRetried() throws Exception {
        functionFailure = () -> new UncheckedIOException(new ConnectException("Connection refused"));
        try (Pipeline pipeline = started(shop("a"))) {
            write("orders", "s1", "{\"cents\":13}");
            assertThat(awaitPaused(pipeline).isRetrying()).isTrue();

            functionFailure = null;
            awaitRow("all", "13");
        }
    }

    private PipelineBuilder calling(AsyncMapper<String, String, String> service, Async how) {
        return Pipeline.builder("shop")
                .topic("clicks", 1)
                .application(
                        "calls",
                        builder -> builder.stream("clicks", Consumed.of(String.class))
                                .mapAsync(service, how)
                                .to("answers", Produced.valueSerde(Serdes.String())))
                .sink("table", "answers", context -> new TableSink())
                .set("console", "off")
                .set("state.dir", temp);
    }

    @Test
    void aCallWithoutAnAnswerIsRetried() {
        Async how = Async.perKey().withTimeout(Duration.ofMillis(1)).withRetries(1);
        try (Pipeline pipeline = started(calling((key, value, call) -> new CompletableFuture<>(), how))) {
            write("clicks", "page", "slow");
            assertThat(awaitPaused(pipeline).isRetrying()).isTrue();
        }
    }

    @Test
    void aStoredCallThatFailsDoesNotEndTheNextStart() {
        var answer = new CompletableFuture<String>();
        var calls = calling(
                (key, value, call) -> value.equals("bad") ? answer : CompletableFuture.completedFuture(value),
                Async.unordered().withTimeout(SOON));
        try (Pipeline pipeline = started(calls)) {
            write("clicks", "page", "bad", "good");
            // The commit of this result has stored the open call.
            awaitRow("page", "good");
            answer.completeExceptionally(new ArithmeticException("bad"));
            awaitPaused(pipeline);
        }
        try (Pipeline pipeline = started(calls)) {
            pipeline.skip(awaitPaused(pipeline));
            write("clicks", "page", "later");
            awaitRow("page", "later");
            assertThat(read("shop-dead-letters")).containsExactly("bad");
        }
    }

    @Test
    void aSinkRetriesBeyondItsTimeoutAndPausesAfterAnotherFailure() throws Exception {
        sinkFailure = new RetriableFailure("the database is down", null);
        try (Pipeline pipeline = started(shop("a").set("sink.table.errors.retry.timeout.ms", 0))) {
            write("orders", "s1", "{\"cents\":1}");
            await().atMost(SOON).until(() -> pipeline.status("table").retries() >= 3);

            sinkFailure = new IOException("the table is gone");
            PausedPart part = awaitPaused(pipeline);
            assertThat(part)
                    .isEqualTo(new PausedPart("sink.table", "the table is gone", null, "shop-dead-letters", false));
            assertThat(get("/health").statusCode()).isEqualTo(200);
            assertThat(get("/ready").statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> pipeline.skip(part)).hasMessageContaining("no record to skip");

            sinkFailure = null;
            assertThat(pipeline.resume(part)).isTrue();
            awaitRow("all", "1");
        }
    }

    @Test
    void eachRecordThatASinkRejectsBecomesOneDeadLetter() throws Exception {
        try (Pipeline pipeline = started(shop("a"))) {
            write("clicks", "page", "too long", "too long", "short");
            PausedPart part = awaitPaused(pipeline);
            assertThat(part.record()).startsWith("topic copies");

            pipeline.skip(part);
            pipeline.skip(awaitPaused(pipeline));
            awaitRow("page", "short");
            assertThat(read("shop-dead-letters")).containsExactly("too long", "too long");
            assertThat(rejectedOffsets).hasSize(2);
        }
    }

    @Test
    void theStartWaitsForATableWhoseSourceIsPaused() throws Exception {
        Path prices = Files.writeString(temp.resolve("prices.csv"), "id,cents\ntea,5\nmilk,1,2\nrum,9\n");
        Path clicks = Files.writeString(temp.resolve("clicks.csv"), "id,cents\nrum,1\n");
        var lookups = Pipeline.builder("shop")
                .source("prices", DataFiles.feed(prices.toString()).as(CsvLines.of("id")))
                .source("clicks", DataFiles.feed(clicks.toString()).as(CsvLines.of("id")))
                .application(
                        "join",
                        builder -> builder.withTypes(PausedPartsIT.class).stream("clicks", Consumed.of(Order.class))
                                .join(
                                        builder.table("prices", Consumed.of(Order.class), Materialized.as("prices")),
                                        (click, price) -> "at " + price.cents())
                                .to("priced"))
                .sink("table", "priced", context -> new TableSink())
                .set("state.dir", temp.resolve("state"));
        try (Pipeline pipeline = lookups.build(Embedded.on(splashdam))) {
            CompletableFuture<Void> start = CompletableFuture.runAsync(pipeline::serve);
            PausedPart part = awaitPaused(pipeline);
            assertThat(part.record()).contains("prices.csv line 3");
            assertThat(start).isNotDone();

            pipeline.skip(part);
            start.join();
            awaitRow("rum", "at 9");
            assertThat(read("shop-dead-letters")).containsExactly("milk,1,2");
        }
    }

    @Test
    void pausesAtAnUnreadableLineAndAtItsCorrectionNameTheRemedyThatWorks() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "shop,cents\ns1,1\n");
        PipelineBuilder shop =
                shop("a").source("orders", DataFiles.mirror(orders).as(CsvLines.of("shop")));
        try (LogCapture log = new LogCapture();
                Pipeline service = started(shop)) {
            Files.writeString(orders, "s1,abc\n", StandardOpenOption.APPEND);
            assertThat(awaitLine(log, "app.sums is paused"))
                    .containsSubsequence("To process it, stop the service, correct the file", "reread(\"orders\")")
                    .doesNotContain("When the cause is removed");

            Files.writeString(orders, "shop,cents\ns1,1\ns1,20\n");
            assertThat(awaitLine(log, "source.orders is paused"))
                    .contains("orders.csv was edited")
                    .endsWith("Stop the service first.");
            assertThat(service.paused()).hasSize(2);
        }

        try (Pipeline pipeline = shop.build(Embedded.on(splashdam))) {
            pipeline.recalculate(new RecalculateOptions().reread("orders"));
            pipeline.run();
            assertThat(pipeline.app("sums").store("sums").get("all")).isEqualTo(21L);
        }
    }

    private static String awaitLine(LogCapture log, String text) {
        return await().atMost(SOON)
                .until(
                        () -> log.text()
                                .lines()
                                .filter(line -> line.contains(text))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static PausedPart awaitPaused(Pipeline pipeline) {
        return await().atMost(SOON)
                .until(pipeline::paused, parts -> !parts.isEmpty())
                .get(0);
    }

    private void awaitRow(String key, String value) {
        await().atMost(SOON).untilAsserted(() -> assertThat(table).containsEntry(key, value));
    }

    private void write(String topic, String key, String... values) {
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            List.of(values).forEach(value -> writer.write(key, value, System.currentTimeMillis()));
        }
    }

    private List<String> read(String topic) {
        List<String> values = new ArrayList<>();
        TopicReader.forEach(splashdam, topic, Serdes.String(), Serdes.String(), (key, value) -> values.add(value));
        return values;
    }

    private HttpResponse<String> get(String path) throws Exception {
        return get(Broker.of(splashdam).console().port(), path);
    }

    private static HttpResponse<String> get(int port, String path) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + port + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Keeps the last value of each key, and rejects the value "too long". */
    private final class TableSink implements Sink {

        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
                throws IOException, RejectedRecords {
            IOException failure = sinkFailure;
            if (failure != null) {
                throw failure;
            }
            for (SinkRecord record : records) {
                if (text(record.value()).equals("too long")) {
                    rejectedOffsets.add(record.offset());
                    throw new RejectedRecords(Map.of(record, "the column is too narrow"));
                }
            }
            records.forEach(record -> table.put(text(record.key()), text(record.value())));
        }

        private static String text(byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }

        @Override
        public void close() {}
    }
}
