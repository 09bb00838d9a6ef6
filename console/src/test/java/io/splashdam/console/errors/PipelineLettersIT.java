package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.pipeline.PausedPart;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Repairs a record that has failed behind a repartitioning and a join, without the console of a broker. */
class PipelineLettersIT {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private static final String LETTERS = "shop-dead-letters";

    @TempDir
    Path temp;

    private volatile boolean isCorrected;

    record Order(String shop, long cents) {}

    record Shop(String city) {}

    record Sale(String city, long cents) {}

    /** Only the sum fails, so a replay must not repeat the count. */
    private void sales(StreamsBuilder builder) {
        builder.withTypes(PipelineLettersIT.class);
        KTable<String, Shop> shops = builder.table("shops", Consumed.of(Shop.class), Materialized.as("shops"));
        KStream<String, Sale> sales = builder.stream("orders", Consumed.of(Order.class))
                .selectKey((id, order) -> order.shop())
                .join(shops, (order, shop) -> new Sale(shop.city(), order.cents()));
        sales.groupByKey().count(Materialized.as("counts"));
        sales.groupByKey().aggregate(() -> 0L, (shop, sale, sum) -> add(sum, sale), Materialized.as("sums"));
    }

    private long add(long sum, Sale sale) {
        if (sale.cents() < 0 && !isCorrected) {
            throw new IllegalArgumentException("refunds are unknown");
        }
        return sum + sale.cents();
    }

    private PipelineBuilder program() {
        return Pipeline.builder("shop")
                .topic("orders", 2)
                .topic("shops", 2)
                .application("sales", this::sales)
                .set("state.dir", temp.resolve("state"));
    }

    private String execute(PipelineBuilder program, String... args) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        assertThat(program.execute(out, out, args))
                .as(() -> bytes.toString(UTF_8))
                .isZero();
        return bytes.toString(UTF_8);
    }

    @Test
    @Tag("soak")
    void aCommandReplaysAfterABoundedRun() throws Exception {
        Path shops = Files.writeString(temp.resolve("shops.csv"), "id,city\na,Oslo\n");
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n2,a,-30\n3,a,5\n");
        Supplier<PipelineBuilder> program = () -> program()
                .source("shops", DataFiles.mirror(shops).as(CsvLines.of("id")))
                .source("orders", DataFiles.mirror(orders).as(CsvLines.of("id")))
                .set("embedded", temp.resolve("data"));
        execute(program.get(), "run", "--skip", "refunds");

        assertThat(execute(program.get(), "dead-letters", "--list"))
                .contains(LETTERS, "application shop-sales", "refunds are unknown");
        isCorrected = true;
        assertThat(execute(program.get(), "dead-letters", "--replay", LETTERS, "--execute"))
                .contains("replayed 1 dead letter");
        assertThat(execute(program.get(), "dead-letters", "--replay", LETTERS, "--execute"))
                .contains("replayed 0 dead letters");

        try (Splashdam log = Splashdam.open(temp.resolve("data"))) {
            for (int run = 0; run < 2; run++) {
                try (Pipeline pipeline = program.get().build(Embedded.on(log))) {
                    pipeline.run();
                    expectTotals(pipeline, 75);
                }
            }
        }
    }

    /** Removes what format 4 has added to a savepoint. */
    private static void convertToFormat3(Path savepoint) throws IOException {
        Path file = savepoint.resolve("manifest");
        var manifest =
                (ObjectNode) JsonMapper.shared().readTree(Files.readString(file).split("\n", 3)[2]);
        assertThat(manifest.remove("letter_ends")).isNotNull();
        assertThat(manifest.withObjectProperty("topic_ids").remove(LETTERS)).isNotNull();
        var checksum = new CRC32C();
        checksum.update(manifest.toString().getBytes(UTF_8));
        Files.writeString(file, "splashdam savepoint 3\n" + Long.toHexString(checksum.getValue()) + "\n" + manifest);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackReopensTheLettersThatWereOpenAtTheSavepoint(boolean hasFormat3) throws Exception {
        Path shops = Files.writeString(temp.resolve("shops.csv"), "id,city\na,Oslo\n");
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n2,a,-30\n");
        Path savepoint = temp.resolve("savepoint");
        try (Splashdam log = Splashdam.inMemory()) {
            Supplier<Pipeline> program = () -> program()
                    .source("shops", DataFiles.mirror(shops).as(CsvLines.of("id")))
                    .source("orders", DataFiles.mirror(orders).as(CsvLines.of("id")))
                    .set("processing.exception.handler", "continue")
                    .set("errors.dead.letter.queue.topic.name", LETTERS)
                    .build(Embedded.on(log));
            var api = new Api(log.console(0));
            Consumer<Consumer<Pipeline>> stopped = action -> {
                try (Pipeline pipeline = program.get()) {
                    action.accept(pipeline);
                }
            };
            assertThat(sumAfterRun(program)).isEqualTo(100L);
            stopped.accept(pipeline -> pipeline.savepoint(savepoint));
            if (hasFormat3) {
                convertToFormat3(savepoint);
            }
            Files.writeString(orders, "3,a,-5\n", StandardOpenOption.APPEND);
            assertThat(sumAfterRun(program)).isEqualTo(100L);
            isCorrected = true;
            api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 2)).json();
            assertThatThrownBy(() -> stopped.accept(pipeline -> pipeline.savepoint(temp.resolve("early"))))
                    .hasMessageContaining("replayed dead letters wait");
            assertThat(sumAfterRun(program)).isEqualTo(65L);
            stopped.accept(pipeline -> pipeline.savepoint(temp.resolve("repaired")));

            // The later record is read again, and only the earlier one needs its letter.
            stopped.accept(pipeline -> pipeline.rollback(savepoint));
            assertThat(sumAfterRun(program)).isEqualTo(95L);
            api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 1)).json();
            assertThat(sumAfterRun(program)).isEqualTo(65L);

            stopped.accept(pipeline -> assertThat(
                            pipeline.rollback(temp.resolve("repaired")).toString())
                    .doesNotContain("write letters"));
            assertThat(sumAfterRun(program)).isEqualTo(65L);
        }
    }

    @Test
    void aRollbackReopensTheLetterThatASinkHasWrittenLaterForAnEarlierResult() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n");
        Path savepoint = temp.resolve("savepoint");
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = refusingRefunds(received);
        PipelineBuilder program = withHook(amounts(orders), server);
        try (Splashdam log = Splashdam.inMemory()) {
            var api = new Api(log.console(0));
            run(program, log);
            Files.writeString(orders, "2,a,-30\n", StandardOpenOption.APPEND);
            run(amounts(orders), log);
            whileStopped(program, log, pipeline -> pipeline.savepoint(savepoint));
            Files.writeString(orders, "3,a,-5\n", StandardOpenOption.APPEND);
            run(program, log);
            isCorrected = true;
            api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 2)).json();

            // The later result is calculated again, and a repeated rollback finds the letter open.
            assertThat(whileStopped(program, log, pipeline -> pipeline.rollback(savepoint)))
                    .contains("write letters", "1 dead letters");
            assertThat(whileStopped(program, log, pipeline -> pipeline.rollback(savepoint)))
                    .doesNotContain("write letters");
            api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 1)).json();
            run(program, log);
            assertThat(received).containsExactlyInAnyOrder("100", "-30", "-5");

            whileStopped(program, log, pipeline -> pipeline.savepoint(temp.resolve("repaired")));
            isCorrected = false;
            Files.writeString(orders, "4,a,-7\n", StandardOpenOption.APPEND);
            run(program, log);
            ErrorsIT.select(api, 1);

            // A replay of this letter would repeat the result that is calculated again.
            assertThat(whileStopped(program, log, pipeline -> pipeline.rollback(temp.resolve("repaired"))))
                    .doesNotContain("write letters")
                    .contains("dismiss letters");
            ErrorsIT.select(api, 0);
            isCorrected = true;
            run(program, log);
            assertThat(received).containsExactlyInAnyOrder("100", "-30", "-5", "-7");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aLetterOfADeletedTopicIsNotTakenForOneOfItsSuccessor() throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = refusingRefunds(received);
        PipelineBuilder program = withHook(Pipeline.builder("shop").set("state.dir", temp.resolve("state")), server);
        try (Splashdam log = Splashdam.inMemory()) {
            var api = new Api(log.console(0));
            for (String amount : List.of("-30", "-5")) {
                if (log.client().listTopics().contains("amounts")) {
                    log.client().deleteTopic("amounts");
                }
                log.client().createTopic("amounts", 1, Map.of());
                try (var writer = TopicWriter.of(log, "amounts", Serdes.String(), Serdes.String())) {
                    writer.write("a", amount);
                }
                run(program, log);
            }
            isCorrected = true;

            // Both letters name offset 0, but only the second one still has its original.
            JsonNode done = api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 2))
                    .json();
            assertThat(done.get("count").asInt()).isEqualTo(1);
            assertThat(done.get("unverified").asInt()).isEqualTo(1);
            ErrorsIT.select(api, 1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aRollbackDismissesTheLettersOfUndoneResultsBeforeAndAfterARecalculation() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n");
        Path savepoint = temp.resolve("savepoint");
        HttpServer server = refusingRefunds(new CopyOnWriteArrayList<>());
        PipelineBuilder program = withHook(amounts(orders), server);
        try (Splashdam log = Splashdam.inMemory()) {
            var api = new Api(log.console(0));
            run(program, log);
            whileStopped(program, log, pipeline -> pipeline.savepoint(savepoint));
            Files.writeString(orders, "2,a,-30\n", StandardOpenOption.APPEND);
            run(program, log);
            whileStopped(program, log, pipeline -> pipeline.recalculate(new RecalculateOptions().all()));
            Files.writeString(orders, "3,a,-5\n", StandardOpenOption.APPEND);
            run(program, log);
            ErrorsIT.select(api, 2);

            assertThat(whileStopped(program, log, pipeline -> pipeline.rollback(savepoint)))
                    .contains("2 dead letters of sinks have undone results");
            ErrorsIT.select(api, 0);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecalculationDoesNotLetAnUnreadableRowCountTwice(boolean isReadable) throws Exception {
        List<String> received = new CopyOnWriteArrayList<>();
        HttpServer server = refusingRefunds(received);
        Serde<String> amounts = Serdes.serdeFrom(new StringSerializer(), (_, bytes) -> {
            String amount = new String(bytes, UTF_8);
            return isCorrected ? amount : String.valueOf(Long.parseLong(amount));
        });
        // The recalculation keeps the dead letters, because the sink shares their topic.
        PipelineBuilder program = withHook(Pipeline.builder("shop"), server)
                .topic("orders", 1)
                .application(
                        "amounts",
                        builder -> builder.table("orders", Consumed.with(Serdes.String(), amounts))
                                .toStream()
                                .to("amounts"))
                .set("deserialization.exception.handler", "continue")
                .set("errors.dead.letter.queue.topic.name", LETTERS)
                .set("state.dir", temp.resolve("state"));
        try (Splashdam log = Splashdam.inMemory()) {
            var api = new Api(log.console(0));
            run(program, log);
            try (var writer = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
                writer.write("a", "1.5");
            }
            run(program, log);
            isCorrected = isReadable;
            whileStopped(program, log, pipeline -> pipeline.recalculate(new RecalculateOptions().all()));
            run(program, log);

            JsonNode done = api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, isReadable ? 1 : 2))
                    .json();
            assertThat(done.get("written").asInt()).isEqualTo(isReadable ? 0 : 1);
            assertThat(done.get("unverified").asInt()).isEqualTo(isReadable ? 1 : 0);
        } finally {
            server.stop(0);
        }
    }

    private PipelineBuilder amounts(Path orders) {
        return Pipeline.builder("shop")
                .set("state.dir", temp.resolve("state"))
                .source("orders", DataFiles.feed(orders).as(CsvLines.of("id")))
                .application(
                        "amounts",
                        builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                .mapValues(order -> String.valueOf(order.cents()))
                                .to("amounts"));
    }

    private static PipelineBuilder withHook(PipelineBuilder program, HttpServer server) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return program.sink("hook", "amounts", HttpSink.single(url))
                .set("sink.hook.errors.tolerance", "all")
                .set("sink.hook.errors.dead.letter.queue.topic.name", LETTERS);
    }

    private HttpServer refusingRefunds(List<String> received) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                boolean isAccepted = isCorrected || !body.startsWith("-");
                if (isAccepted) {
                    received.add(body);
                }
                exchange.sendResponseHeaders(isAccepted ? 200 : 400, -1);
            }
        });
        server.start();
        return server;
    }

    private static void run(PipelineBuilder program, Splashdam log) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(log))) {
            pipeline.run();
        }
    }

    private static String whileStopped(PipelineBuilder program, Splashdam log, Function<Pipeline, ?> command) {
        try (Pipeline pipeline = program.build(Embedded.on(log))) {
            return command.apply(pipeline).toString();
        }
    }

    private static Object sumAfterRun(Supplier<Pipeline> program) throws InterruptedException {
        try (Pipeline pipeline = program.get()) {
            pipeline.run();
            return pipeline.app().store("sums").get("a");
        }
    }

    @Test
    @Tag("soak")
    void aLetterThatFailsAgainReturnsAndCanBeReplayedOnceMore() throws Exception {
        Path shops = Files.writeString(temp.resolve("shops.csv"), "id,city\na,Oslo\n");
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n2,a,-30\n3,a,5\n");
        try (Splashdam log = Splashdam.inMemory()) {
            Supplier<Pipeline> program = () -> program()
                    .source("shops", DataFiles.mirror(shops).as(CsvLines.of("id")))
                    .source("orders", DataFiles.mirror(orders).as(CsvLines.of("id")))
                    .build(Embedded.on(log));
            var api = new Api(log.console(0));
            for (int attempt = 0; attempt < 2; attempt++) {
                try (Pipeline pipeline = program.get()) {
                    pipeline.serve();
                    // The decision also holds for the replayed record.
                    if (attempt == 0) {
                        pipeline.skip(await().atMost(WAIT)
                                .until(pipeline::paused, all -> !all.isEmpty())
                                .getFirst());
                    }
                    assertThat(pipeline.awaitCaughtUp(WAIT)).isTrue();
                    expectTotals(pipeline, 105);
                }
                api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 1))
                        .json();
            }

            isCorrected = true;
            try (Pipeline pipeline = program.get()) {
                pipeline.run();
                expectTotals(pipeline, 75);
            }
        }
    }

    @Test
    @Tag("soak")
    void aLetterEntersAStatelessTaskWithSeveralThreads() throws Exception {
        Path orders = Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\n1,a,100\n2,a,-30\n");
        Supplier<PipelineBuilder> program = () -> Pipeline.builder("shop")
                .source("orders", DataFiles.mirror(orders).as(CsvLines.of("id")))
                .application(
                        "sales",
                        builder -> builder.withTypes(PipelineLettersIT.class).stream("orders", Consumed.of(Order.class))
                                .map((id, order) -> KeyValue.pair(order.shop(), add(0, new Sale("", order.cents()))))
                                .groupByKey()
                                .reduce(Long::sum, Materialized.as("sums")))
                .set("num.stream.threads", 3)
                .set("state.dir", temp.resolve("state"))
                .set("embedded", temp.resolve("data"));
        execute(program.get(), "run", "--skip", "refunds");
        isCorrected = true;

        try (Splashdam log = Splashdam.open(temp.resolve("data"));
                Pipeline pipeline = program.get().build(Embedded.on(log))) {
            pipeline.serve();
            var api = new Api(log.console(0));
            api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 1)).json();

            await().atMost(WAIT)
                    .ignoreException(InvalidStateStoreException.class)
                    .untilAsserted(() ->
                            assertThat(pipeline.app().store("sums").get("a")).isEqualTo(70L));
        }
    }

    private static void expectTotals(Pipeline pipeline, long sum) {
        assertThat(pipeline.app().store("sums").get("a")).isEqualTo(sum);
        assertThat(pipeline.app().store("counts").get("a")).isEqualTo(3L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theConsoleOfAServiceReplaysOnACluster(boolean isPacked) throws Exception {
        try (Splashdam broker = Splashdam.inMemory()) {
            repairService(broker.listen(0), isPacked, false);

            // The broker's console knows that the letter has been handled.
            ErrorsIT.select(new Api(broker.console(0)), 0);
        }
    }

    @Test
    @Tag("soak")
    void theConsoleOfAServiceReplaysOnApacheKafka() throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(
                Files.createDirectory(temp.resolve("kafka")),
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1")) {
            repairService(kafka.bootstrap(), true, true);
        }
    }

    @Test
    @Tag("soak")
    void anIdleServiceDoesNotAskTheControllerForItsReplayTopic() throws Exception {
        try (Splashdam broker = Splashdam.inMemory();
                Pipeline pipeline = program().build(LogConnection.to(broker.listen(0), Map.of()))) {
            URI metrics = broker.console(0).resolve("/metrics");
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(WAIT)).isTrue();
            double creations = requests(metrics, "CreateTopics");
            double descriptions = requests(metrics, "DescribeTopicPartitions");

            await().atMost(WAIT).until(() -> requests(metrics, "DescribeTopicPartitions") >= descriptions + 2);

            assertThat(requests(metrics, "CreateTopics")).isPositive().isEqualTo(creations);
        }
    }

    private static double requests(URI metrics, String api) throws IOException {
        try (InputStream page = metrics.toURL().openStream()) {
            return new String(page.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("kafka_network_requestmetrics_requests_total"))
                    .filter(line -> line.contains('"' + api + '"'))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
        }
    }

    /** @param isPacked false if the service bypasses its repartition topic */
    private void repairService(String bootstrap, boolean isPacked, boolean usesBrowser) throws Exception {
        String console = "127.0.0.1:" + FreePorts.next();
        PipelineBuilder program = isPacked ? program().set("exchange", "packed") : program();
        try (Pipeline pipeline = program.set("console", console).build(LogConnection.to(bootstrap, Map.of()));
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", bootstrap),
                        new StringSerializer(),
                        new StringSerializer())) {
            pipeline.serve();
            producer.send(new ProducerRecord<>("shops", "a", "{\"city\":\"Oslo\"}"))
                    .get();
            assertThat(pipeline.awaitCaughtUp(WAIT)).isTrue();
            for (int cents : List.of(100, -30, 5)) {
                producer.send(new ProducerRecord<>(
                                "orders", 1, "id" + cents, "{\"shop\":\"a\",\"cents\":" + cents + "}"))
                        .get();
            }
            PausedPart pause = await().atMost(WAIT)
                    .until(pipeline::paused, all -> !all.isEmpty())
                    .getFirst();
            assertThat(pause.toString())
                    .contains((isPacked ? "with key 'a', from topic" : "record=topic")
                            + " orders, partition 1, offset 1");
            pipeline.skip(pause);

            var api = new Api(URI.create("http://" + console));
            ErrorsIT.select(api, 1);
            expectReadableLetter(api);
            if (usesBrowser) {
                Browser.require();
                try (Browser browser = Browser.open(api.console(), "errors")) {
                    browser.run("await page.getByText('IllegalArgumentException').click()");
                    browser.see("orders-1, offset 1", "aside")
                            .click("Replay…")
                            .see("returns to the step of shop-sales", "dialog");
                }
            }
            isCorrected = true;
            assertThat(execute(program(), "dead-letters", "--replay", LETTERS, "--execute", "--console", console))
                    .contains("replayed 1 dead letter");
            assertThat(execute(program(), "dead-letters", "--replay", LETTERS, "--execute", "--bootstrap", bootstrap))
                    .contains("replayed 0 dead letters");

            assertThat(pipeline.awaitCaughtUp(WAIT)).isTrue();
            expectTotals(pipeline, 75);
            assertThat(api.get("topics/__consumer_offsets/message?partition=0&offset=0")
                            .status())
                    .isEqualTo(404);
        }
    }

    private static void expectReadableLetter(Api api) {
        JsonNode position = api.get("errors").json().at("/topics/0/groups/0/examples/0");
        JsonNode letter = api.get("topics/" + LETTERS + "/message?partition=" + position.get("partition") + "&offset="
                        + position.get("offset"))
                .json()
                .get("message");
        Map<String, String> headers = new HashMap<>();
        letter.get("headers")
                .forEach(header -> headers.put(
                        header.get("name").asString(), header.at("/value/text").asString()));
        assertThat(letter.at("/key/text").asString()).isEqualTo("a");
        assertThat(letter.at("/value/text").asString()).isEqualToIgnoringWhitespace("{\"shop\":\"a\",\"cents\":-30}");
        assertThat(headers)
                .containsEntry("__streams.errors.topic", "orders")
                .containsEntry("__streams.errors.partition", "1")
                .containsEntry("__streams.errors.offset", "1");
    }
}
