package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.TimeWindows;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Two instances are connected over TCP. The instance with task 0_1 is paused, so the window of the other one waits. */
@Timeout(120)
class WaitingTaskIT {
    private static final String WRITER = "task 0_1 of application shop";

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "1000"));
    private final String bootstrap = splashdam.listen(0);
    private final URI console = splashdam.console(0);
    private final Api api = new Api(console);
    private KafkaStreams running;
    private KafkaStreams paused;
    private StateServer server;

    /** The partition of the repartition topic that the running instance reads. */
    private int partition;

    @BeforeEach
    void pauseOneWriter(@TempDir Path temp) {
        splashdam.client().createTopic("orders", 2, Map.of());
        List<KafkaStreams> both = List.of(start(temp.resolve("one")), start(temp.resolve("two")));
        soon(() -> assertThat(both)
                .allSatisfy(
                        app -> assertThat(tasks(app)).map(id -> id.charAt(0)).containsExactlyInAnyOrder('0', '1')));
        int first = tasks(both.get(0)).contains("0_0") ? 0 : 1;
        running = both.get(first);
        paused = both.get(1 - first);
        partition = tasks(running).contains("1_0") ? 0 : 1;
        server = StateServer.start(running, "0");
        paused.pause();
        order(1, 1_000);
        order(0, 2_000);
    }

    @AfterEach
    void stop() {
        try (splashdam) {
            server.close();
            running.close();
            paused.close();
        }
    }

    @Test
    @Tag("soak")
    void theMetricAndTheConsoleNameTheWriter() {
        String labels = "task=\"1_%d\",topic=\"shop-cities-repartition\",partition=\"%d\",writer=\"%s\"} "
                .formatted(partition, partition, WRITER);
        String input = "shop-cities-repartition-" + partition + " from " + WRITER;

        soon(() -> assertThat(metrics()).contains("splashdam_task_waiting_seconds{application=\"shop\"," + labels));
        soon(() -> assertThat(finding().path("kind").asString()).isEqualTo("task.waiting"));

        soon(() -> assertThat(finding().path("text").asString())
                .contains(" has waited ", "from " + WRITER, "First cause: application shop on ", " is paused."));
        soon(() -> assertThat(api.get("streams/shop/tasks").json().findValuesAsString("waitingFor"))
                .contains(input));
    }

    @Test
    void aBrowserShowsTheWriter() {
        try (Browser browser = Browser.open(console, "streams/shop")) {
            soon(() -> assertThat(finding().path("kind").asString()).isEqualTo("task.waiting"));
            browser.see(WRITER, ".notice");
            browser.click("Tasks").see(WRITER, "td").checkAccessibility();
        }

        paused.resume();
        soon(() -> assertThat(finding().isObject()).isFalse());
    }

    @Test
    void theWaitEndsWhenTheWriterContinuesAndOlderRecordsAreThenStragglers() throws InterruptedException {
        soon(() -> assertThat(metrics()).contains(WRITER));

        paused.resume();

        assertThat(running.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
        soon(() -> assertThat(finding().isObject()).isFalse());
        assertThat(metrics()).doesNotContain(WRITER).contains(stragglers() + "0\n");

        order(1, 1_500);

        soon(() -> assertThat(metrics()).containsPattern("\\Q" + stragglers() + "\\E[1-9]"));
    }

    private KafkaStreams start(Path directory) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, city) -> city, Grouped.with("cities", Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count();
        Properties settings = new Properties();
        settings.putAll(
                Map.of("application.id", "shop", "bootstrap.servers", bootstrap, "state.dir", directory.toString()));
        KafkaStreams app = new KafkaStreams(builder.build(), settings);
        app.start();
        return app;
    }

    private static List<String> tasks(KafkaStreams app) {
        return app.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(task -> task.taskId().toString())
                .toList();
    }

    /** Writes orders from enough cities to reach both partitions of the repartition topic. */
    private void order(int toPartition, long timestampMs) {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            for (int city = 0; city < 10; city++) {
                var _ = producer.send(new ProducerRecord<>("orders", toPartition, timestampMs, "", "city" + city));
            }
        }
    }

    private String metrics() {
        return new Api(URI.create("http://" + server)).send("GET /metrics", "").body();
    }

    private String stragglers() {
        return "splashdam_task_stragglers_total{application=\"shop\",task=\"1_" + partition + "\"} ";
    }

    private JsonNode finding() {
        return api.get("streams/shop").json().at("/application/finding");
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
    }
}
