package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two processes that start one pipeline take the same steps. */
class SnapshotInTwoProcessesIT extends SnapshotFixture {
    /** The second process stands by for the source of the orders, and has tasks with a backlog of refunds. */
    @ParameterizedTest
    @CsvSource({"stream, true"})
    void secondProcessWaitsForTheSourceOfTheFirst(String way, boolean isEnding) throws Exception {
        Path orders = Files.writeString(directory.resolve("orders.csv"), "id,at,note\n");
        append(orders, 0, 1);
        var isOpen = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", gated(LogFiles.of(orders).as(CsvLines.of("id")), isOpen))
                .set("consumer.heartbeat.interval.ms", 100)
                .application("match", builder -> {
                    if (way.equals("stream")) {
                        match(builder);
                        return;
                    }
                    var refunds = builder.withTypes(Event.class).stream("refunds", plain.withEventTime(Event::at));
                    var joined = way.equals("global")
                            ? refunds.join(builder.globalTable("orders", plain), (id, a) -> id, (a, b) -> a)
                            : refunds.join(builder.table("orders", plain), (a, b) -> a);
                    joined.to("matches");
                });
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            Broker.of(log).client().createTopicIfAbsent("refunds", 4, Map.of("retention.ms", "-1"));
            write(log, "refunds", 100);
            String bootstrap = log.listen(0);
            try (var one = inProcess(definition, "1", bootstrap);
                    var two = inProcess(definition, "2", bootstrap)) {
                var first = launch(one, isEnding);
                awaitSource(one, ConnectorState.RUNNING);
                var second = launch(two, isEnding);
                awaitSource(two, ConnectorState.STANDBY);
                awaitTasks(two.app());
                Awaitility.await()
                        .during(Duration.ofSeconds(2))
                        .until(() -> two.app().isPaused());
                isOpen.set(true);
                first.get();
                second.get();

                assertThat(matches(log)).hasSize(ORDERS / 100).doesNotHaveDuplicates();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"table, false"})
    @Tag("soak")
    void secondProcessWaitsForTheSourceOfTheFirstInFurtherCases(String way, boolean isEnding) throws Exception {
        secondProcessWaitsForTheSourceOfTheFirst(way, isEnding);
    }

    @ParameterizedTest
    @CsvSource({"global, false", "stream, false", "table, true"})
    @Tag("soak")
    void secondProcessWaitsInOtherPipelines(String way, boolean isEnding) throws Exception {
        secondProcessWaitsForTheSourceOfTheFirst(way, isEnding);
    }

    /** Only the second process finds an open snapshot. The first one waits until the tasks of both have read the shops. */
    @Test
    void processThatStartsDuringTheSnapshotOfRowsProcessesThemToo() throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        append(file, 0, 100);
        var source = LogFiles.of(file).as(CsvLines.of("id"));
        var mayEnd = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        PipelineBuilder definition = Pipeline.builder("books")
                .source("orders", source)
                .source("refunds", source)
                .source("shops", unfinished(source, mayEnd))
                .set("consumer.heartbeat.interval.ms", 100)
                .topic("orders", 2)
                .topic("refunds", 2)
                .topic("shops", 2)
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", old)
                                .join(builder.table("orders", old), (a, b) -> a)
                                .join(builder.table("shops", plain), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String bootstrap = log.listen(0);
            try (var one = inProcess(definition, "1", bootstrap);
                    var two = inProcess(definition, "2", bootstrap)) {
                var first = launch(one, false);
                awaitSource(one, ConnectorState.RUNNING);
                awaitCopied(one, "shops");
                var second = launch(two, false);
                awaitSource(two, ConnectorState.STANDBY);
                awaitTasks(two.app());
                Awaitility.await()
                        .during(Duration.ofSeconds(1))
                        .until(() -> two.app().isPaused());
                mayEnd.set(true);
                first.get();
                second.get();

                assertThat(matches(log)).hasSize(ORDERS / 100).doesNotHaveDuplicates();
            }
        }
    }

    /** The table is the output of another application. In the second run, one process opens after the other has derived rows. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("soak")
    void twoProcessesAddDerivedRowsBeforeSeveralOldInputs(boolean isEnding) throws Exception {
        Path file = Files.writeString(directory.resolve("all.csv"), "id,at,note\n");
        var source = LogFiles.of(file).as(CsvLines.of("id"));
        var isOpen = new AtomicBoolean();
        var plain = Consumed.of(Event.class);
        var old = plain.withEventTime(Event::at);
        var window = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(5));
        Supplier<PipelineBuilder> definition = () -> Pipeline.builder("books")
                .source("orders", source)
                .source("refunds", source)
                .source("raw", gated(source, isOpen))
                .set("consumer.heartbeat.interval.ms", 100)
                .topic("raw", 4)
                .application(
                        "clean",
                        builder -> builder.withTypes(Event.class).stream("raw", plain)
                                .to("shops"))
                .application(
                        "match",
                        builder -> builder.withTypes(Event.class).stream("refunds", old)
                                .join(builder.stream("orders", old), (a, b) -> a, window)
                                .join(builder.table("shops", plain), (a, b) -> a)
                                .to("matches"));
        try (var log = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String bootstrap = log.listen(0);
            for (int run = 1; run <= 2; run++) {
                append(file, run * ORDERS, 100);
                isOpen.set(false);
                long rows = run == 1 ? -1 : records(log, "shops");
                SinkConnector slow = context -> {
                    Awaitility.await()
                            .atMost(Duration.ofMinutes(1))
                            .until(() -> rows < 0 || records(log, "shops") > rows);
                    return FileSink.into(directory.resolve("out")).open(context);
                };
                var slowly = definition.get().sink("matches", slow).set("state.dir", directory.resolve("2"));
                try (var one = inProcess(definition.get(), "1", bootstrap);
                        var two = slowly.build(UnseenVersion.on(bootstrap))) {
                    var first = launch(one, isEnding);
                    awaitSource(one, ConnectorState.RUNNING);
                    var second = launch(two, isEnding);
                    awaitSource(two, ConnectorState.STANDBY);
                    awaitTasks(two.app("clean"));
                    awaitTasks(two.app("match"));
                    isOpen.set(true);
                    first.get();
                    second.get();
                }
                assertThat(matches(log)).hasSize(run * ORDERS / 100).doesNotHaveDuplicates();
            }
        }
    }

    private static long records(Splashdam log, String topic) {
        var count = new AtomicLong();
        TopicReader.forEach(log, topic, Serdes.String(), Serdes.String(), (id, value) -> count.incrementAndGet());
        return count.get();
    }

    private static List<String> matches(Splashdam log) {
        List<String> ids = new ArrayList<>();
        TopicReader.forEach(log, "matches", Serdes.String(), Serdes.String(), (id, match) -> ids.add(id));
        return ids;
    }

    private Pipeline inProcess(PipelineBuilder definition, String name, String bootstrap) {
        return definition.set("state.dir", directory.resolve(name)).build(LogConnection.to(bootstrap, Map.of()));
    }

    /** Runs a pipeline in another thread until it has caught up. */
    private static Future<Object> launch(Pipeline pipeline, boolean isEnding) {
        var run = new FutureTask<Object>(() -> {
            if (isEnding) {
                return pipeline.run();
            }
            pipeline.serve();
            return assertThat(pipeline.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        });
        new Thread(run).start();
        return run;
    }

    private static void awaitSource(Pipeline pipeline, ConnectorState state) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> pipeline.status().stream().anyMatch(source -> source.state() == state));
    }

    private static void awaitTasks(KafkaStreams app) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> app.metadataForLocalThreads().stream()
                        .anyMatch(thread -> !thread.activeTasks().isEmpty()));
    }

    /** Returns a source that has a backlog, but delivers nothing until it is opened. */
    private static SourceConnector gated(SourceConnector connector, AtomicBoolean isOpen) {
        return context -> {
            Source source = connector.open(context);
            return new Source() {
                @Override
                public boolean poll(SourceOutput output, long maxBytes) throws IOException {
                    return !isOpen.get() || source.poll(output, maxBytes);
                }

                @Override
                public void close() throws IOException {
                    source.close();
                }
            };
        };
    }
}
