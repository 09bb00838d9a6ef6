package io.splashdam.connect.internal.http.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Programs;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.Hook;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.RunningConnectors;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class HttpSourceIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Hook hook = Hook.onFreePort();

    @TempDir
    Path directory;

    record Shop(String city) {}

    record Order(long cents) {}

    private PipelineBuilder orders() {
        return Pipeline.builder("shop").set("http", hook.port()).source("orders", HttpSource.of("id"));
    }

    /** Sums the orders of each city, multiplied by a factor. */
    private PipelineBuilder revenue(SourceConnector shops, SourceConnector orders, long factor) {
        return Pipeline.builder("revenue")
                .set("http", hook.port())
                .set("state.dir", directory.resolve("state"))
                .version("factor " + factor)
                .source("shops", shops)
                .source("orders", orders)
                .application("sums", builder -> {
                    var table = builder.withTypes(Shop.class, Order.class).table("shops", Consumed.of(Shop.class));
                    builder.stream("orders", Consumed.of(Order.class))
                            .join(table, (order, shop) -> order.cents() * factor)
                            .groupByKey()
                            .reduce(Long::sum, Materialized.as("sums"));
                });
    }

    private DataFiles shops() throws IOException {
        return DataFiles.feed(Files.writeString(directory.resolve("shops.csv"), "id,city\ns1,Oslo\n")
                        .toString())
                .as(CsvLines.of("id"))
                .withSettleMs(0);
    }

    @Test
    void curlFeedsASourceOfAFileThroughTheConsole() throws Exception {
        Path file = Files.writeString(directory.resolve("shop.properties"), """
                application.id=shop
                source.orders.type=http
                source.orders.key=id
                source.orders.topic=orders
                """);
        // curl asks for permission before it sends more than 1 MiB.
        Path large = Files.writeString(
                directory.resolve("large.json"),
                ("{\"id\":\"big\",\"note\":\"" + "x".repeat(500) + "\"}\n").repeat(3_000));
        try (var log = Splashdam.inMemory(Map.of("console.listener", hook.address()));
                var pipeline = Pipeline.read(file).build(Embedded.on(log))) {
            assertThat(hook.post("{\"id\":0}")).startsWith("503 ").contains("when its pipeline has started");
            pipeline.serve();

            assertThat(curl("-d", "{\"id\": \"a\", \"cents\": 1.50}")).isEqualTo("{\"records\":1}");
            assertThat(curl("-d", "[{\"id\":2},{\"id\":3}]")).isEqualTo("{\"records\":2}");
            assertThat(curl("-i", "--data-binary", "@" + large))
                    .startsWith("HTTP/1.1 100 Continue")
                    .endsWith("{\"records\":3000}");
            assertThat(curl("-i")).startsWith("HTTP/1.1 405").containsIgnoringCase("Allow: POST");

            assertThat(Hook.keys(log)).hasSize(3_003);
            assertThat(TopicReader.latest(log, "orders", Serdes.String(), Serdes.String()))
                    .containsOnlyKeys("a", "2", "3", "big")
                    .containsEntry("a", "{\"id\":\"a\",\"cents\":1.50}");
        }
    }

    private String curl(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", hook.url()));
        command.addAll(List.of(options));
        Process curl;
        try {
            curl = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            return Programs.missing("curl");
        }
        return new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    }

    /** The setting {@code errors.tolerance} must not let a part of a request pass. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedRequestWritesNothingAndTheSourceContinues(boolean isOverTcp) throws Exception {
        PipelineBuilder definition = orders().topic("orders", 2, Map.of("max.message.bytes", 1_000))
                .set("source.orders.errors.tolerance", "all");
        try (var log = Splashdam.inMemory();
                var pipeline =
                        definition.build(isOverTcp ? LogConnection.to(log.listen(0), Map.of()) : Embedded.on(log))) {
            pipeline.serve();

            assertThat(hook.post("{\"id\":1}\n{\"id\":"))
                    .startsWith("400 {\"error\":\"Nothing was written: not JSON, line 2");
            assertThat(hook.post("[{\"id\":1},{}]")).startsWith("400 ").contains("record 2 has no field id");
            assertThat(hook.post("[{\"id\":1},{\"id\":2,\"note\":\"" + "x".repeat(1_000) + "\"}]"))
                    .startsWith("413 ")
                    .contains("record 2 is refused", "max.message.bytes");
            assertThat(hook.post("{\"id\":1}".repeat(10_001)))
                    .startsWith("413 ")
                    .contains("more than 10000 records");
            assertThat(hook.post("{\"id\":1}" + " ".repeat(2 << 20)))
                    .startsWith("413 ")
                    .contains("2097152 bytes");
            assertThat(hook.post("{\"id\":1}", "Content-Encoding", "br")).startsWith("415 ");
            assertThat(hook.raw("{\"id\":1}", "POST /sources/order HTTP/1.1")).startsWith("HTTP/1.1 404");
            assertThat(hook.post("[]")).isEqualTo("200 {\"records\":0}");
            assertThat(hook.post("{\"id\":\"good\"}".repeat(200))).isEqualTo("200 {\"records\":200}");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(Hook.keys(log)).hasSize(200).containsOnly("good"));
        }
    }

    @Test
    void requestsWaitForTheTablesOfAStartAndShareACommit() throws Exception {
        var isOpen = new AtomicBoolean();
        try (var log = Splashdam.inMemory();
                var pipeline = revenue(gated(shops(), isOpen), HttpSource.of("shop"), 1)
                        .build(Embedded.on(log))) {
            var start = CompletableFuture.runAsync(pipeline::serve);
            await().atMost(PATIENCE).until(() -> pipeline.status().size() == 2);

            List<CompletableFuture<String>> responses = IntStream.rangeClosed(0, RequestQueue.MAX_REQUESTS)
                    .mapToObj(i -> hook.send("{\"shop\":\"s1\",\"cents\":1}"))
                    .toList();
            Object first = CompletableFuture.anyOf(responses.toArray(CompletableFuture[]::new))
                    .join();
            isOpen.set(true);
            start.join();

            assertThat(first).asString().startsWith("429 {\"error\":\"Nothing was written: too many requests");
            assertThat(responses.stream().map(CompletableFuture::join))
                    .filteredOn("200 {\"records\":1}"::equals)
                    .hasSize(RequestQueue.MAX_REQUESTS);
            assertThat(pipeline.awaitCaughtUp(PATIENCE)).isTrue();
            assertThat(pipeline.app().store("sums").get("s1")).isEqualTo(128L);
            // One transaction has at most one marker.
            assertThat(Embedded.on(log).unwrap(LogClient.class).endOffset(new TopicPartition("orders", 0)))
                    .isBetween(128L, 129L);
        }
    }

    @Test
    void requestsAreWrittenWhileAStartWaitsForAPausedPart() throws Exception {
        DataFiles shops = shops();
        Files.writeString(directory.resolve("shops.csv"), "id,city\ns0,Bergen,Norway\ns1,Oslo\n");
        try (var log = Splashdam.inMemory();
                var pipeline = revenue(shops, HttpSource.of("shop"), 1).build(Embedded.on(log))) {
            var start = CompletableFuture.runAsync(pipeline::serve);
            await().atMost(PATIENCE).until(() -> !pipeline.paused().isEmpty());

            assertThat(hook.post("{\"shop\":\"s1\",\"cents\":7}")).startsWith("200 ");

            pipeline.skip(pipeline.paused().get(0));
            start.join();
            assertThat(pipeline.awaitCaughtUp(PATIENCE)).isTrue();
            assertThat(pipeline.app().store("sums").get("s1")).isEqualTo(7L);
        }
    }

    /** Returns a source that reads nothing until the flag is set. */
    private static SourceConnector gated(SourceConnector connector, AtomicBoolean isOpen) {
        return context -> {
            Source source = connector.open(context);
            return new Source() {
                @Override
                public boolean poll(SourceOutput output, long maxBytes) throws IOException {
                    return !isOpen.get() || source.poll(output, maxBytes);
                }

                @Override
                public void close() throws IOException {
                    source.close();
                }
            };
        };
    }

    @Test
    void stalledClientsDoNotKeepOthersOutAndWriteNothing() throws Exception {
        List<Socket> stalled = new ArrayList<>();
        try (var log = Splashdam.inMemory();
                var pipeline = orders().build(Embedded.on(log))) {
            pipeline.serve();
            byte[] half = "POST /sources/orders HTTP/1.1\r\nContent-Length: 99\r\n\r\n{\"id\":\"half\"}\n"
                    .getBytes(StandardCharsets.UTF_8);
            for (int i = 0; i < 300; i++) {
                var socket = new Socket("127.0.0.1", hook.port());
                stalled.add(socket);
                socket.getOutputStream().write(half);
            }

            assertThat(hook.post("{\"id\":1}")).startsWith("200 ");
            for (Socket socket : stalled) {
                socket.close();
            }
            assertThat(hook.post("{\"id\":2}")).startsWith("200 ");
            assertThat(Hook.keys(log)).containsExactly("1", "2");
        }
    }

    @Test
    void aPausedSourceRefusesRequestsUntilItIsResumed() {
        try (var log = Splashdam.inMemory();
                var pipeline = orders().build(Embedded.on(log))) {
            pipeline.serve();
            RunningConnectors.of(pipeline).pause("orders");
            await().atMost(PATIENCE).until(() -> pipeline.status().get(0).state() == ConnectorState.PAUSED);
            assertThat(hook.post("{\"id\":1}")).startsWith("503 ").contains("PAUSED");

            RunningConnectors.of(pipeline).resume("orders");
            await().atMost(PATIENCE).until(() -> pipeline.status().get(0).state() == ConnectorState.RUNNING);

            assertThat(hook.post("{\"id\":2}")).startsWith("200 ");
            assertThat(Hook.keys(log)).containsExactly("2");
        }
    }

    @Test
    void aFailedCommitIsReportedAndTheSourceRecovers() {
        try (var log = Splashdam.inMemory();
                var pipeline = orders().build(Embedded.on(log))) {
            pipeline.serve();
            log.client().deleteTopic("orders");
            log.client().createTopic("orders", 1, Map.of());

            assertThat(hook.post("{\"id\":1}")).startsWith("500 ").contains("either all records or none");
            assertThat(hook.post("{\"id\":2}")).startsWith("200 ");
            assertThat(Hook.keys(log)).containsExactly("2");
        }
    }

    @Test
    void aRecalculationEndsAndKeepsTheReceivedRecords() throws Exception {
        DataFiles shops = shops();
        try (var log = Splashdam.inMemory()) {
            try (var pipeline = revenue(shops, HttpSource.of("shop"), 1).build(Embedded.on(log))) {
                pipeline.serve();
                assertThat(hook.post("{\"shop\":\"s1\",\"cents\":7}")).startsWith("200 ");
                assertThat(pipeline.awaitCaughtUp(PATIENCE)).isTrue();
            }
            try (var pipeline = revenue(shops, HttpSource.of("shop"), 10).build(Embedded.on(log))) {
                pipeline.recalculate();
                pipeline.run(new RunOptions().closeWindows());

                assertThat(pipeline.app().store("sums").get("s1")).isEqualTo(70L);
                assertThat(hook.post("{\"shop\":\"s1\",\"cents\":7}"))
                        .startsWith("503 ")
                        .contains("a bounded run");
            }
            try (var pipeline = revenue(shops, HttpSource.of("other"), 10).build(Embedded.on(log))) {
                assertThat(pipeline.recalculate().parts()).isEmpty();
                assertThatThrownBy(() -> pipeline.recalculate(new RecalculateOptions().reread("orders")))
                        .hasMessageContaining("all records of topic orders would be deleted");
            }
            assertThat(Hook.keys(log)).containsExactly("s1");
        }
    }

    @Test
    void aServiceWithoutAServerDoesNotStart() {
        try (var log = Splashdam.inMemory();
                var pipeline = Pipeline.builder("shop")
                        .source("orders", HttpSource.withoutKey())
                        .build(Embedded.on(log))) {
            assertThatThrownBy(pipeline::serve)
                    .isInstanceOf(PipelineException.class)
                    .hasMessageContaining("orders: this source needs an HTTP server");
        }
    }
}
