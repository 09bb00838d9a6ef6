package io.splashdam.streams.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.serde.ImmutableSerde;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.serde.SimpleSerde;
import io.splashdam.streams.state.Stores;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Embedded applications appear on the console of their broker. */
@Timeout(60)
class MonitoringIT {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("console.listener", "127.0.0.1:0"));
    private final CompletableFuture<Void> blocked = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(StuckFunctions.class);
    private final List<String> logged = new CopyOnWriteArrayList<>();

    @TempDir
    Path temp;

    @BeforeEach
    void start() {
        splashdam.client().createTopicIfAbsent("in", 1, Map.of());
        splashdam.client().createTopicIfAbsent("global", 1, Map.of());
        splashdam.client().createTopicIfAbsent("out", 1, Map.of());
        var appender = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                logged.add(event.getFormattedMessage());
            }
        };
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        released.complete(null);
        splashdam.close();
        logger.detachAndStopAllAppenders();
        logger.setLevel(null);
    }

    @Test
    void severalApplicationsHaveTheirOwnAddresses() throws Exception {
        write("in", "a", "b", "a");
        KafkaStreams one = caughtUp("one", counting("counts", "both"));
        assertThat(get("/topology?format=text", 200)).contains("counts");
        caughtUp("two", counting("others", "both"));

        assertThat(get("/ready", 200)).contains("{\"name\":\"one\",\"state\":\"RUNNING\"}", "\"two\"");
        assertThat(get("/applications", 200)).contains("[\"/applications/one\",\"/applications/two\"]");
        assertThat(get("/stores/others/a", 200)).contains("\"value\":2");
        assertThat(get("/stores/both/a", 400)).contains("/applications/two/stores/both/a");
        assertThat(get("/applications/two/stores/both/a", 200)).contains("\"value\":2");
        get("/applications/two/stores/counts/a", 404);
        get("/applications/three", 404);

        one.close();
        assertThat(get("/ready", 200)).doesNotContain("\"one\"");
        assertThat(get("/metrics", 200)).doesNotContain("application=\"one\"");
    }

    @Test
    void theReportHasTheTopologyWithItsCounters() throws Exception {
        write("in", "a", "b", "a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").groupBy((key, value) -> value, Grouped.as("words")).count(Materialized.as("counts"));
        caughtUp("app", builder);

        InstanceReport report = report();

        assertThat(report.topology())
                .flatMap(InstanceReport.Node::topics)
                .containsExactly("in", "app-words-repartition", "app-words-repartition");
        assertThat(report.topology()).allSatisfy(node -> {
            assertThat(node.line()).startsWith("MonitoringIT.java:");
            assertThat(report.operators().get(node.name()).records())
                    .as(node.name())
                    .isEqualTo(3);
        });
        assertThat(report.inputs()).containsExactly(new InstanceReport.Input("in", 0, 0, 0));
        assertThat(report.tasks())
                .flatMap(InstanceReport.Task::stores)
                .map(InstanceReport.Store::entries)
                .containsExactly(2L);
        assertThat(report.settings()).containsEntry("exchange", "local");
    }

    @Test
    void theReportSaysWhyAStoreOrARepartitioningConvertsEachValue() throws Exception {
        record Sum(long total) {}
        record Cart(List<String> items) {}
        Serde<String> own = SimpleSerde.of(String::getBytes, String::new);
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        var words = in.groupBy((key, value) -> value, Grouped.with("own", Serdes.String(), own));
        words.aggregate(() -> new Sum(0), (key, word, sum) -> sum, Materialized.with(null, JsonSerde.of(Sum.class)));
        var carts = words.aggregate(
                () -> new Cart(List.of()),
                (key, word, cart) -> cart,
                Named.as("carts"),
                Materialized.with(null, JsonSerde.of(Cart.class)));
        words.reduce((first, second) -> second, Materialized.with(null, ImmutableSerde.of(own)));
        in.repartition().join(carts, (word, cart) -> word).to("out", Produced.valueSerde(own));
        words.count().join(carts, Object::toString, (count, cart) -> count);
        caughtUp("app", builder);

        assertThat(report().topology())
                .filteredOn(node -> !node.conversion().isEmpty())
                .map(node -> node.name() + ": " + node.conversion())
                .containsExactlyInAnyOrder(
                        "own-repartition-sink: SimpleSerde: it is not declared as immutable",
                        "in-forward-1-repartition-sink: SimpleSerde: it is not declared as immutable",
                        "carts: JSON of " + Cart.class.getName()
                                + ": the component items of Cart has the type List<String>, which may be mutable");
    }

    private InstanceReport report() {
        return ((ConsoleHost) Embedded.on(splashdam).unwrap(LogClient.class).host())
                .site()
                .instanceReports()
                .get(0);
    }

    @Test
    void streamTimeIsThatOfTheWindows() throws Exception {
        write("in", "a");
        try (var writer = TopicWriter.of(splashdam, "global", Serdes.String(), Serdes.String())) {
            writer.write("a", "a row with a later timestamp", 9_000_000);
        }
        StreamsBuilder builder = new StreamsBuilder();
        var words = builder.stream("in");
        words.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
        words.join(builder.table("global"), (word, row) -> word);

        caughtUp("app", builder);

        assertThat(metric("splashdam_task_stream_time_seconds{application=\"app\",task=\"0_0\"} "))
                .isEqualTo(0.001);
    }

    @Test
    void idleConnectionsDoNotBlockTheServer() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try (KafkaStreams app = app("app", counting("counts"), 1);
                StateServer server = StateServer.start(app, "0")) {
            for (int i = 0; i < 40; i++) {
                idle.add(new Socket("127.0.0.1", server.address().getPort()));
                idle.get(i).getOutputStream().write('G');
            }
            assertThat(get("http://" + server, "/health", 200)).contains("CREATED");
            get("http://" + server, "/ready", 503);
        } finally {
            for (Socket socket : idle) {
                socket.close();
            }
        }
    }

    @Test
    void aFailedApplicationIsUnhealthyUntilItIsClosed() throws Exception {
        write("in", "1", "2", "three");
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in").foreach((key, value) -> Integer.valueOf(value), Named.as("parse"));
        KafkaStreams app = app("app", builder, 1);
        app.start();
        assertThat(app.await(State.ERROR, Duration.ofSeconds(30))).isTrue();

        assertThat(get("/health", 503)).contains("\"state\":\"ERROR\"", "offset 2", "NumberFormatException");
        get("/ready", 503);
        // The counts outlast the task.
        assertThat(ofOperator("records_total", "parse")).isEqualTo(3);
        assertThat(ofOperator("errors_total", "parse")).isEqualTo(1);

        app.close();
        get("/health", 200);
    }

    @ParameterizedTest
    @CsvSource({
        "mapper, mapper, 1, 'topic in, partition 0, offset 1'",
        "mapper, mapper, 2, 'topic in, partition 0, offset 1'",
        "extractor, source, 1, 'topic in, partition 0, offset 1'",
        "punctuator, processor, 1, no input record",
        "init, processor, 1, no input record",
        "global, filler, 1, 'topic global, partition 0, offset 1'"
    })
    void aStuckFunctionIsReported(String place, String operator, int threads, String record) throws Exception {
        write("in", "first", place, "last");
        write("global", "first", place);
        KafkaStreams app = app("app", blocking(place), threads);
        app.start();
        blocked.get();

        StuckFunctions stuck = app.unwrap(Lifecycle.class).stuckFunctions();
        stuck.check(System.nanoTime());
        long nowNs = System.nanoTime();
        for (int seconds : new int[] {1000, 1001, 1999, 3000}) {
            stuck.check(nowNs + TimeUnit.SECONDS.toNanos(seconds));
        }

        assertThat(logged).hasSize(2);
        // The step of a source is named after its topic.
        String step =
                "operator \\w+ " + (operator.equals("source") ? "in" : operator) + " \\(MonitoringIT.java:\\d+\\)";
        for (String text : List.of(logged.get(0), get("/health", 200), get("/applications/app", 200))) {
            assertThat(text)
                    .containsPattern(step + " has not returned")
                    .contains(record, "at io.splashdam.streams.http.MonitoringIT.block(MonitoringIT.java:");
        }
        assertThat(ofOperator("stuck_seconds", operator)).isGreaterThanOrEqualTo(3000);
        soon(() -> assertThat(ofOperator("busy_seconds_total", operator)).isPositive());
        if (place.equals("mapper")) {
            double upstream = ofOperator("busy_seconds_total", "source");
            double own = ofOperator("busy_seconds_total", operator);
            soon(() -> assertThat(ofOperator("busy_seconds_total", operator)).isGreaterThan(own));
            assertThat(ofOperator("busy_seconds_total", "source")).isEqualTo(upstream);
            assertThat(lag("records")).isBetween(2.0, 3.0);
            assertThat(lag("seconds")).isPositive();
            assertThat(report().operators().get(operator).stuck()).contains(record);
            assertThat(report().operators().get(operator).serdeMs()).isZero();
            soon(() -> assertThat(report().operators().get(operator).frames().keySet())
                    .anyMatch(frame -> frame.startsWith("MonitoringIT.block(MonitoringIT.java:")));
        }

        released.complete(null);
        assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        stuck.check(System.nanoTime());
        assertThat(logged).hasSize(3).last().asString().containsPattern(step + " has returned after");
        assertThat(get("/health", 200)).doesNotContain("reason");
        assertThat(lag("records") + lag("seconds")).isZero();
    }

    interface Text {
        String getText();
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "simple", "topic", "store"})
    void theReportHasTheTimeOfAnOperatorInSerdes(String kind) throws Exception {
        write("in", "a");
        Serde<Text> serde = switch (kind) {
            case "json" -> JsonSerde.of(Text.class);
            case "simple" -> SimpleSerde.of(text -> text.getText().getBytes(UTF_8), bytes -> () -> "");
            default -> Serdes.serdeFrom((topic, text) -> text.getText().getBytes(UTF_8), (topic, bytes) -> () -> "");
        };
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, Text> texts = builder.<String, String>stream("in").mapValues(word -> () -> block(true));
        if (kind.equals("store")) {
            texts.groupByKey().reduce((first, second) -> second, Named.as("slow"), Materialized.with(null, serde));
        } else {
            texts.to("out", Produced.<String, Text>as("slow").withValueSerde(serde));
        }
        app("app", builder, 1).start();

        soon(() -> assertThat(report().operators().get("slow").serdeMs()).isPositive());
    }

    private StreamsBuilder blocking(String place) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.<String, String>as("source").withTimestampExtractor((record, time) -> {
                    block(record.value().equals("extractor"));
                    return record.timestamp();
                }))
                .mapValues(value -> block(value.equals("mapper")), Named.as("mapper"))
                .repartition()
                .process(() -> new Scheduler(place), Named.as("processor"));
        builder.addGlobalStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("global"), Serdes.String(), Serdes.String())
                        .withLoggingDisabled(),
                "global",
                Consumed.<String, String>as("filler"),
                () -> record -> block(record.value().equals("global")));
        return builder;
    }

    private final class Scheduler implements Processor<String, String, Void, Void> {
        private final String place;

        Scheduler(String place) {
            this.place = place;
        }

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            block(place.equals("init"));
            context.schedule(
                    Duration.ofDays(1), PunctuationType.STREAM_TIME, time -> block(place.equals("punctuator")));
        }

        @Override
        public void process(Record<String, String> record) {}
    }

    private String block(boolean isBlocking) {
        if (isBlocking) {
            blocked.complete(null);
            released.join();
        }
        return "";
    }

    private static StreamsBuilder counting(String... stores) {
        StreamsBuilder builder = new StreamsBuilder();
        var words = builder.stream("in").groupByKey();
        for (String store : stores) {
            words.count(Materialized.as(store));
        }
        return builder;
    }

    private KafkaStreams app(String id, StreamsBuilder builder, int threads) {
        StreamsConfig config = StreamsConfig.of(id)
                .with("state.dir", temp)
                .with("num.stream.threads", threads)
                .with("default.dsl.store", "in_memory")
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String());
        return new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
    }

    private KafkaStreams caughtUp(String id, StreamsBuilder builder) throws InterruptedException {
        KafkaStreams app = app(id, builder, 1);
        app.start();
        assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
        return app;
    }

    private void write(String topic, String... words) {
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            for (String word : words) {
                writer.write(word, word, 1);
            }
        }
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(assertion);
    }

    private double ofOperator(String metric, String operator) throws Exception {
        return metric("splashdam_operator_" + metric + "{application=\"app\",operator=\"" + operator + "\"} ");
    }

    private double lag(String unit) throws Exception {
        return metric("splashdam_application_lag_" + unit + "{application=\"app\",topic=\"in\",partition=\"0\"} ");
    }

    private double metric(String prefix) throws Exception {
        List<String> lines = get("/metrics", 200)
                .lines()
                .filter(line -> line.startsWith(prefix))
                .toList();
        assertThat(lines).as(prefix).hasSize(1);
        return Double.parseDouble(lines.get(0).substring(prefix.length()));
    }

    private String get(String path, int status) throws Exception {
        return get("http://127.0.0.1:" + Broker.of(splashdam).console().port(), path, status);
    }

    private static String get(String server, String path, int status) throws Exception {
        HttpResponse<String> response = CLIENT.send(
                HttpRequest.newBuilder(URI.create(server + path)).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }
}
