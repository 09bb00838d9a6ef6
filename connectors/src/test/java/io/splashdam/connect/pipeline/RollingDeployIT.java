package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts another version of a pipeline while the first one runs, as Kubernetes does by default. */
class RollingDeployIT {
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final int PARTITIONS = 4;
    private static final String WAITS = "another version";

    private final Splashdam splashdam = Splashdam.inMemory();
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Pipeline> pipelines = new ArrayList<>();
    private String bootstrap = splashdam.listen(0);
    private final AtomicInteger sent = new AtomicInteger();
    private KafkaProducer<String, String> load;

    @TempDir
    Path temp;

    private record Service(Pipeline pipeline, int port, CompletableFuture<Void> start) {}

    @AfterEach
    void stop() {
        pipelines.forEach(Pipeline::close);
        client.close();
        splashdam.close();
    }

    private static KStream<String, String> input(StreamsBuilder builder) {
        return builder.withTypes().stream("in", Consumed.of(String.class));
    }

    private static void direct(StreamsBuilder builder) {
        input(builder).to("out");
    }

    private static void repartitioned(StreamsBuilder builder) {
        input(builder)
                .selectKey((key, value) -> key + "!")
                .repartition(Repartitioned.as("moved"))
                .to("out");
    }

    private static void counted(StreamsBuilder builder) {
        KStream<String, String> input = input(builder);
        input.to("out");
        input.groupBy((key, value) -> "all").count(Materialized.as("counts"));
    }

    @Test
    void aVersionWithoutARepartitioningLosesNothing() throws Exception {
        removeRepartitioning();
    }

    @Test
    @Tag("soak")
    void aVersionWithoutARepartitioningLosesNothingOnApacheKafka() throws Exception {
        onApacheKafka(this::removeRepartitioning);
    }

    private interface Rollout {
        void run() throws Exception;
    }

    private void onApacheKafka(Rollout rollout) throws Exception {
        try (KafkaProcess kafka = KafkaProcess.start(
                Files.createDirectory(temp.resolve("kafka")),
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1")) {
            bootstrap = kafka.bootstrap();
            try {
                rollout.run();
            } finally {
                pipelines.forEach(Pipeline::close);
            }
        }
    }

    private void removeRepartitioning() throws Exception {
        Service old = serve(version(RollingDeployIT::repartitioned));
        Service next = launch(version(RollingDeployIT::direct));
        awaitReady(next);

        sendAndExpectAll();
        assertThat(get(next, "/health").body()).contains(WAITS);

        old.pipeline.close();
        assertThat(next.start).succeedsWithin(WAIT);
        sendAndExpectAll();
        assertThat(get(next, "/health").body()).doesNotContain(WAITS);
    }

    @Test
    void theLastOldProcessDrainsARemovedRepartitioningUnderLoad() throws Exception {
        removeRepartitioningUnderLoad();
    }

    @Test
    @Tag("soak")
    void theLastOldProcessDrainsARemovedRepartitioningOnApacheKafka() throws Exception {
        onApacheKafka(this::removeRepartitioningUnderLoad);
    }

    /** Each record in the slow stage causes a new input record, so the repartition topic has a backlog until the old version ends. */
    private void removeRepartitioningUnderLoad() throws Exception {
        Consumer<StreamsBuilder> slow = builder -> withWindows(builder)
                .repartition(Repartitioned.as("moved"))
                .peek((key, value) -> {
                    LockSupport.parkNanos(1_000_000);
                    sendOne();
                })
                .to("out");
        Service next;
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap),
                new StringSerializer(),
                new StringSerializer())) {
            load = producer;
            Service first = serve(version(slow));
            Service second = serve(version(slow));
            next = launch(version(builder -> withWindows(builder).to("out")));
            awaitReady(next);
            IntStream.range(0, 500).forEach(any -> sendOne());
            await().atMost(WAIT).until(() -> sent.get() > 1_000);

            first.pipeline.close();
            int before = sent.get();
            await().atMost(WAIT).until(() -> sent.get() > before + 500);
            second.pipeline.close();

            assertThat(next.start).succeedsWithin(WAIT);
        }
        sendAndExpectAll();
        assertThat(next.pipeline.awaitCaughtUp(WAIT)).isTrue();
        try (var counts =
                next.pipeline.app().<String, Long>windowStore("seconds").all()) {
            var total = new AtomicLong();
            counts.forEachRemaining(count -> total.addAndGet(count.value));
            assertThat(total).hasValue(sent.get());
        }
    }

    /** Both versions count the records in windows, behind a repartitioning that stays. */
    private static KStream<String, String> withWindows(StreamsBuilder builder) {
        KStream<String, String> input = input(builder);
        input.groupBy((key, value) -> "all", Grouped.as("all"))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(1), Duration.ofMinutes(5)))
                .count(Materialized.as("seconds"));
        return input;
    }

    private void sendOne() {
        int number = sent.getAndIncrement();
        var _ = load.send(new ProducerRecord<>("in", "key-" + number, "value-" + number));
    }

    @Test
    void theOldProcessesWorkUntilTheLastOneHasGone() throws Exception {
        Service first = serve(version(RollingDeployIT::direct));
        Service second = serve(version(RollingDeployIT::direct));
        Service next = launch(version(RollingDeployIT::counted).set("state.changes.allow", "counts"));
        awaitReady(next);

        first.pipeline.close();
        sendAndExpectAll();
        assertThat(get(next, "/health").body()).contains(WAITS);

        second.pipeline.close();
        assertThat(next.start).succeedsWithin(WAIT);
        sendAndExpectAll();
        assertThat(next.pipeline.awaitCaughtUp(WAIT)).isTrue();
        assertThat(next.pipeline.app("copy").store("counts").get("all")).isEqualTo(60L);
    }

    @Test
    void aVersionThatDoesNotFitTheStateIsRefusedWhileTheOldOneStillRuns() throws Exception {
        serve(version(RollingDeployIT::direct));
        sendAndExpectAll();

        Service next = launch(version(RollingDeployIT::counted));

        assertThat(next.start).failsWithin(WAIT).withThrowableThat().withMessageContaining("would start empty");
        sendAndExpectAll();
    }

    @Test
    void editedFunctionsRunBesideTheOldOnesAndHealthSaysSo() throws Exception {
        Service old = serve(
                version(builder -> input(builder).mapValues(value -> value).to("out")));
        Service next = serve(version(
                builder -> input(builder).mapValues(value -> value.strip()).to("out")));

        for (Service each : List.of(old, next)) {
            await().atMost(WAIT)
                    .untilAsserted(() -> assertThat(get(each, "/health").body()).contains("2 versions of the code"));
        }
        old.pipeline.close();
        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(get(next, "/health").body()).doesNotContain("versions"));
    }

    @Test
    void aProcessCannotJoinAPipelineThatRunsInItsBroker() throws Exception {
        Pipeline embedded = version(RollingDeployIT::direct).build(Embedded.on(splashdam));
        pipelines.add(embedded);
        embedded.serve();

        assertThatThrownBy(() -> serve(version(RollingDeployIT::direct)))
                .hasCauseInstanceOf(PipelineException.class)
                .hasMessageContaining("runs in the process of its broker");
        sendAndExpectAll();
    }

    private PipelineBuilder version(Consumer<StreamsBuilder> topology) {
        return Pipeline.builder("shop")
                .set("topic.in.partitions", PARTITIONS)
                .set("topic.out.partitions", PARTITIONS)
                .application("copy", topology::accept)
                .set("consumer.heartbeat.interval.ms", 100)
                .set("state.dir", temp.resolve("state-" + pipelines.size()));
    }

    private Service launch(PipelineBuilder builder) throws IOException {
        int port = FreePorts.next();
        Pipeline pipeline = builder.set("http", port).build(LogConnection.to(bootstrap, Map.of()));
        pipelines.add(pipeline);
        return new Service(pipeline, port, CompletableFuture.runAsync(pipeline::serve, Thread.ofPlatform()::start));
    }

    private Service serve(PipelineBuilder builder) throws IOException {
        Service service = launch(builder);
        service.start.join();
        return service;
    }

    private void awaitReady(Service service) {
        await().atMost(WAIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(
                        () -> assertThat(get(service, "/ready").statusCode()).isEqualTo(200));
    }

    private HttpResponse<String> get(Service service, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + service.port + path);
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Sends further records, and expects each record so far once in the output. */
    private void sendAndExpectAll() {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            load = producer;
            IntStream.range(0, 60).forEach(any -> sendOne());
        }
        settings = Map.of("bootstrap.servers", bootstrap, "isolation.level", "read_committed", "fetch.max.wait.ms", 20);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(partition -> new TopicPartition("out", partition))
                    .toList());
            consumer.seekToBeginning(consumer.assignment());
            List<String> values = new ArrayList<>();
            await().atMost(WAIT).pollInSameThread().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(50)).forEach(record -> values.add(record.value()));
                assertThat(values).hasSize(sent.get()).doesNotHaveDuplicates();
            });
        }
    }
}
