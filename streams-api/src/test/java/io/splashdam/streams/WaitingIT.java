package io.splashdam.streams;

import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.StateRestoreListener;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records wait before ordered stages, because something delays the task of partition 1 of the input. */
class WaitingIT {
    @TempDir
    Path temp;

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private Rig rig;

    @BeforeEach
    void createTopics() {
        rig = new Rig(temp);
        rig.client.createTopic("orders", 2, Map.of());
    }

    @AfterEach
    void stop() throws Exception {
        released.complete(true);
        for (AutoCloseable each : opened) {
            each.close();
        }
        rig.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    void healthNamesAnOpenTransaction(Mode mode) throws IOException {
        var open = openTransaction("early", 1);
        write(0, "key", "late", 2);

        StateServer server = serve(rig.start(mode, this::twoStages));

        eventually(() -> assertThat(get(server, "health")).contains("transactional.id pay-7 is open in orders-1"));
        open.commitTransaction();
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("early", "late"));
        eventually(() -> assertThat(get(server, "health")).doesNotContain("has waited"));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    @Tag("soak")
    void healthNamesAnOpenTransactionEmbedded(Mode mode) throws IOException {
        healthNamesAnOpenTransaction(mode);
    }

    @Test
    @Tag("soak")
    void theLogNamesTheCause() {
        openTransaction("early", 1);
        write(0, "key", "late", 2);
        try (LogCapture log = new LogCapture()) {
            rig.start(Mode.EMBEDDED, this::twoStages);

            await().atMost(Duration.ofSeconds(55)).until(() -> log.text().contains("transactional.id pay-7"));
        }
    }

    @Test
    void healthNamesAFunctionThatHangsInAnotherInstance() throws Exception {
        StateServer server = serveInstanceOfFirstTask();

        write(1, "key", "hang", 1);
        IntStream.range(0, 10).forEach(i -> write(0, "key", "late" + i, 2));

        eventually(() -> assertThat(get(server, "health"))
                .contains("First cause: operator peek", "task 0_1; at ", "WaitingIT.java:"));
    }

    @Test
    @Tag("soak")
    void healthNamesAHotKeyAlthoughSomeRecordsPass() throws Exception {
        StateServer server = serveInstanceOfFirstTask();

        IntStream.range(0, 2_000).forEach(i -> write(1, i % 8 == 0 ? "other" + i : "acme", "slow" + i, i));
        IntStream.range(0, 2_000).forEach(i -> write(0, "key", "fast" + i, i));

        eventually(() -> assertThat(get(server, "health")).contains("First cause: task 0_1", "hot key 'acme'"));
    }

    @Test
    @Tag("soak")
    void healthNamesARestoreInAnotherApplicationTwoStagesUpstream() throws Exception {
        rig.create("counts");
        StreamsBuilder counting = new StreamsBuilder();
        counting.<String, String>stream("in")
                .groupByKey()
                .reduce(String::concat, Materialized.as("texts"))
                .toStream((key, text) -> text)
                .repartition()
                .to("counts");
        Properties settings =
                rig.settings("application.id", "writer", "ordered.topics", "counts", "exchange", "packed");
        rig.lines.writeByKey("in", "key", "a", 1);
        try (KafkaStreams first = rig.start(Mode.MEMBER, counting.build(), settings)) {
            Rig.catchUp(first);
        }
        rig.lines.writeByKey("in", "key", "b", 2);
        write(0, "key", "late", 3);
        settings.put("bootstrap.servers", rig.bootstrap());
        KafkaStreams writer = new KafkaStreams(counting.build(), settings);
        opened.add(writer);
        writer.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onBatchRestored(
                    org.apache.kafka.common.TopicPartition from, String store, long end, long count) {
                released.join();
            }
        });
        writer.start();

        StateServer server = serve(rig.start(
                Mode.MEMBER,
                builder -> builder.stream(List.of("counts", "orders"))
                        .selectKey((key, value) -> value)
                        .repartition()
                        .to("out"),
                "upstream.applications",
                "writer"));

        eventually(() -> assertThat(get(server, "health"))
                .contains("First cause: task 0_0 of application writer", "restores store texts"));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void theLimitLetsRecordsPassAndCountsThoseThatTheyOvertake(Mode mode) throws IOException {
        var open = openTransaction("same", 1);
        write(0, "key", "same", 5);
        StateServer server = serve(rig.start(mode, this::twoStages, "processing.order.max.wait.ms", 200));
        eventually(() -> assertThat(rig.lines.values("out")).hasSize(1));

        open.commitTransaction();

        eventually(() -> assertThat(rig.lines.values("out")).hasSize(2));
        assertThat(get(server, "metrics")).containsPattern("splashdam_task_overtaken_records_total.* 1\n");
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void aWriterThatHasCaughtUpIsAwaitedAgain(Mode mode) throws IOException {
        var open = openTransaction("same", 1);
        write(0, "key", "same", 5);
        StateServer server = serve(rig.start(mode, this::twoStages, "processing.order.max.wait.ms", 2_500));
        eventually(() -> assertThat(rig.lines.values("out")).hasSize(1));
        open.commitTransaction();
        eventually(() -> assertThat(rig.lines.values("out")).hasSize(2));
        // This record needs the promise of the other writer, and the same round shows that its own writer is done.
        write(1, "key", "same", 6);
        eventually(() -> assertThat(rig.lines.values("out")).hasSize(3));

        openTransaction("same", 7);
        write(0, "key", "same", 8);

        eventually(() -> assertThat(get(server, "metrics")).contains("splashdam_task_waiting_seconds{"));
    }

    private void twoStages(StreamsBuilder builder) {
        builder.<String, String>stream("orders")
                .peek((key, value) -> work(value))
                .selectKey((key, value) -> value)
                .repartition()
                .selectKey((key, value) -> "all")
                .repartition()
                .to("out");
    }

    private void work(String value) {
        if (value.equals("hang")) {
            released.join();
        } else if (value.startsWith("slow")) {
            released.copy().completeOnTimeout(false, 20, TimeUnit.MILLISECONDS).join();
        }
    }

    /** Starts two instances, each with one task of each stage. */
    private StateServer serveInstanceOfFirstTask() throws Exception {
        List<KafkaStreams> both = Stream.of("one", "two")
                .map(name -> rig.start(
                        Mode.MEMBER,
                        this::twoStages,
                        "state.dir",
                        temp.resolve(name).toString(),
                        "heartbeat.interval.ms",
                        100))
                .toList();
        eventually(() -> assertThat(both)
                .allSatisfy(app ->
                        assertThat(tasks(app)).map(id -> id.charAt(0)).containsExactlyInAnyOrder('0', '1', '2')));
        return serve(both.get(tasks(both.get(0)).contains("0_0") ? 0 : 1));
    }

    private static List<String> tasks(KafkaStreams app) {
        return app.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(task -> task.taskId().toString())
                .toList();
    }

    private KafkaProducer<String, String> openTransaction(String value, long timestampMs) {
        var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", rig.bootstrap(), "transactional.id", "pay-7"),
                new StringSerializer(),
                new StringSerializer());
        opened.add(producer);
        producer.initTransactions();
        producer.beginTransaction();
        var _ = producer.send(new ProducerRecord<>("orders", 1, timestampMs, "key", value));
        producer.flush();
        return producer;
    }

    private void write(int partition, String key, String value, long timestampMs) {
        rig.lines.write(new TopicPartition("orders", partition), key, value, timestampMs);
    }

    private StateServer serve(KafkaStreams app) {
        StateServer server = StateServer.start(app, "0");
        opened.add(server);
        return server;
    }

    private static String get(StateServer server, String path) throws IOException {
        try (var body = URI.create("http://" + server + "/" + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
