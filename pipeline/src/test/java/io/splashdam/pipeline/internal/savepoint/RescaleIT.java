package io.splashdam.pipeline.internal.savepoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.RescaleOptions;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RescaleIT extends SavedStateFixture {
    record Customer(String name) {}

    private String rescale(PipelineBuilder definition, int tasks) {
        return call(definition, pipeline -> pipeline.rescale(tasks));
    }

    private static void twoStages(KStream<String, String> in) {
        concat(in);
        in.groupBy((key, value) -> "x" + key, Grouped.as("other"))
                .reduce(String::concat, Materialized.as("regrouped"))
                .toStream()
                .to("regrouped");
    }

    private PipelineBuilder withUnnamedStore(int peeks) {
        return pipeline(builder -> {
            KStream<String, String> values = in(builder);
            for (int i = 0; i < peeks; i++) {
                values = values.peek((key, value) -> {});
            }
            values.groupBy((key, value) -> key)
                    .reduce(String::concat)
                    .toStream()
                    .to("out");
        });
    }

    @Test
    void movedStoreIsPlannedSavedRescaledAndReset() throws Exception {
        run(withUnnamedStore(0), "a", 1);
        try (Pipeline pipeline = withUnnamedStore(1).build(Embedded.on(broker))) {
            assertThat(pipeline.plan().refusal()).isNull();
        }
        run(withUnnamedStore(1), "b", 2);
        call(withUnnamedStore(1), pipeline -> pipeline.savepoint(temp.resolve("saved")));
        run(withUnnamedStore(2), "c", 3);
        expect("out", "abc");

        call(withUnnamedStore(1), pipeline -> pipeline.rollback(temp.resolve("saved")));
        run(withUnnamedStore(1), "d", 4);
        expect("out", "abcd");

        assertThat(rescale(withUnnamedStore(3), 4)).contains("from 1 to 4");
        run(withUnnamedStore(3), "e", 5);
        expect("out", "abcde");

        recalculate(withUnnamedStore(3));
        assertThat(Embedded.on(broker).unwrap(LogClient.class).topics())
                .noneMatch(topic -> topic.contains("STATE-STORE"));
        run(withUnnamedStore(3), "f", 6);
        expect("out", "abcdef");
    }

    @Test
    void aRecalculationKeepsTheTasksAndTheExchange() throws Exception {
        PipelineBuilder definition = pipeline(builder -> twoStages(in(builder)));
        run(definition, "a", 1);
        rescale(definition, 4);
        run(definition, "b", 2);
        List<?> rescaled = tasks(definition);

        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.recalculate(new RecalculateOptions().all());
        }
        run(definition, "c", 3);

        assertThat(tasks(definition)).isEqualTo(rescaled);
        assertThat(rescale(definition, 4)).contains("4 tasks already").doesNotContain("move");
        expect("out", "abc");
        expect("regrouped", "abc");
    }

    private List<?> tasks(PipelineBuilder definition) {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            return pipeline.plan().applications();
        }
    }

    @Test
    void anEmbeddedPipelineSpreadsOverInstancesAndCanStillChange() throws Exception {
        PipelineBuilder definition =
                pipeline(builder -> twoStages(in(builder))).set("consumer.heartbeat.interval.ms", 100);
        run(definition, "a", 1);
        assertThat(rescale(definition, 6)).contains("move store p-a all: from 1 to 6");
        assertThatThrownBy(() -> rescale(definition, 8)).hasMessageContaining("such as 12");
        String bootstrap = broker.listen(0);
        try (Pipeline one = definition.build(LogConnection.to(bootstrap, Map.of()));
                Pipeline two =
                        definition.set("state.dir", temp.resolve("2")).build(LogConnection.to(bootstrap, Map.of()))) {
            one.serve();
            two.serve();
            await().atMost(TIMEOUT)
                    .until(() -> Stream.of(one, two)
                            .allMatch(each -> each.app().metadataForLocalThreads().stream()
                                            .mapToInt(thread ->
                                                    thread.activeTasks().size())
                                            .sum()
                                    >= 6));
            write("b", 2);
        }
        try (Pipeline pipeline = definition.build(LogConnection.to(bootstrap, Map.of()))) {
            pipeline.rescale(12);
        }
        run(definition, "c", 3);
        expect("out", "abc");
        expect("regrouped", "abc");
        assertThat(rescale(definition, 12)).contains("12 tasks already").doesNotContain("move");

        PipelineBuilder changed = pipeline(builder -> {
                    KStream<String, String> in = in(builder);
                    in.groupByKey()
                            .reduce(String::concat, Materialized.as("all"))
                            .groupBy((key, all) -> KeyValue.pair(all, key), Grouped.as("by-text"))
                            .count(Materialized.as("filled"))
                            .toStream()
                            .mapValues(count -> "" + count)
                            .to("counts");
                    in.groupBy((key, value) -> "x" + key, Grouped.as("other")).count(Materialized.as("replaced"));
                })
                .set("state.changes.allow", "replaced");
        run(changed, "d", 4);
        assertThat(TopicReader.latest(broker, "counts", TEXT, TEXT))
                .containsEntry("abcd", "" + KEYS)
                .containsEntry("abc", "0");
        recalculate(definition);
        run(definition, "e", 5);
        expect("out", "abcde");
    }

    @Test
    @Tag("scaled")
    void afterAKillAtAnyStepTheOldOrTheNewStateIsUsed() throws Exception {
        PipelineBuilder definition = pipeline(builder -> concat(in(builder)));
        boolean isKilled = true;
        for (int steps = 0; isKilled; steps += 40 / Soak.size(40, 5)) {
            close();
            open();
            run(definition, "a", 1);
            isKilled = Kill.after(steps, definition, Embedded.on(broker), pipeline -> pipeline.rescale(4));
            try {
                run(definition, "b", 2);
            } catch (PipelineException e) {
                assertThat(e).hasMessageContaining("repeat `pipeline.rescale(4)`");
            }
            rescale(definition, 4);
            run(definition, "c", 3);
            expect("out", "abc");
            assertThat(broker.client().partitionCount("p-a-all-changelog")).isEqualTo(4);
            assertThat(broker.client().listTopics()).doesNotContain("p-a-splashdam-rescale");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, packed", "true, packed", "true, local", "false, local", "true,"})
    void closedWindowsStayClosedAndOpenOnesContinue(boolean isRegrouped, String exchange) throws Exception {
        PipelineBuilder definition =
                pipeline(builder -> (isRegrouped ? in(builder).repartition() : in(builder))
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)
                        .toStream((key, all) -> key.key())
                        .to("out"));
        Optional.ofNullable(exchange).ifPresent(value -> definition.set("exchange", value));
        write("a", 1);
        run(definition, "b", 15);
        rescale(definition, 2);
        rescale(definition, 4);
        write("late", 2);
        write("c", 16);
        run(definition, "d", 25);
        assertThat(values("out")).hasSize(2 * KEYS).containsOnly("a", "bc");
    }

    /** A loss is noticed if a restore has preceded the copy. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void windowsThatRetentionHasDeletedStayLostInACopy(boolean isRollback, boolean isNoticed) throws Exception {
        String changelog = "p-a-days-changelog";
        broker.client().createTopic(changelog, 1, Map.of("retention.ms", "8000000000000"));
        PipelineBuilder definition = pipeline(builder -> in(builder)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofDays(1), Duration.ofDays(1)))
                .reduce(String::concat, Materialized.as("days"))
                .toStream((key, all) -> key.key())
                .to("out"));
        run(definition, "a", 1);
        LocalClient client = Broker.of(broker).client();
        client.deleteRecordsBefore(changelog, 0, client.endOffset(changelog, 0)).join();
        if (isNoticed) {
            run(definition, "b", Duration.ofDays(1).toMillis() + 10);
        }
        if (isRollback) {
            call(definition, pipeline -> pipeline.savepoint(temp.resolve("saved")));
            call(definition, pipeline -> pipeline.rollback(temp.resolve("saved")));
        } else {
            rescale(definition, 2);
        }
        if (isNoticed) {
            run(definition, "c", Duration.ofDays(1).toMillis() + 10);
            expect("out", "bc");
        }
        write("late", 2);

        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            assertThatThrownBy(pipeline::run).hasMessageContainingAll(changelog, "store days", "state.changes=warn");
        }
        run(definition.set("state.changes", "warn"), "d", 3);
        expect("out", "lated");
    }

    @Test
    void taggedKeysOtherSerdesAndExpiryIndexesFollowTheirRecords() throws Exception {
        PipelineBuilder definition = Pipeline.builder("p")
                .set("default.dsl.store", "in_memory")
                .application("a", builder -> {
                    KStream<String, String> in =
                            builder.withTypes(Customer.class).stream("in", Consumed.with(TEXT, TEXT));
                    in.groupBy((key, value) -> new Customer(key))
                            .reduce(String::concat)
                            .toStream((key, all) -> key.name())
                            .to("tagged");
                    in.groupBy((key, value) -> (long) key.hashCode(), Grouped.with(Serdes.Long(), TEXT))
                            .reduce(String::concat, Materialized.with(JsonSerde.of(Long.class), TEXT))
                            .toStream((key, all) -> "" + key)
                            .to("converted");
                    in.groupBy((key, value) -> key + value)
                            .reduce(
                                    String::concat,
                                    Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("recent")
                                            .withTtl(Duration.ofMillis(10)))
                            .toStream()
                            .to("recent");
                });
        run(definition, "a", 1);
        rescale(definition, 3);
        run(definition, "b", 100);
        expect("tagged", "ab");
        expect("converted", "ab");
        expect("recent", "b");
    }

    @Test
    void recordsOfAJoinWithEqualKeysAndTimesDoNotReplaceEachOther() throws Exception {
        PipelineBuilder definition = pipeline(builder -> {
            KStream<String, String> in = in(builder);
            in.filter((key, value) -> value.equals("l"))
                    .join(
                            in.filter((key, value) -> value.equals("r")),
                            String::concat,
                            JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)))
                    .to("out");
        });
        IntStream.range(0, 9).forEach(any -> write("l", 1));
        run(definition, "l", 1);
        rescale(definition, 4);
        IntStream.range(0, 10).forEach(any -> write("l", 1));
        run(definition, "r", 2);
        assertThat(values("out")).hasSize(20 * KEYS);
    }

    private PipelineBuilder processor(UnaryOperator<String> storedKey) {
        return pipeline(builder -> in(builder.addStateStore(
                        Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("own"), TEXT, TEXT)))
                .process(
                        () -> new ContextualProcessor<String, String, String, String>() {
                            @Override
                            public void process(Record<String, String> record) {
                                KeyValueStore<String, String> store = context().getStateStore("own");
                                String key = storedKey.apply(record.key());
                                store.put(key, Objects.toString(store.get(key), "") + record.value());
                                context().forward(record.withValue(store.get(key)));
                            }
                        },
                        "own")
                .to("out"));
    }

    @Test
    void theStoreOfAProcessorMovesIfItHasTheKeysOfItsRecords() throws Exception {
        PipelineBuilder definition = processor(key -> key);
        run(definition, "a", 1);
        assertThat(rescale(definition, 2))
                .contains("add RescaleOptions.keyedStore(\"own\")")
                .doesNotContain("move");
        assertThat(call(definition, pipeline -> pipeline.rescale(2, new RescaleOptions().keyedStore("own"))))
                .contains("move store");
        run(definition, "b", 2);
        expect("out", "ab");
        run(processor(key -> "total"), "c", 3);
        assertThatThrownBy(() -> rescale(definition, 4)).hasMessageContaining("is not partitioned by its keys");
        run(definition, "d", 4);
        expect("out", "abd");
    }

    @Test
    void theRemediesForAFixedNumberAndAWaitingDelayWork() throws Exception {
        IntFunction<PipelineBuilder> version =
                count -> pipeline(builder -> concat(in(builder).repartition(Repartitioned.numberOfPartitions(count))));
        run(version.apply(2), "a", 1);
        assertThat(rescale(version.apply(2), 4)).contains("change that to 4");
        assertThatThrownBy(() -> run(version.apply(4), "b", 2)).hasMessageContaining("pipeline.rescale(4)");
        rescale(version.apply(4), 4);
        run(version.apply(4), "c", 3);
        expect("out", "abc");

        recalculate(version.apply(4));
        Function<Duration, PipelineBuilder> delayed =
                time -> pipeline(builder -> concat(in(builder).delay(time)));
        try (Pipeline pipeline = delayed.apply(Duration.ofMillis(1)).build(Embedded.on(broker))) {
            pipeline.serve();
            await().atMost(TIMEOUT).untilAsserted(() -> expect("out", "abc"));
        }
        PipelineBuilder slow = delayed.apply(Duration.ofHours(1));
        assertThat(rescale(slow, 2)).contains("move store");
        run(slow, "d", System.currentTimeMillis());
        assertThatThrownBy(() -> rescale(slow, 4)).hasMessageContaining("records that wait in store");
    }

    @Test
    void aTableStaysWithAProcessorThatMayLookUpOtherKeys() throws Exception {
        PipelineBuilder definition = pipeline(builder -> builder.<String, String>table("in", Materialized.as("rows"))
                .toStream()
                .process(
                        () -> new ContextualProcessor<String, String, String, String>() {
                            @Override
                            public void process(Record<String, String> record) {
                                KeyValueStore<String, ?> rows = context().getStateStore("rows");
                                context().forward(record.withValue(rows.get("k0") == null ? "missing" : "found"));
                            }
                        },
                        "rows")
                .to("out"));
        run(definition, "a", 1);
        String steps = rescale(definition, 4);
        run(definition, "b", 2);
        expect("out", "found");
        assertThat(steps).contains("add RescaleOptions.keyedStore(\"rows\")");
        assertThat(call(definition, pipeline -> pipeline.rescale(4, new RescaleOptions().keyedStore("rows"))))
                .contains("move store");
    }

    @Test
    void theStepsSayThatAStoreWithoutAChangelogIsEmptied() throws Exception {
        PipelineBuilder definition = pipeline(builder -> {
            KStream<String, String> in = in(builder);
            in.toTable(Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("local")
                    .withLoggingDisabled());
            concat(in.repartition());
        });
        run(definition, "a", 1);
        assertThat(rescale(definition, 2)).containsPattern("store local .* is empty");
    }
}
