package io.splashdam.tests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.connect.jdbc.Postgres;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample of docs/guides/recipes/live-service.md as a program, with a PostgreSQL server, a client of its webhook, and a receiver of its alerts. */
@Timeout(120)
class UnpaidOrdersIT {
    private static final Path SAMPLE = Path.of(
                    "../../samples/src/main/java/io/splashdam/samples/unpaid/UnpaidOrders.java")
            .toAbsolutePath();

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> alerts = new CopyOnWriteArrayList<>();
    private final int port = FreePorts.next();

    @Test
    void theTableTheQueryAndTheAlertFollowTheWebhook(@TempDir Path directory) throws Exception {

        HttpServer receiver = startReceiver();
        try (var postgres = Postgres.start();
                var machine = new Machine(directory)) {
            machine.environment.put("DATABASE_URL", postgres.url() + "?user=splashdam");
            machine.environment.put(
                    "ALERT_URL", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/");
            String java = ProcessHandle.current().info().command().orElseThrow();
            machine.start(List.of(
                            java,
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            Machine.INSTALLATION + "/lib/*",
                            SAMPLE.toString(),
                            "serve",
                            "--http",
                            "" + port,
                            "--console",
                            "off"))
                    .field("http");
            // The deadline of both orders is a second after the newest event, so only the wall clock can pass it.
            Instant now = Instant.now();
            Instant placed = now.minus(Duration.ofMinutes(30)).plusSeconds(1);
            String unpaid = event("e1", "o1", "placed", placed);
            send(unpaid + event("e3", "o2", "paid", now) + event("e2", "o2", "placed", placed) + unpaid);

            await().atMost(Duration.ofMinutes(1)).until(() -> !alerts.isEmpty());
            await().untilAsserted(() -> assertThat(statuses(postgres)).isEqualTo("o1 placed, o2 paid"));

            assertThat(alerts).singleElement().asString().contains("\"order\":\"o1\"");
            assertThat(call(HttpRequest.newBuilder(address("stores/orders/o2"))))
                    .contains("paid");
            send(event("e4", "o3", "placed", Instant.now()));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(call(HttpRequest.newBuilder(address("stores/unpaid-timers/o3"))))
                            .contains("deadline", "EVENT_TIME"));
        } finally {
            receiver.stop(0);
        }
    }

    private HttpServer startReceiver() throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                alerts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        receiver.start();
        return receiver;
    }

    private static String event(String id, String order, String status, Instant at) {
        return "{\"id\":\"%s\",\"order\":\"%s\",\"status\":\"%s\",\"cents\":700,\"at\":\"%s\"}%n"
                .formatted(id, order, status, at);
    }

    private void send(String events) throws Exception {
        call(HttpRequest.newBuilder(address("sources/events")).POST(HttpRequest.BodyPublishers.ofString(events)));
    }

    private URI address(String path) {
        return URI.create("http://127.0.0.1:" + port + "/" + path);
    }

    private String call(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private static String statuses(Postgres postgres) throws SQLException {
        try (var connection = postgres.connect();
                var query = connection.createStatement();
                var rows = query.executeQuery(
                        "SELECT string_agg(\"order\" || ' ' || status, ', ' ORDER BY \"order\") FROM orders")) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }
}
