package io.splashdam.connect.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the states of a pipeline, and the code that a service runs beside it. */
@Timeout(120)
class LifeCycleIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    record Order(long cents) {}

    @TempDir
    Path temp;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void writeOrders() throws IOException {
        Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\no1,a,1\no2,a,2\no3,b,5\n");
    }

    @Test
    void serveHandsTheRunningPipelineToTheServiceAndClosesTheServiceFirst() {
        int exitCode = execute(
                shop().whileServing(pipeline -> {
                    assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
                    events.add("started with " + sum(pipeline));
                    new Thread(pipeline::close).start();
                    return () -> events.add("closed");
                }),
                "serve",
                "--console",
                "off");

        assertThat(exitCode).as(output.toString(UTF_8)).isZero();
        assertThat(events).containsExactly("started with 3", "closed");
    }

    @Test
    void theStoresCanBeQueriedUntilTheServiceHasBeenClosed() throws InterruptedException {
        PipelineBuilder definition = shop().whileServing(pipeline -> () -> events.add("closed with " + sum(pipeline)));

        try (Splashdam log = Splashdam.inMemory();
                Pipeline pipeline = definition.build(Embedded.on(log))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();
        }

        assertThat(events).containsExactly("closed with 3");
    }

    @Test
    void theOtherCommandsDoNotStartTheService() {
        PipelineBuilder definition = shop().whileServing(pipeline -> {
            events.add("started");
            return null;
        });

        for (String command : List.of("run", "plan", "recalculate", "accept")) {
            assertThat(execute(definition, command)).as(output.toString(UTF_8)).isZero();
        }

        assertThat(events).isEmpty();
    }

    @Test
    void aPortInUseIsAConflict() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();

            assertThat(execute(shop(), "serve", "--console", "off", "--http", address))
                    .as(output.toString(UTF_8))
                    .isEqualTo(5);
        }
    }

    @Test
    void aServiceThatCannotStartEndsTheProgramWithItsCause() {
        PipelineBuilder definition = shop().whileServing(pipeline -> {
            throw new BindException("port 8080 is in use");
        });

        assertThat(execute(definition, "serve", "--console", "off")).isEqualTo(1);

        assertThat(output.toString(UTF_8)).contains("whileServing", "port 8080 is in use");
        assertThat(execute(shop(), "run")).as(output.toString(UTF_8)).isZero();
    }

    @Test
    void anIdleServiceWaitsForASignalThatAClosedApplicationSends() throws Exception {
        try (Splashdam log = Splashdam.inMemory();
                Pipeline pipeline = shop().build(Embedded.on(log))) {
            pipeline.serve();
            var termination = new FutureTask<>(() -> {
                pipeline.awaitTermination();
                return pipeline.app().state();
            });
            Thread waiter = new Thread(termination);
            waiter.start();
            await().atMost(TIMEOUT).until(() -> waiter.getState() == Thread.State.TIMED_WAITING);

            pipeline.app().close();

            assertThat(termination.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo(KafkaStreams.State.NOT_RUNNING);
        }
    }

    @Test
    void aPipelineStartsOnlyOnce() throws InterruptedException {
        try (Splashdam log = Splashdam.inMemory()) {
            Pipeline pipeline = shop().build(Embedded.on(log));
            pipeline.run();
            assertThatThrownBy(pipeline::serve).hasMessageContaining("can start only once");
            pipeline.close();
            assertThatThrownBy(pipeline::run).hasMessageContaining("can start only once");
        }
    }

    @Test
    void aClosedPipelineCanReadItsSourceAgain() throws Exception {
        try (Splashdam log = Splashdam.open(temp.resolve("data"))) {
            Files.writeString(temp.resolve("archived.csv"), "id,shop,cents\no0,a,100\n");
            Pipeline first = shop().build(Embedded.on(log));
            try (first) {
                first.run();
            }
            Files.delete(temp.resolve("archived.csv"));
            Files.writeString(temp.resolve("orders.csv"), "id,shop,cents\no1,a,1\no2,a,20\no3,b,5\n");

            first.recalculate(new RecalculateOptions().reread("orders"));

            try (Pipeline second = shop().build(Embedded.on(log))) {
                second.run();
                assertThat(sum(second)).isEqualTo(121L);
            }
        }
    }

    @Test
    void aRecalculatedServiceWaitsForRecordsThatReturnFromAnotherApplication() throws Exception {
        int count = 20_000;
        Files.write(
                temp.resolve("orders.csv"),
                Stream.concat(
                                Stream.of("id,shop,cents"),
                                IntStream.range(0, count).mapToObj(id -> "o" + id + ",a,1"))
                        .toList());
        try (Splashdam log = Splashdam.inMemory()) {
            try (Pipeline first = shopWithApproval().build(Embedded.on(log))) {
                first.run();
                assertThat(first.app("sums").store("sums").get("a")).isEqualTo((long) count);
            }
            try (Pipeline second = shopWithApproval().build(Embedded.on(log))) {
                second.recalculate(
                        new RecalculateOptions().all().allow("topic.requests").allow("topic.approved"));

                second.serve();

                assertThat(second.app("sums").store("sums").get("a")).isEqualTo((long) count);
            }
        }
    }

    @Test
    void aBusyProducerDoesNotPreventTheEndOfApplicationsThatFeedEachOther() throws Exception {
        try (Splashdam log = Splashdam.inMemory();
                Pipeline pipeline = shopWithApproval().build(Embedded.on(log))) {
            pipeline.serve();
            var isStopped = new AtomicBoolean();
            var written = new AtomicLong();
            var producer = CompletableFuture.runAsync(() -> {
                while (!isStopped.get()) {
                    try (var orders = TopicWriter.of(log, "orders", Serdes.String(), JsonSerde.of(Order.class))) {
                        orders.write("c", new Order(1));
                    }
                    written.incrementAndGet();
                }
            });
            try {
                await().atMost(TIMEOUT).until(() -> written.get() > 100);
                long before = written.get();

                assertThat(pipeline.awaitCaughtUp(TIMEOUT)).isTrue();

                assertThat(pipeline.app("sums").<String, Long>store("sums").get("c"))
                        .isGreaterThanOrEqualTo(before);
            } finally {
                isStopped.set(true);
                producer.join();
            }
        }
    }

    /** The two applications feed each other, although no record passes an operator twice. */
    private PipelineBuilder shopWithApproval() {
        return Pipeline.builder("shop")
                .source(
                        "orders",
                        DataFiles.feed(temp.resolve("*.csv").toString()).as(CsvLines.of("shop")))
                .application("sums", builder -> {
                    builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                            .to("requests");
                    builder.stream("approved", Consumed.of(Order.class))
                            .groupByKey()
                            .aggregate(() -> 0L, (shop, order, sum) -> sum + order.cents(), Materialized.as("sums"))
                            .toStream()
                            .mapValues(sum -> String.valueOf(sum))
                            .to("totals", Produced.with(Serdes.String(), Serdes.String()));
                })
                .application(
                        "approval",
                        builder -> builder.withTypes(Order.class).stream("requests", Consumed.of(Order.class))
                                .to("approved"))
                .sink("totals", FileSink.into(temp.resolve("out")))
                .set("state.dir", temp.resolve("state").toString());
    }

    private PipelineBuilder shop() {
        return Pipeline.builder("shop")
                .source(
                        "orders",
                        DataFiles.feed(temp.resolve("*.csv").toString()).as(CsvLines.of("shop")))
                .application(
                        "sums",
                        builder -> builder.withTypes(Order.class).stream("orders", Consumed.of(Order.class))
                                .groupByKey()
                                .aggregate(
                                        () -> 0L, (shop, order, sum) -> sum + order.cents(), Materialized.as("sums")))
                .set("state.dir", temp.resolve("state").toString())
                .set("embedded", temp.resolve("data").toString());
    }

    private static Object sum(Pipeline pipeline) {
        return pipeline.app().store("sums").get("a");
    }

    private int execute(PipelineBuilder definition, String... args) {
        var stream = new PrintStream(output, true, UTF_8);
        return definition.execute(stream, stream, args);
    }
}
