package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.http.HttpSink;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Timed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * A program with files, a producer, a join, windows, timers and four targets, and the input of its nights. Two shops with the same
 * seed get the same input, so one that has moved can be compared with one that has stayed.
 */
public final class MovingShop implements AutoCloseable {
    private static final Instant FIRST_NIGHT = Instant.parse("2026-03-01T00:00:00Z");
    private static final int ORDERS = 30;

    private final Path directory;
    private final Random random;
    private final HttpServer receiver;

    /** The bodies that the receiver has accepted, by their {@code Idempotency-Key}. */
    private final Map<String, String> alerts = new ConcurrentHashMap<>();

    private final AtomicInteger repeatedRequests = new AtomicInteger();
    private volatile boolean losesResponses;
    private @Nullable String bootstrap;
    private int nights;

    record Price(long cents) {}

    record Order(String id, String item, Instant at) {}

    record Payment(Instant at) {}

    record Sale(String id, String item, long cents) {}

    record Hour(String item, Instant start, long orders) {}

    /** What all targets contain. Each list is sorted. */
    public record Results(List<String> files, List<String> sales, List<String> hours, List<String> alerts) {}

    public MovingShop(Path directory, long seed) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.random = new Random(seed);
        this.receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", this::receive);
        receiver.start();
    }

    /** Takes the {@link #arguments}. */
    public static void main(String[] args) {
        definition(Path.of(args[0]), URI.create(args[1])).main(Arrays.copyOfRange(args, 2, args.length));
    }

    private static PipelineBuilder definition(Path directory, URI receiver) {
        var database = Database.at("jdbc:sqlite:" + directory.resolve("shop.db"));
        return Pipeline.builder("shop")
                .source("prices", DataFiles.feed(directory + "/prices-*.csv").as(CsvLines.of("item")))
                .source("orders", DataFiles.feed(directory + "/orders-*.csv").as(CsvLines.of("item")))
                .topic("orders", 2)
                .topic("payments", 2)
                .application("sell", MovingShop::sell)
                .application("watch", MovingShop::watch)
                .sink("files", "sales", FileSink.into(directory.resolve("sales")))
                .sink("table", "sales", JdbcSink.into(database, "sales").creatingTable())
                .sink(
                        "hours",
                        JdbcSink.into(database, "hours")
                                .upserting("item", "start")
                                .creatingTable())
                .sink("unpaid", HttpSink.single(receiver))
                .set("console", "off");
    }

    private static void sell(StreamsBuilder builder) {
        builder.withTypes(MovingShop.class);
        var orders = builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::at));
        orders.join(
                        builder.table("prices", Consumed.of(Price.class)),
                        (order, price) -> new Sale(order.id(), order.item(), price.cents()))
                .to("sales");
        orders.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(10), Duration.ofDays(1)))
                .count(Materialized.as("hours"))
                .toStream(
                        (window, count) -> window.key() + "@" + window.window().startTime())
                .mapValues((key, count) -> new Hour(key.split("@", -1)[0], Instant.parse(key.split("@", -1)[1]), count))
                .to("hours");
    }

    private static void watch(StreamsBuilder builder) {
        builder.withTypes(MovingShop.class);
        var orders = builder.stream("orders", Consumed.of(Order.class).withEventTime(Order::at));
        var payments = builder.stream("payments", Consumed.of(Payment.class).withEventTime(Payment::at));
        orders.groupBy((item, order) -> order.id())
                .notFollowedBy(payments.groupByKey(), Duration.ofHours(8), Timed.as("unpaid"))
                .to("unpaid");
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (alerts.put(exchange.getRequestHeaders().getFirst("Idempotency-Key"), body) != null) {
                repeatedRequests.incrementAndGet();
            }
            exchange.sendResponseHeaders(losesResponses ? 503 : 204, -1);
        }
    }

    /** Returns the number of requests that the receiver has recognized as repetitions. */
    public int repeatedRequests() {
        return repeatedRequests.get();
    }

    public Path data() {
        return directory.resolve("data");
    }

    /** Lets all later commands and producers use a cluster. */
    public void use(String cluster) {
        bootstrap = cluster;
    }

    /** Returns the arguments of {@link #main} for a command on the present log. */
    public List<String> arguments(String command) {
        return Stream.concat(Stream.of(directory.toString(), url().toString()), withLog(command))
                .toList();
    }

    private Stream<String> withLog(String command) {
        String log = bootstrap == null
                ? " --embedded " + data()
                : " --bootstrap " + bootstrap + " --set state.dir=" + directory.resolve("state");
        return Stream.of((command + log).split(" "));
    }

    private URI url() {
        return URI.create("http://localhost:" + receiver.getAddress().getPort() + "/");
    }

    /** Runs a command in this process, and returns its output. */
    public String execute(String command, int expectedExitCode) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        int exitCode = definition(directory, url())
                .execute(stream, stream, withLog(command).toArray(String[]::new));
        assertThat(exitCode).as("%s: %s", command, output).isEqualTo(expectedExitCode);
        return output.toString(UTF_8);
    }

    /** Writes the input of the next night, and processes it. */
    public void runNight() throws IOException {
        writeNight();
        execute("run", 0);
    }

    /**
     * Does the same, but the receiver fails after it has accepted an alert. The pipeline is stopped while it repeats that request, and
     * the other alerts are unread.
     */
    public void runNightWithLostResponse() throws IOException, InterruptedException {
        writeNight();
        int before = alerts.size();
        losesResponses = true;
        try (Splashdam splashdam = Splashdam.open(data());
                Pipeline pipeline = definition(directory, url())
                        .set("state.dir", data().resolve("streams"))
                        .build(Embedded.on(splashdam))) {
            Thread run = new Thread(() -> assertThatThrownBy(pipeline::run).isInstanceOf(PipelineException.class));
            run.start();
            await().atMost(Duration.ofMinutes(1)).until(() -> alerts.size() > before);
            pipeline.close();
            run.join();
        }
        losesResponses = false;
    }

    private void writeNight() throws IOException {
        Instant start = FIRST_NIGHT.plus(Duration.ofDays(nights++));
        Files.writeString(
                directory.resolve("prices-" + nights + ".csv"),
                "item,cents\ntea,%d\njam,7\nrum,%d\n".formatted(nights, 2 * nights));
        StringBuilder orders = new StringBuilder("id,item,at\n");
        List<ProducerRecord<String, String>> payments = new ArrayList<>();
        for (int number = 0; number < ORDERS; number++) {
            String id = "o" + nights + "x" + number;
            Instant at = start.plus(Duration.ofMinutes(45L * number));
            orders.append(
                    "%s,%s,%s\n".formatted(id, List.of("tea", "jam", "rum").get(random.nextInt(3)), at));
            if (random.nextInt(3) > 0) {
                payments.add(new ProducerRecord<>("payments", id, "{\"at\":\"" + at.plusSeconds(60) + "\"}"));
            }
        }
        Files.writeString(directory.resolve("orders-" + nights + ".csv"), orders);
        if (bootstrap != null) {
            produce(bootstrap, payments);
            return;
        }
        try (Splashdam splashdam = Splashdam.open(data())) {
            splashdam.client().createTopicIfAbsent("payments", 2, Map.of());
            produce(splashdam.listen(0), payments);
        }
    }

    /** Writes in two transactions, with an aborted one between them. */
    private static void produce(String address, List<ProducerRecord<String, String>> payments) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address, "transactional.id", "till");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            int half = payments.size() / 2;
            for (int round = 0; round < 3; round++) {
                producer.beginTransaction();
                (round == 0 ? payments.subList(0, half) : payments.subList(half, payments.size()))
                        .forEach(producer::send);
                producer.flush();
                if (round == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
    }

    public Results results() throws IOException, SQLException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("sales"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("sales-"))
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return new Results(
                lines.stream().sorted().toList(),
                rows("SELECT id || ' ' || cents FROM sales ORDER BY 1"),
                rows("SELECT item || ' ' || start || ' ' || orders FROM hours ORDER BY 1"),
                alerts.values().stream().sorted().toList());
    }

    private List<String> rows(String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("shop.db"));
                var statement = connection.createStatement();
                var found = statement.executeQuery(query)) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        }
        return rows;
    }

    @Override
    public void close() {
        receiver.stop(0);
    }
}
