package io.splashdam.connect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpSinkIT {
    private static final TopicPartition ZERO = new TopicPartition("rows", 0);

    /**
     * The status codes of the next responses, in order; 200 after the last one. With status 0 the server never
     * responds.
     */
    private final Deque<Integer> answers = new ArrayDeque<>();

    private final List<String> bodies = new ArrayList<>();
    private final List<String> ids = new ArrayList<>();
    private final List<String> logins = new ArrayList<>();
    private final CountDownLatch end = new CountDownLatch(1);
    private String answer = ""; // empty: that everything was written
    private HttpServer server;

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", this::handle);
        server.start();
    }

    @AfterEach
    void stopServer() {
        end.countDown();
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        int status;
        synchronized (this) {
            status = answers.isEmpty() ? 200 : answers.poll();
            status = status == 200 && body.contains("poison") ? 400 : status;
            logins.add(exchange.getRequestHeaders().getFirst("Authorization"));
            if (status == 200) {
                bodies.add(body);
                ids.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            }
        }
        if (status == 0) {
            try {
                end.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        String taken = answer.isEmpty() ? allWritten(body) : answer;
        byte[] text = (status == 200 ? taken : "server says\nno").getBytes(StandardCharsets.UTF_8);
        if (status == 429) {
            exchange.getResponseHeaders().set("Retry-After", "7");
        }
        exchange.sendResponseHeaders(Math.max(200, status), text.length);
        exchange.getResponseBody().write(text);
        exchange.close();
    }

    private static String allWritten(String body) {
        long documents =
                body.lines().filter(line -> line.startsWith("{\"index\"")).count();
        String items = String.join(",", Collections.nCopies((int) documents, "{\"index\":{\"status\":201}}"));
        return "{\"errors\":false,\"items\":[" + items + "]}";
    }

    private String origin() {
        return "http://" + url().getAuthority();
    }

    private URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/in");
    }

    private static Sink open(HttpSink sink) throws IOException {
        return sink.open(new SinkConnector.Context("app-out", List.of(ZERO), Map.of(ZERO, 7L), Map.of()));
    }

    private static SinkRecord record(long offset, String value) {
        byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        return new SinkRecord(ZERO, offset, 0, null, bytes, List.of());
    }

    /** See https://github.com/logstash-plugins/logstash-output-elasticsearch/pull/475. */
    @Test
    void aLoginInTheUrlIsSentAndNeverPrinted() {
        URI url = URI.create(url().toString().replace("//", "//elastic:secret%40@"));
        answers.addAll(List.of(403, 403));

        for (Map<String, String> headers : List.of(Map.<String, String>of(), Map.of("authorization", "Bearer x"))) {
            var sink = new HttpSink(
                    new HttpTarget(url, headers, false, 30_000), HttpSink.Format.LINES, null, InstantSource.system());
            assertThatThrownBy(() -> open(sink).write(List.of(record(0, "{}")), Map.of()))
                    .hasMessageContaining(origin() + " answered 403")
                    .hasMessageNotContaining("secret");
        }

        assertThat(logins).containsExactly("Basic ZWxhc3RpYzpzZWNyZXRA", "Bearer x");
    }

    /** See https://github.com/apache/hop/issues/4095. */
    @Test
    void aHostThatJavaCannotAddressIsRefusedWithARemedy() {
        assertThatThrownBy(() -> HttpSink.lines(URI.create("http://elastic:secret@search_1:9200/in")))
                .hasMessageContainingAll("http://search_1:9200:", "underscore", "IP address")
                .hasMessageNotContaining("secret");
    }

    @Test
    void eachFormSendsWhatItsServerExpects() throws Exception {
        List<SinkRecord> records = List.of(record(7, "{\"a\": 1}"), record(8, "{\"a\":\n2}"));
        open(HttpSink.single(url())).write(records, Map.of());
        assertThat(bodies).containsExactly("{\"a\": 1}", "{\"a\":\n2}");
        assertThat(ids).containsExactly("rows-0-7-8b3e2282", "rows-0-8-29a31dc7");
        bodies.clear();
        open(HttpSink.lines(url())).write(records.subList(0, 1), Map.of());
        assertThat(bodies).containsExactly("{\"a\": 1}\n");
        bodies.clear();
        open(HttpSink.bulk(url(), "orders")).write(records, Map.of());
        assertThat(bodies.get(0)
                        .replaceAll("\"_index\":\"orders\",\"_id\":\"(.*?)\"", "\"_id\":\"$1\",\"_index\":\"orders\""))
                .isEqualTo("{\"index\":{\"_id\":\"rows-0-7-8b3e2282\",\"_index\":\"orders\"}}\n{\"a\": 1}\n"
                        + "{\"index\":{\"_id\":\"rows-0-8-29a31dc7\",\"_index\":\"orders\"}}\n{\"a\":2}\n");
        assertThat(open(HttpSink.lines(url())).positions()).isEmpty();
    }

    @Test
    void overloadedServerIsRetried() throws Exception {
        Sink sink = open(HttpSink.lines(url()).withTimeoutMs(200));
        for (int status : new int[] {429, 500, 503, 408, 409}) {
            answers.add(status);
            assertThatThrownBy(() -> sink.write(List.of(record(7, "a")), Map.of()))
                    .isInstanceOf(RetriableFailure.class)
                    .hasMessage(origin() + " answered " + status + " server says")
                    .extracting(failure -> ((RetriableFailure) failure).retryAfterMs())
                    .isEqualTo(status == 429 ? 7000L : 0L);
        }
        answers.add(0);
        assertThatThrownBy(() -> sink.write(List.of(record(7, "a")), Map.of()))
                .isInstanceOf(RetriableFailure.class)
                .hasMessage(origin() + ": request timed out");
        answers.add(403);
        assertThatThrownBy(() -> sink.write(List.of(record(7, "a")), Map.of()))
                .isNotInstanceOf(RetriableFailure.class)
                .hasMessage(origin() + " answered 403 server says; check url and the headers");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheBeginningOfAnEndlessResponseIsRead(boolean isCompressed) throws Exception {
        server.createContext("/in", exchange -> {
            exchange.getResponseHeaders().set("Content-Encoding", isCompressed ? "gzip" : "identity");
            exchange.sendResponseHeaders(200, 0);
            OutputStream body = exchange.getResponseBody();
            try (OutputStream out = isCompressed ? new GZIPOutputStream(body) : body) {
                while (end.getCount() > 0) {
                    out.write(new byte[1 << 16]);
                }
            }
        });

        assertThatCode(() -> open(HttpSink.lines(url()).withTimeoutMs(5000)).write(List.of(record(7, "a")), Map.of()))
                .doesNotThrowAnyException();
    }

    @Test
    void aClusterAtItsLimitOfShardsIsRetried() {
        for (String type : List.of("validation_exception", "illegal_argument_exception")) {
            answer = "{\"errors\":true,\"items\":[{\"index\":{\"status\":400,\"error\":{\"type\":\"" + type
                    + "\",\"reason\":\"Validation Failed: 1: this action would add [2] shards, but this cluster"
                    + " currently has [1000]/[1000] maximum normal shards open;\"}}}]}";

            assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "{}")), Map.of()))
                    .isInstanceOf(RetriableFailure.class)
                    .hasMessageContaining("maximum normal shards open");
        }
    }

    @Test
    void rejectedRecordsOfABatchAreFound() throws Exception {
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            records.add(record(i, i == 2 || i == 7 ? "poison" : "good " + i));
        }
        RejectedRecords rejected = catchThrowableOfType(
                RejectedRecords.class, () -> open(HttpSink.lines(url())).write(records, Map.of()));
        assertThat(rejected.reasons().keySet()).containsExactlyInAnyOrder(records.get(2), records.get(7));
        assertThat(rejected.reasons().values()).containsOnly(origin() + " answered 400 server says");
    }

    @Test
    void bulkResponseNamesRejectedDocuments() throws Exception {
        answer = "{\"errors\":true,\"items\":[{\"index\":{\"status\":201}},{\"index\":{\"status\":400,\"error\":"
                + "{\"type\":\"mapper_parsing_exception\",\"reason\":\"failed to parse [a]\"}}}]}";
        List<SinkRecord> records = List.of(record(0, "{\"a\":1}"), record(1, "{\"a\":\"x\"}"));
        RejectedRecords rejected = catchThrowableOfType(
                RejectedRecords.class, () -> open(HttpSink.bulk(url(), "i")).write(records, Map.of()));
        assertThat(Map.copyOf(rejected.reasons()))
                .isEqualTo(Map.of(records.get(1), "400 mapper_parsing_exception: failed to parse [a]"));
        answer = answer.replace("400", "429");
        assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(records, Map.of()))
                .isInstanceOf(RetriableFailure.class)
                .hasMessageContaining(records.get(1).id() + ": 429");
        answer = "";
        RejectedRecords noJson = catchThrowableOfType(
                RejectedRecords.class, () -> open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "no")), Map.of()));
        assertThat(noJson.reasons().values()).containsExactly("the value is not a JSON object");
    }

    /** A response is only valid if it contains a result for each operation. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<html><body>Please log in</body></html>",
                " ",
                "{}",
                "{\"errors\":false}",
                "{\"errors\":false,\"items\":[{\"index\":{\"status\":201}}",
                "{\"errors\":false,\"items\":[{\"index\":{\"status\":201}}]}",
                "{\"errors\":false,\"items\":[{\"index\":{\"status\":201}},{\"index\":{}}]}",
                "{\"errors\":false,\"items\":[{\"index\":{\"status\":201}},{\"delete\":{\"status\":200}}]}"
            })
    void anAnswerThatIsNoResultOfABulkRequestDoesNotCountAsWritten(String other) throws Exception {
        answer = other;
        List<SinkRecord> records = List.of(record(0, "{\"a\":1}"), record(1, "{\"a\":2}"));
        assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(records, Map.of()))
                .isInstanceOfSatisfying(
                        RetriableFailure.class,
                        failure -> assertThat(failure.writtenOffsets()).isEmpty())
                .hasMessageContaining("not the response to a bulk request");
    }

    @Test
    void indexErrorStopsTheConnector() {
        answer = "{\"errors\":true,\"items\":[{\"index\":{\"status\":404,\"error\":"
                + "{\"type\":\"index_not_found_exception\",\"reason\":\"no such index [i]\"}}}]}";
        assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "{}")), Map.of()))
                .isNotInstanceOf(RetriableFailure.class)
                .hasMessageContaining("no such index [i]; check the index");
        answer = answer.replace("404", "400")
                .replace("index_not_found_exception", "illegal_argument_exception")
                .replace("no such index [i]", "only write ops with an op_type of create are allowed in data streams");
        assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "{}")), Map.of()))
                .isNotInstanceOf(RetriableFailure.class)
                .hasMessageContaining("allowed in data streams; check the index");
        answers.add(302);
        assertThatThrownBy(() -> open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "{}")), Map.of()))
                .isNotInstanceOf(RetriableFailure.class)
                .hasMessageContaining("redirects with 302");
        SinkConnector.Context twoTopics = new SinkConnector.Context(
                "app-out", List.of(ZERO, new TopicPartition("others", 0)), Map.of(), Map.of());
        assertThatThrownBy(() -> HttpSink.bulk(url(), "i").open(twoTopics)).hasMessageContaining("key.ignore=true");
    }

    @Test
    void throughServerErrorsEveryLineArrives(@TempDir Path temp) throws Exception {
        answers.addAll(List.of(500, 408, 503, 500));
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            lines.append("line ").append(i).append('\n');
        }
        Path input = Files.writeString(temp.resolve("input"), lines);
        ConnectSettings settings = ConnectSettings.parse(
                Map.of("commit.max.bytes", "3000", "commit.interval.ms", "5", "errors.retry.delay.max.ms", "20"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            runner.source("in", "rows", LogFiles.of(input), settings);
            runner.sink("out", List.of("rows"), HttpSink.lines(url()), settings);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> runner.status("out").records() == 300);
            assertThat(runner.status("out").retries()).isEqualTo(4);
        }
        assertThat(String.join("", bodies)).isEqualTo(lines.toString());
    }

    @Test
    void singleRecordsThatWereTakenDoNotComeAgainAfterAFailure(@TempDir Path temp) throws Exception {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 50; i++) {
            lines.append("line ").append(i).append('\n');
            // One of two requests fails, so that no batch is ever written as a whole.
            answers.addAll(List.of(200, 500));
        }
        Path input = Files.writeString(temp.resolve("input"), lines);
        ConnectSettings settings = ConnectSettings.parse(Map.of("errors.retry.delay.max.ms", "1"));
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                ConnectRunner runner = new ConnectRunner("app", Embedded.on(splashdam))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            runner.source("in", "rows", LogFiles.of(input), settings);
            runner.sink("out", List.of("rows"), HttpSink.single(url()), settings);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> runner.status("out").records() == 50);
        }
        assertThat(String.join("\n", bodies) + "\n").isEqualTo(lines.toString());
    }

    @Test
    void invalidAddressIsReportedInOneLine() {
        assertThatThrownBy(() -> HttpSink.lines(URI.create("search:9200")))
                .hasMessage("url=search:9200: expected http://host/… or https://host/…");
    }

    @Test
    void aValueNeverBecomesTwoLines() throws Exception {
        Sink sink = open(HttpSink.lines(url()));
        sink.write(List.of(record(0, "{\r\n  \"a b\": 1.10\n}\n")), Map.of());
        assertThat(bodies).containsExactly("{\"a b\":1.10}\n");
        RejectedRecords rejected =
                catchThrowableOfType(RejectedRecords.class, () -> sink.write(List.of(record(1, "1\n2")), Map.of()));
        assertThat(rejected.reasons().values()).singleElement().asString().contains("format=single");
    }

    @ParameterizedTest
    @ValueSource(strings = {"100.0", "-0.0", "1e99999999999", "\"\\ud83d\""})
    void aDocumentKeepsItsValues(String value) throws Exception {
        open(HttpSink.bulk(url(), "i")).write(List.of(record(0, "{\"a\":\n" + value + "}")), Map.of());
        assertThat(bodies.get(0)).endsWith("\n{\"a\":" + value + "}\n");
        dataStream().write(List.of(record(0, "{\"a\":" + value + "} ")), Map.of());
        assertThat(bodies.get(1)).endsWith("\n{\"a\":" + value + ",\"@timestamp\":\"1970-01-01T00:00:00Z\"}\n");
    }

    @Test
    void aDataStreamGetsNoInventedTimestamp() throws Exception {
        SinkRecord empty = record(0, "{ }");
        dataStream().write(List.of(empty), Map.of());
        assertThat(bodies.get(0)).endsWith("\n{\"@timestamp\":\"1970-01-01T00:00:00Z\"}\n");
        SinkRecord timeless = new SinkRecord(ZERO, 1, -1, null, empty.value(), List.of());
        assertThatThrownBy(() -> dataStream().write(List.of(timeless), Map.of()))
                .isInstanceOf(RejectedRecords.class);
    }

    private Sink dataStream() throws IOException {
        answer = "{\"items\":[{\"create\":{\"status\":201}}]}";
        return open(HttpSink.bulk(url(), new BulkIndex("i", false, BulkIndex.NullValues.FAIL, true)));
    }
}
