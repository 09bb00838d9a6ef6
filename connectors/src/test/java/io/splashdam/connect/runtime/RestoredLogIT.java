package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Returns to an earlier copy of the log, follows the advice of the sinks, and compares their targets. */
class RestoredLogIT {
    private static final String URL = "jdbc:h2:mem:restored";
    private static final Database DATABASE = Database.at(URL, "", "");
    private static final ConnectSettings SETTINGS =
            ConnectSettings.parse(Map.of("commit.interval.ms", "10", "poll.interval.ms", "10"));

    @TempDir
    Path temp;

    private Connection connection;
    private Splashdam splashdam;
    private boolean isOverTcp;

    @BeforeEach
    void start() throws SQLException {
        connection = DriverManager.getConnection(URL);
        open("data");
        splashdam.client().createTopic("in", 2, Map.of());
        append("a1 b1");
    }

    @AfterEach
    void stop() throws SQLException {
        splashdam.close();
        connection.close();
    }

    /** The row z0 is older than the topic's retention. */
    @ParameterizedTest
    @CsvSource({
        "item, true, false, a3, a3 b1 c2 d2 z0",
        ", true, true, e3 a3 g3 f3 b3, a3 b3 c2 d2 e3 f3 g3 z0",
        "item, false, false, e3 a3 g3 f3 b3, a3 b3 c2 d2 e3 f3 g3 z0"
    })
    void aSinkThatOnlyUpsertsContinues(String key, boolean hasOffsets, boolean overTcp, String later, String expected)
            throws Exception {
        isOverTcp = overTcp;
        sql("CREATE TABLE items (item CHAR PRIMARY KEY, n INT); INSERT INTO items VALUES ('z', 0)");
        JdbcSink byDefault = JdbcSink.into(DATABASE, "items");
        JdbcSink sink = key == null ? byDefault : byDefault.upserting(key);
        if (hasOffsets) {
            run("out", sink);
        }
        writeAndRestore(sink);
        append(later);

        // The first write fails after it was announced, which must not make the old position valid.
        sql("ALTER TABLE items ADD CONSTRAINT small CHECK n < 3");
        assertThat(run("out", sink)).contains("SMALL");
        sql("ALTER TABLE items DROP CONSTRAINT small");

        assertThat(run("out", sink)).isNull();
        assertThat(rows("items")).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", id INT AUTO_INCREMENT PRIMARY KEY"})
    void aSinkThatInsertsGetsANewNameAndTable(String key) throws Exception {
        sql("CREATE TABLE items (item CHAR, n INT" + key + "); CREATE TABLE fresh (item CHAR, n INT)");
        JdbcSink sink = JdbcSink.into(DATABASE, "items");
        refuse(sink);

        assertThat(run("new", JdbcSink.into(DATABASE, "fresh"))).isNull();
        assertThat(rows("fresh")).isEqualTo("a1 b1 e3");
        assertThat(rows("items")).isEqualTo("a1 a2 b1 c2 d2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"e3", "e3 a3 g3 f3 b3"})
    void aFileSinkSetsTheLostRecordsAsideAndContinuesInACopyOfItsDirectory(String later) throws Exception {
        FileSink sink = FileSink.into(temp.resolve("out"));
        run("out", sink);
        writeAndRestore(sink);
        append(later);

        assertThat(run("out", sink)).isNull();
        copy("out", "moved");
        append("f4");
        assertThat(run("out", FileSink.into(temp.resolve("moved")))).isNull();

        assertThat(lines("moved")).containsExactlyInAnyOrderElementsOf(jsons("a1 b1 f4 " + later));
        assertThat(lines("out/.corrected-app-out/1")).containsExactlyInAnyOrderElementsOf(jsons("a2 c2 d2"));
    }

    @Test
    void aServerThatDropsRepeatedIdsGetsEachRecordOnce() throws Exception {
        Map<String, String> byId = new ConcurrentHashMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byId.putIfAbsent(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        try {
            HttpSink sink = HttpSink.single(
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
            writeAndRestore(sink);
            append("e3 d2");

            assertThat(run("out", sink)).isNull();
        } finally {
            server.stop(0);
        }

        assertThat(byId.values())
                .containsExactlyInAnyOrderElementsOf(Stream.of("a1", "b1", "a2", "c2", "d2", "e3", "d2")
                        .map(RestoredLogIT::json)
                        .toList());
    }

    private void refuse(SinkConnector sink) throws IOException {
        run("out", sink);
        writeAndRestore(sink);
        append("e3");
        assertThat(run("out", sink)).contains("a new name and a new table or directory", "Keep the old target");
    }

    private void writeAndRestore(SinkConnector sink) throws IOException {
        splashdam.close();
        copy("data", "backup");
        open("data");
        append("a2 c2 d2");
        run("out", sink);
        splashdam.close();
        open("backup");
    }

    private void open(String data) {
        splashdam = Splashdam.open(temp.resolve(data), Map.of("group.initial.rebalance.delay.ms", "0"));
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(temp.resolve(from))) {
            for (Path file : files.filter(file -> !file.endsWith("reserve")).toList()) {
                Files.copy(file, temp.resolve(to).resolve(temp.resolve(from).relativize(file)));
            }
        }
    }

    /** Runs a sink to the end of the topic, and returns its error or null. */
    private String run(String name, SinkConnector sink) {
        LogClient embedded = Embedded.on(splashdam).unwrap(LogClient.class);
        LogClient log = isOverTcp ? KafkaCluster.at(splashdam.listen(0), Map.of("fetch.max.wait.ms", 10)) : embedded;
        try (ConnectRunner runner = new ConnectRunner("app", log)) {
            runner.sink(name, List.of("in"), sink, SETTINGS);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> runner.status(name).state() == ConnectorState.FAILED
                            || Stream.of(new TopicPartition("in", 0), new TopicPartition("in", 1))
                                    .allMatch(each -> embedded.endOffset(each)
                                            == embedded.committedOffsets("app-" + name)
                                                    .getOrDefault(each, 0L)));
            return runner.status(name).error();
        } finally {
            log.close();
        }
    }

    private void append(String items) {
        for (String item : items.split(" ", -1)) {
            BatchBuilder builder = new BatchBuilder(1024);
            builder.begin(ByteBuffer.allocate(1024));
            builder.append(System.currentTimeMillis(), null, json(item).getBytes(StandardCharsets.UTF_8));
            Broker.of(splashdam).client().append("in", item.charAt(0) % 2, builder.build());
        }
    }

    private static List<String> jsons(String items) {
        return Stream.of(items.split(" ")).map(RestoredLogIT::json).toList();
    }

    private static String json(String item) {
        return "{\"item\":\"" + item.charAt(0) + "\",\"n\":" + item.charAt(1) + "}";
    }

    private List<String> lines(String directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (var files = Files.newDirectoryStream(temp.resolve(directory), "in-*")) {
            for (Path file : files) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    private void sql(String statement) throws SQLException {
        connection.createStatement().execute(statement);
    }

    private String rows(String table) throws SQLException {
        String select = "SELECT LISTAGG(item || n, ' ') WITHIN GROUP (ORDER BY item, n) FROM " + table;
        try (ResultSet found = connection.createStatement().executeQuery(select)) {
            found.next();
            return found.getString(1);
        }
    }
}
