package io.splashdam.console.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.console.Api;
import io.splashdam.console.messages.Records;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Replays the dead letters that a sink and Apache's Kafka Streams have written. */
class OtherWritersIT {
    private static final String DEAD_LETTERS = "errors.dead.letter.queue.topic.name";

    private final Splashdam node = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final Api api = new Api(node.console(0));
    private final AtomicInteger attempts = new AtomicInteger();

    @BeforeEach
    void produce() {
        List.of("orders", "dead").forEach(topic -> node.client().createTopic(topic, 1, Map.of()));
        Records.append(node, "orders", 0, "k", "{}", "trace=1");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aSink() throws IOException {
        HttpServer target = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        target.createContext("/", exchange -> {
            exchange.sendResponseHeaders(attempts.incrementAndGet() == 1 ? 400 : 200, -1);
            exchange.close();
        });
        target.start();
        try (var connectors = new ConnectRunner("copy", Embedded.on(node))) {
            connectors.sink(
                    "out",
                    List.of("orders"),
                    HttpSink.single(
                            URI.create("http://127.0.0.1:" + target.getAddress().getPort())),
                    ConnectSettings.parse(Map.of("errors.tolerance", "all", DEAD_LETTERS, "dead")));
            replay("answered", "trace, splashdam.replay.for");
        } finally {
            target.stop(0);
        }
    }

    @Test
    void aSinkThatUpsertsGetsNoOlderRecordAgain(@TempDir Path directory) throws Exception {
        Records.append(node, "orders", 0, "k", "{\"id\":\"k\",\"cents\":1}");
        Records.append(node, "orders", 0, "last", "{}");
        String url = "jdbc:sqlite:" + directory.resolve("orders.db");
        try (Connection database = DriverManager.getConnection(url);
                var connectors = new ConnectRunner("copy", Embedded.on(node))) {
            database.createStatement().execute("CREATE TABLE orders (id TEXT PRIMARY KEY, cents INTEGER NOT NULL)");
            connectors.sink(
                    "out",
                    List.of("orders"),
                    JdbcSink.into(Database.at(url), "orders"),
                    ConnectSettings.parse(Map.of("errors.tolerance", "all", DEAD_LETTERS, "dead")));
            await().atMost(Duration.ofMinutes(1)).until(connectors::isWritten);
        }

        JsonNode result =
                api.post("errors/dead/replay", ErrorsIT.select(api, 2)).json();

        assertThat(result.get("refused").toString()).contains("A later record with the same key exists");
        assertThat(Records.read(node, "orders", 0)).hasSize(4).last().asString().startsWith("last=");
    }

    @Test
    void aLetterWithTheEarlierNameOfTheUpsertHeaderOverwritesNoRow() {
        Records.append(node, "orders", 0, "k", "newer");
        Records.append(
                node,
                "dead",
                0,
                "k",
                "{}",
                "__connect.errors.topic=orders",
                "__connect.errors.partition=0",
                "__connect.errors.offset=0",
                "__connect.errors.replaces.row=true");

        JsonNode result =
                api.post("errors/dead/replay", ErrorsIT.select(api, 1)).json();

        assertThat(result.get("refused").toString()).contains("A later record with the same key exists");
        assertThat(Records.read(node, "orders", 0)).hasSize(2).last().asString().startsWith("k=newer");
    }

    @Test
    @Tag("soak")
    void kafkaStreams(@TempDir Path directory) {
        var builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .mapValues(value -> value + "!")
                .mapValues(value -> 1 / attempts.getAndIncrement());
        var settings = new Properties();
        settings.putAll(Map.of(
                "application.id",
                "apache",
                "bootstrap.servers",
                node.listen(0),
                "state.dir",
                directory.toString(),
                "processing.exception.handler",
                LogAndContinueProcessingExceptionHandler.class,
                DEAD_LETTERS,
                "dead"));
        try (var application = new KafkaStreams(builder.build(), settings)) {
            application.start();
            replay("by zero", "trace");
        }
    }

    private void replay(String error, String headers) {
        Map<String, Object> selection = ErrorsIT.select(api, 1);
        assertThat(api.get("errors")
                        .json()
                        .at("/topics/0/groups/0/cause/message")
                        .asString())
                .contains(error);
        api.post("errors/dead/replay", selection).json();
        assertThat(Records.read(node, "orders", 0)).containsExactly("k={}[trace]", "k={}[" + headers + "]");
        await().atMost(Duration.ofMinutes(1)).until(() -> attempts.get() == 2);
    }
}
