package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps a service with an embedded broker under load from a Kafka producer and curl. It meets a bad record, a function that throws,
 * ten minutes without its database, and kills. Prometheus watches it with the alert rules of the distribution.
 */
@Tag("soak")
class ServiceWalkIT {
    private static final Duration OUTAGE = Duration.ofSeconds(Soak.size(600, 30));
    private static final int SHOPS = 20;

    private final String kafka = FreePorts.nextAddress();
    private final String console = FreePorts.nextAddress();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final ExecutorService writers = Executors.newFixedThreadPool(2);

    /** Is odd while the service runs, and changes with each start and kill. */
    private final AtomicInteger phase = new AtomicInteger();

    private volatile boolean isWriting = true;
    private Process service;

    @TempDir
    Path directory;

    /** Sums the orders of each shop. An order that is sent again counts once. */
    static final class Shop {
        record Order(String shop, long cents, long units) {}

        record Total(String shop, long cents) {}

        static void totals(StreamsBuilder builder) {
            builder.withTypes(Shop.class).stream("orders", Consumed.of(Order.class))
                    .deduplicate(Duration.ofHours(1))
                    .mapValues(order -> new Total(order.shop(), order.cents() / order.units()))
                    .groupBy((id, total) -> total.shop())
                    .reduce((sum, next) -> new Total(sum.shop(), sum.cents() + next.cents()), Materialized.as("sums"))
                    .toStream()
                    .to("totals");
        }

        public static void main(String[] args) {
            Database database = Database.at(System.getProperty("url"), "splashdam", "");
            Pipeline.builder("shop")
                    .topic("orders", 4)
                    .source("hook", "orders", HttpSource.of("id"))
                    .application("sums", Shop::totals)
                    .sink(
                            "totals",
                            JdbcSink.into(database, "totals").upserting("shop").creatingTable(),
                            Total.class)
                    .main(args);
        }
    }

    @AfterEach
    void stop() {
        writers.shutdownNow();
        if (service != null) {
            kill();
        }
    }

    @Test
    void noWriteIsRefusedOrLostAndTheTableEndsExact() throws Exception {
        boolean hasDelays = OUTAGE.toMinutes() >= 10;
        try (Postgres postgres = Postgres.start();
                Prometheus prometheus = new Prometheus(directory, Map.of("splashdam", List.of(console)), hasDelays);
                var producer = new KafkaProducer<>(
                        Map.<String, Object>of("bootstrap.servers", kafka),
                        new StringSerializer(),
                        new StringSerializer())) {
            start(postgres);
            List<Future<?>> load = List.of(writers.submit(() -> produce(producer)), writers.submit(this::post));
            await().atMost(Eventually.LIMIT)
                    .ignoreExceptions()
                    .until(() -> table(postgres).size() == SHOPS);
            restart(postgres);

            postgres.stop("immediate");
            producer.send(new ProducerRecord<>("orders", "hello")).get();
            awaitHealth("PAUSED", "hello");
            restart(postgres);
            awaitHealth("PAUSED", "hello", "RETRYING");
            await().during(OUTAGE)
                    .atMost(OUTAGE.plusMinutes(1))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> curl("/health").isOk() && curl("/ready").isOk());
            prometheus.awaitAlerts("SplashdamApplicationNotRunning", "SplashdamConnectorFailing");

            skip(postgres);
            producer.send(new ProducerRecord<>("orders", "free", json("free", "s0", 5, 0)))
                    .get();
            awaitHealth("PAUSED", "ArithmeticException");
            skip(postgres);
            restart(postgres);
            postgres.begin();
            await().atMost(Eventually.LIMIT).until(() -> !curl("/health").body().contains("RETRYING"));
            restart(postgres);

            isWriting = false;
            for (Future<?> writer : load) {
                writer.get();
            }
            Eventually.holds(
                    "the table is exact", () -> assertThat(table(postgres)).isEqualTo(acknowledged));
            assertThat(refusals).isEmpty();
            assertThat(curl("/api/errors").body())
                    .contains("\"count\":2", "ArithmeticException", "SerializationException");
            prometheus.awaitResult(
                    "absent(ALERTS{alertname=~\"SplashdamApplicationNotRunning|SplashdamConnectorFailing\"})");
        } catch (Throwable e) {
            System.out.println(Files.readString(directory.resolve("service.log")));
            throw e;
        }
    }

    private Void produce(KafkaProducer<String, String> producer) throws InterruptedException {
        for (int number = 0; isWriting; number++) {
            String id = "k" + number;
            String shop = "s" + number % SHOPS;
            long cents = number % 997;
            producer.send(new ProducerRecord<>("orders", id, json(id, shop, cents, 1)), (position, failure) -> {
                if (failure == null) {
                    acknowledged.merge(shop, cents, Long::sum);
                } else {
                    refusals.add(id + ": " + failure);
                }
            });
            // Sets the rate.
            Thread.sleep(10);
        }
        producer.flush();
        return null;
    }

    private Void post() throws IOException, InterruptedException {
        for (int number = 0; isWriting; number++) {
            String shop = "s" + number % SHOPS;
            while (!tryToPost(json("h" + number, shop, 1_000, 1))) {
                Thread.sleep(200);
            }
            acknowledged.merge(shop, 1_000L, Long::sum);
            // Sets the rate.
            Thread.sleep(200);
        }
        return null;
    }

    private boolean tryToPost(String order) throws IOException, InterruptedException {
        int before = phase.get();
        Response response = curl("/sources/hook", "--data", order);
        if (!response.isOk() && before % 2 == 1 && phase.get() == before) {
            refusals.add(order + ": " + response.body());
        }
        return response.isOk();
    }

    private static String json(String id, String shop, long cents, long units) {
        return "{\"id\":\"%s\",\"shop\":\"%s\",\"cents\":%d,\"units\":%d}".formatted(id, shop, cents, units);
    }

    private record Response(boolean isOk, String body) {}

    private Response curl(String path, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("curl", "--silent", "--show-error", "--fail-with-body", "http://" + console + path));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String body = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Response(process.waitFor() == 0, body);
    }

    private void awaitHealth(String... texts) {
        Eventually.holds(
                "the health shows the cause",
                () -> assertThat(curl("/health").body()).contains(texts));
    }

    private void start(Postgres postgres) throws IOException {
        Path out = directory.resolve("service.out");
        String port = kafka.substring(kafka.indexOf(':') + 1);
        service = program(postgres, "serve", "--listen", port, "--console", console)
                .redirectOutput(out.toFile())
                .start();
        await().atMost(Eventually.LIMIT).until(() -> Files.readString(out).contains(" ms="));
        phase.incrementAndGet();
    }

    private void kill() {
        phase.incrementAndGet();
        service.destroyForcibly().onExit().join();
    }

    private void restart(Postgres postgres) throws IOException {
        assertThat(service.isAlive()).isTrue();
        kill();
        start(postgres);
    }

    private void skip(Postgres postgres) throws IOException, InterruptedException {
        assertThat(program(postgres, "resume", "--skip", "--console", console)
                        .start()
                        .waitFor())
                .isZero();
    }

    private ProcessBuilder program(Postgres postgres, String... arguments) {
        List<String> command = JavaCommand.of("-Durl=" + postgres.url(), Shop.class.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("service.log").toFile()));
    }

    private static Map<String, Long> table(Postgres postgres) throws SQLException {
        Map<String, Long> rows = new HashMap<>();
        try (Connection connection = postgres.connect();
                ResultSet found = connection.createStatement().executeQuery("SELECT shop, cents FROM totals")) {
            while (found.next()) {
                rows.put(found.getString(1), found.getLong(2));
            }
        }
        return rows;
    }
}
