package io.splashdam.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.serde.JsonSerde;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service is down until its records are dead letters, and then they are replayed. */
class DeadLettersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Serde<Order> ORDERS = JsonSerde.of(Order.class);

    @TempDir
    Path directory;

    private Splashdam broker;
    private String bootstrap;
    private String console;
    private int starts;
    private volatile boolean isDown = true;
    private final Map<Order, Set<String>> ids = new ConcurrentHashMap<>();

    public record Order(String customer, int cents) {}

    @BeforeEach
    void open() {
        broker = Splashdam.open(directory.resolve("data"));
        bootstrap = broker.listen(0);
        console = broker.console(0).toString();
        Stream.of("orders", "dead", "seen", "sums")
                .forEach(topic -> broker.client().createTopic(topic, 3, Map.of()));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    /** Each order is charged in two parts. Every start has to restore its stores. */
    private KafkaStreams start(String exchange) {
        var builder = new StreamsBuilder();
        KStream<String, Order> orders = builder.stream("orders", Consumed.with(Serdes.String(), ORDERS))
                .selectKey((key, order) -> order.customer())
                .repartition(Repartitioned.with(Serdes.String(), ORDERS).withName("customers"));
        orders.groupByKey()
                .count(Materialized.as("seen"))
                .toStream()
                .mapValues(count -> "" + count)
                .to("seen");
        orders.flatMapValues(order -> List.of(order, new Order(order.customer(), order.cents() + 10_000)))
                .retry(
                        Retry.after(Duration.ofMillis(1)).withDeadLetters("dead"),
                        Held.with(Serdes.String(), ORDERS).withName("charge"))
                .mapAsync(
                        (key, order, call) -> charge(order, call.id()),
                        Async.unordered().withRetries(0))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .reduce((a, b) -> "" + (Long.parseLong(a) + Long.parseLong(b)), Materialized.as("sums"))
                .toStream()
                .to("sums");
        StreamsConfig config = StreamsConfig.of("shop")
                .with("state.dir", directory.resolve("state-" + starts++))
                .with("default.key.serde", Serdes.StringSerde.class)
                .with("default.value.serde", Serdes.StringSerde.class)
                .with("exchange", exchange);
        var application = new KafkaStreams(
                builder.build(),
                config,
                exchange.equals("local") ? Embedded.on(broker) : KafkaCluster.at(bootstrap, Map.of()));
        application.start();
        return application;
    }

    private CompletableFuture<String> charge(Order order, String id) {
        ids.computeIfAbsent(order, any -> ConcurrentHashMap.newKeySet()).add(id);
        return isDown
                ? CompletableFuture.failedFuture(new IOException("no route"))
                : CompletableFuture.completedFuture("" + order.cents());
    }

    private void produce(int count) {
        String lines = IntStream.range(0, count)
                .mapToObj(i -> "k" + i + "={ \"cents\": " + i + ", \"customer\": \"c" + i % 7 + "\" }\n")
                .collect(Collectors.joining());
        assertThat(CommandRun.withInput(
                                lines, "produce", "--bootstrap", bootstrap, "--topic", "orders", "--key-separator", "=")
                        .err())
                .doesNotContain("error");
    }

    private long total(String topic) {
        Map<String, Long> last = new HashMap<>();
        CommandRun.of(
                        "consume",
                        "--bootstrap",
                        bootstrap,
                        "--topic",
                        topic,
                        "--from-beginning",
                        "--isolation-level=read_committed",
                        "-e",
                        "-f",
                        "%k %s\\n")
                .out()
                .lines()
                .forEach(line -> last.put(line.split(" ")[0], Long.valueOf(line.split(" ")[1])));
        return last.values().stream().mapToLong(Long::longValue).sum();
    }

    private CommandRun letters(String... arguments) {
        return CommandRun.of(Stream.concat(Stream.of("dead-letters", "--console", console), Stream.of(arguments))
                .toArray(String[]::new));
    }

    private void awaitLetters(int count) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(letters("--list", "-o", "json").out()).contains("\"letters\":" + count + ","));
    }

    private void run(String exchange) throws InterruptedException {
        try (KafkaStreams application = start(exchange)) {
            assertThat(application.awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    @Tag("soak")
    void lettersEnterTheirStepOnce(String exchange) throws InterruptedException {
        produce(600);
        try (KafkaStreams application = start(exchange)) {
            awaitLetters(1_200);
            assertThat(letters("--replay", "dead").out()).contains("retry shop-charge", "no route");
            assertThat(letters("--replay", "dead", "--execute").out()).contains("replayed 1200 dead letters");
            await().atMost(TIMEOUT)
                    .until(() -> CommandRun.of(
                                            "consume",
                                            "--bootstrap",
                                            bootstrap,
                                            "--topic",
                                            "dead",
                                            "--from-beginning",
                                            "--isolation-level=read_committed",
                                            "-e")
                                    .out()
                                    .lines()
                                    .count()
                            == 2_400);
            awaitLetters(1_200);
        }
        isDown = false;
        assertThat(letters("--replay", "dead", "--execute").out()).contains("replayed 1200 dead letters");
        assertThat(letters("--replay", "dead", "--execute").out()).contains("replayed 0 dead letters");

        for (int run = 0; run < 2; run++) {
            run(exchange);
            assertThat(total("sums")).isEqualTo(599 * 600 + 600 * 10_000);
            assertThat(total("seen")).isEqualTo(600);
        }
        assertThat(ids.values())
                .hasSize(1_200)
                .allMatch(ofOrder -> ofOrder.size() == 1)
                .doesNotHaveDuplicates();
    }

    @Test
    void theConsoleOfAPipelineListsDeadLettersLikeThatOfABroker() {
        String ofBroker = console;
        console = "127.0.0.1:" + FreePorts.next();
        try (Pipeline pipeline = Pipeline.builder("copy")
                .application(
                        "copy",
                        builder -> builder.stream("orders", Consumed.of(String.class))
                                .to("seen"))
                .set("state.dir", directory.resolve("state"))
                .set("console", console)
                .build(KafkaCluster.at(bootstrap, Map.of()))) {
            pipeline.serve();

            assertThat(letters("--list").err()).contains("has no open dead letters");
            console = ofBroker;
            assertThat(letters("--list").exitCode()).isZero();
        }
    }

    @Test
    void aResetDoesNotRepeatAReplay() throws InterruptedException {
        produce(1);
        try (KafkaStreams application = start("local")) {
            awaitLetters(2);
            isDown = false;
            letters("--replay", "dead", "--execute");
            assertThat(application.awaitCaughtUp(TIMEOUT)).isTrue();
        }
        assertThat(total("sums")).isEqualTo(10_000);

        CommandRun reset = CommandRun.of("reset", "--application-id", "shop", "--bootstrap", bootstrap, "--execute");
        assertThat(reset.out() + reset.err()).contains("shop-charge-store-replay");
        run("local");
        assertThat(total("sums")).isEqualTo(10_000);
    }

    @Test
    void aRollbackUndoesAReplayAndReopensItsLetters() throws InterruptedException {
        produce(1);
        try (KafkaStreams application = start("local")) {
            awaitLetters(2);
        }
        assertThat(maintain("savepoint", "before").out()).contains("2 open dead letters");
        isDown = false;
        letters("--replay", "dead", "--execute");
        assertThat(maintain("savepoint", "early").err()).contains("replayed dead letters wait");
        run("local");
        assertThat(total("sums")).isEqualTo(10_000);
        CommandRun repaired = maintain("savepoint", "repaired");
        assertThat(repaired.exitCode()).as(repaired.err()).isZero();
        assertThat(repaired.out()).doesNotContain("open dead letters");

        assertThat(maintain("rollback", "before", "--execute").out()).contains("write letters");
        awaitLetters(2);
        assertThat(letters("--replay", "dead", "--execute").out()).contains("replayed 2 dead letters");
        produce(1);
        run("local");

        assertThat(total("sums")).isEqualTo(20_000);
    }

    private CommandRun maintain(String command, String savepoint, String... options) {
        String path = directory.resolve(savepoint).toString();
        return CommandRun.of(Stream.concat(
                        Stream.of(command, path, "--application-id", "shop", "--bootstrap", bootstrap),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    @Test
    void aLetterFromBeforeAResetIsNotCountedAgain() throws InterruptedException {
        produce(1);
        try (KafkaStreams application = start("local")) {
            awaitLetters(2);
        }
        isDown = false;
        CommandRun.of("reset", "--application-id", "shop", "--bootstrap", bootstrap, "--execute");
        run("local");
        assertThat(total("sums")).isEqualTo(10_000);

        assertThat(letters("--replay", "dead", "--execute").err()).contains("2 not replayed", "has been reset");
        run("local");
        assertThat(total("sums")).isEqualTo(10_000);
    }

    /** The second step has a bug that no retry can mend. Filters shift their names. */
    private void runTwoSteps(int filters, String... settings) throws InterruptedException {
        var builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders");
        for (int i = 0; i < filters; i++) {
            orders = orders.filter((key, order) -> true);
        }
        Retry retry = Retry.after(Duration.ofMillis(1))
                .on(failure -> failure instanceof IOException)
                .withDeadLetters("dead");
        orders.retry(retry)
                .mapValues(order -> "" + order.length())
                .retry(retry)
                .mapValues(length -> "" + Integer.parseInt(length) / (isDown ? 0 : 1))
                .to("sums");
        StreamsConfig config = StreamsConfig.of("shop")
                .with("state.dir", directory.resolve("state-" + starts++))
                .with("default.key.serde", Serdes.StringSerde.class)
                .with("default.value.serde", Serdes.StringSerde.class);
        config = settings.length == 0 ? config : config.with(settings[0], settings[1]);
        try (var application = new KafkaStreams(builder.build(), config, Embedded.on(broker))) {
            application.start();
            assertThat(application.awaitCaughtUp(TIMEOUT)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aChangeThatRenamesAStepWithLettersIsRefused(int filters) throws InterruptedException {
        produce(1);
        runTwoSteps(0);

        assertThatThrownBy(() -> runTwoSteps(filters)).hasMessageContaining("KSTREAM-RETRY-");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLettersOfAStepThatWasGivenUpStayOpenUntilItIsRestoredOrTheyAreDismissed(boolean isRestored)
            throws InterruptedException {
        produce(1);
        runTwoSteps(0);
        awaitLetters(1);
        runTwoSteps(1, "state.changes", "warn");

        assertThat(letters("--replay", "dead", "--execute").err())
                .contains("No application has the retry", "state.changes=warn");
        awaitLetters(1);

        isDown = false;
        if (isRestored) {
            runTwoSteps(0, "state.changes", "warn");
        }
        CommandRun handled = letters(isRestored ? "--replay" : "--dismiss", "dead", "--execute");
        runTwoSteps(isRestored ? 0 : 1);

        assertThat(handled.out()).as(handled.err()).contains("1 dead letter");
        assertThat(times("sums")).isEqualTo(isRestored ? times("orders") : "");
    }

    @Test
    void anApplicationOfANewerFormatGetsNoLettersAndShowsNoStores() throws Exception {
        produce(1);
        runTwoSteps(0);
        awaitLetters(1);
        CommandRun.withInput(
                "@format=8\n",
                "produce",
                "--bootstrap",
                bootstrap,
                "--topic",
                "shop-store-definitions",
                "--key-separator",
                "=");

        assertThat(letters("--replay", "dead", "--execute").err()).contains("format version 8");
        assertThat(CommandRun.of("stores", "--application-id", "shop", "--bootstrap", bootstrap)
                        .err())
                .contains("format version 8");
        awaitLetters(1);
    }

    @Test
    void aLetterKeepsItsTimeInATopicWithLogAppendTime() throws InterruptedException {
        broker.client().deleteTopic("dead");
        broker.client().createTopic("dead", 1, Map.of("message.timestamp.type", "LogAppendTime"));
        produce(1);
        runTwoSteps(0);
        awaitLetters(1);
        isDown = false;

        letters("--replay", "dead", "--execute");
        runTwoSteps(0);
        assertThat(times("sums")).isEqualTo(times("orders"));
    }

    private String times(String topic) {
        return CommandRun.of(
                        "consume",
                        "--bootstrap",
                        bootstrap,
                        "--topic",
                        topic,
                        "--from-beginning",
                        "--isolation-level=read_committed",
                        "-e",
                        "-f",
                        "%T")
                .out();
    }

    @Test
    void anUnreadableLetterBecomesALetterAgain() throws InterruptedException {
        run("local");
        byte[] value = "no order".getBytes(UTF_8);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                Serdes.ByteArray().serializer(),
                Serdes.ByteArray().serializer())) {
            var letter = new ProducerRecord<byte[], byte[]>("dead", value);
            letter.headers()
                    .add("__streams.errors.exception", value)
                    .add("splashdam.retry.origin", value)
                    .add(
                            "splashdam.retry.step",
                            ("shop-charge-store/2/"
                                            + Embedded.on(broker)
                                                    .unwrap(LogClient.class)
                                                    .topicId("shop-charge-store-changelog"))
                                    .getBytes(UTF_8));
            var _ = producer.send(letter);
        }
        awaitLetters(1);
        letters("--replay", "dead", "--execute");

        run("local");
        awaitLetters(1);
        assertThat(CommandRun.of(
                                "consume",
                                "--bootstrap",
                                bootstrap,
                                "--topic",
                                "dead",
                                "--from-beginning",
                                "--isolation-level=read_committed",
                                "-e")
                        .out())
                .isEqualTo("no order\nno order\n");
        assertThat(letters("--dismiss", "dead", "--error", "x").exitCode()).isEqualTo(3);
        assertThat(letters("--dismiss", "dead", "--execute").out()).contains("dismissed 1 dead letter");
    }
}
