package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.console.Api;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** One reader of a topic fails at a record. After the replay, the record has counted once for each reader. */
class ReplayedOnceIT {
    private static final String LETTERS = "shop-dead-letters";

    @TempDir
    Path temp;

    private final Splashdam log = Splashdam.inMemory();
    private final Api api = new Api(log.console(0));
    private final List<String> received = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private PipelineBuilder program;
    private volatile boolean isCorrected;

    private final Consumed<String, String> wholeNumbers =
            Consumed.with(Serdes.String(), Serdes.serdeFrom(new StringSerializer(), (_, bytes) -> {
                String amount = new String(bytes, UTF_8);
                return isCorrected ? amount : String.valueOf(Long.parseLong(amount));
            }));

    @BeforeEach
    void addReadersThatNeverFail() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                boolean isAccepted = isCorrected || path.equals("/other");
                if (isAccepted) {
                    received.add(path);
                }
                exchange.sendResponseHeaders(isAccepted ? 200 : 400, -1);
            }
        });
        server.start();
        log.client().createTopic("orders", 1, Map.of());
        program = Pipeline.builder("shop")
                .set("state.dir", temp)
                .set("deserialization.exception.handler", "continue")
                .set("errors.dead.letter.queue.topic.name", LETTERS);
        addCount("other", Consumed.with(Serdes.String(), Serdes.String()));
        addHook("other");
    }

    @AfterEach
    void close() {
        server.stop(0);
        log.close();
    }

    private void addCount(String name, Consumed<String, String> consumed) {
        program.application(
                name, builder -> builder.stream("orders", consumed).groupByKey().count(Materialized.as("rows")));
    }

    private void addHook(String name) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + name);
        program.sink(name + "-hook", "orders", HttpSink.single(url))
                .set("sink." + name + "-hook.errors.tolerance", "all")
                .set("sink." + name + "-hook.errors.dead.letter.queue.topic.name", LETTERS);
    }

    @Test
    void anUnreadableRecordCountsOnceAlsoAfterARecalculation() throws InterruptedException {
        addCount("own", wholeNumbers);
        write("a", "1.5");
        run();
        isCorrected = true;
        replay(1);
        List<Object> replayed = run("own", "other");
        recalculate();

        assertThat(List.of(replayed, run("own", "other"), received))
                .containsExactly(List.of(1L, 1L), List.of(1L, 1L), List.of("/other"));
    }

    @Test
    void theLetterOfAnUnreadableRecordIsRefusedAfterARecalculation() throws InterruptedException {
        addCount("own", wholeNumbers);
        write("a", "1.5");
        run();
        isCorrected = true;
        recalculate();

        assertThat(run("own")).containsExactly(1L);
        assertThat(api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, 1))
                        .error(409))
                .contains("has been reset");
    }

    @Test
    void aRecalculationOpensANewLetterForAnEditedRecord() throws InterruptedException {
        addCount("own", wholeNumbers);
        write("a", "1.5");
        run();
        Map<String, Object> edit = ErrorsIT.select(api, 1);
        edit.remove("ends");
        edit.put("letter", Map.of("partition", 0, "offset", 0));
        edit.put("value", Map.of("format", "text", "text", "2"));
        api.post("errors/" + LETTERS + "/replay", edit).json();
        assertThat(run("own", "other")).containsExactly(1L, 1L);

        recalculate();

        assertThat(run("own", "other")).containsExactly(null, 1L);
        ErrorsIT.select(api, 1);
    }

    @Test
    void onlyTheSinksThatHaveRejectedARecordGetItAgain() throws InterruptedException {
        addHook("first");
        addHook("second");
        write("a", "1");
        run();
        isCorrected = true;
        replay(2);
        if (api.get("errors").json().at("/topics/0/count").asInt() > 0) {
            replay(1);
        }

        assertThat(run("other")).containsExactly(1L);
        assertThat(received).containsExactlyInAnyOrder("/other", "/first", "/second");
    }

    @Test
    void anUnreadableRowReturnsOnlyToTablesAndReplacesNoNewerRow() throws InterruptedException {
        program.application("own", builder -> builder.table("orders", wholeNumbers, Materialized.as("rows")));
        write("a", "1.5");
        write("b", "2.5");
        write("b", "3");
        run();
        isCorrected = true;
        JsonNode done = replay(2);

        assertThat(run("own", "other")).containsExactly("1.5", 1L);
        assertThat(received).hasSize(3);
        assertThat(done.get("refused").toString()).contains("A later record with the same key");
    }

    @Test
    void aSinkThatReplacesItsTargetWritesOnlyTheOriginal() throws Exception {
        String url = "jdbc:sqlite:" + temp.resolve("shop.db");
        try (Connection database = DriverManager.getConnection(url);
                Statement sql = database.createStatement()) {
            // The recalculation empties only one topic of the sink.
            program.application(
                            "none",
                            builder -> builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                                    .filter((_, _) -> false)
                                    .to("refunds"))
                    .sink(
                            "sales",
                            List.of("orders", "refunds"),
                            JdbcSink.into(Database.at(url), "sales").creatingTable(),
                            ConnectSettings.defaults())
                    .set("sink.sales.errors.tolerance", "all")
                    .set("sink.sales.errors.dead.letter.queue.topic.name", LETTERS);
            write("a", "{\"cents\":100}");
            run();
            sql.execute("CREATE TRIGGER closed BEFORE INSERT ON sales BEGIN SELECT RAISE(ABORT, 'closed'); END");
            write("a", "{\"cents\":5}");
            run();
            sql.execute("DROP TRIGGER closed");
            replay(1);
            run();
            recalculate();
            run();

            try (ResultSet sum = sql.executeQuery("SELECT sum(cents) FROM sales")) {
                assertThat(sum.getInt(1)).isEqualTo(105);
            }
        }
    }

    private void write(String key, String value) {
        try (var writer = TopicWriter.of(log, "orders", Serdes.String(), Serdes.String())) {
            writer.write(key, value);
        }
    }

    private JsonNode replay(int open) {
        return api.post("errors/" + LETTERS + "/replay", ErrorsIT.select(api, open))
                .json();
    }

    /** Returns the row that each of these applications then has for the key {@code a}. */
    private List<@Nullable Object> run(String... applications) throws InterruptedException {
        try (Pipeline pipeline = program.build(Embedded.on(log))) {
            pipeline.run();
            return List.of(applications).stream()
                    .<@Nullable Object>map(
                            name -> pipeline.app(name).store("rows").get("a"))
                    .toList();
        }
    }

    private void recalculate() {
        try (Pipeline pipeline = program.build(Embedded.on(log))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
    }
}
