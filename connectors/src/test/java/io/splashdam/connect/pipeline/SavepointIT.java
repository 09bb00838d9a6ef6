package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSink;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.RollbackOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavepointIT extends SavedStateFixture {
    private PipelineBuilder version(String suffix) {
        return pipeline(builder -> in(builder)
                        .flatMap((key, value) -> Stream.of(key, key + suffix)
                                .distinct()
                                .map(each -> KeyValue.pair(each, value + suffix))
                                .toList())
                        .to("between"))
                .application("b", builder -> concat(builder.stream("between")))
                .topic("out", 2, Map.of("cleanup.policy", "compact"));
    }

    private ResetReport save(Pipeline pipeline) {
        return pipeline.savepoint(temp.resolve("saved"));
    }

    private ResetReport restore(Pipeline pipeline) {
        return pipeline.rollback(temp.resolve("saved"));
    }

    private void saveAndGoWrong() throws InterruptedException {
        run(version(""), "a", 1);
        call(version(""), this::save);
        run(version("!"), "b", 2);
    }

    private void deleteInput(long before) {
        Embedded.on(broker).unwrap(LogClient.class).deleteBefore(Map.of(new TopicPartition("in", 0), before));
    }

    @Test
    void aBadVersionIsUndoneAlthoughOldInputIsGoneAndEachStepIsKilled() throws Exception {
        run(version(""), "a", 1);
        for (int steps = 0; Kill.after(steps, version(""), Embedded.on(broker), this::save); steps++) {
            assertThatThrownBy(() -> call(version(""), this::restore)).hasMessageContaining("incomplete");
        }
        run(version("!"), "b", 2);
        deleteInput(KEYS);
        assertThat(call(
                        version(""),
                        pipeline -> pipeline.rollback(temp.resolve("saved"), new RollbackOptions().dryRun())))
                .contains("correct output out", "skip records between");
        for (int steps = 0; Kill.after(steps, version(""), Embedded.on(broker), this::restore); steps++) {
            if (steps == 10) {
                assertThatThrownBy(() -> run(version(""), "c", 3)).hasMessageContaining("repeat `pipeline.rollback(");
            }
        }
        expect("out", "a");
        run(version(""), "d", 4);
        expect("out", "abcd");
    }

    @Test
    void timesInTheFutureAreRestoredOverTcp() throws Exception {
        long futureMs = System.currentTimeMillis() + 7_200_000;
        // The changelog has the settings that Kafka Streams would give it.
        broker.client().createTopic("p-a-all-changelog", 1, Map.of("cleanup.policy", "compact"));
        PipelineBuilder definition =
                pipeline(builder -> concat(in(builder))).topic("out", 2, Map.of("cleanup.policy", "compact"));
        run(definition, "a", futureMs);
        call(definition, this::save);
        run(definition, "b", futureMs);

        try (Pipeline remote = definition.build(KafkaCluster.at(broker.listen(0), Map.of()))) {
            restore(remote);
            expect("out", "a");
            remote.serve();
            assertThat(remote.awaitCaughtUp(TIMEOUT)).isTrue();
        }

        expect("out", "ab");
    }

    @Test
    void aRecalculationAndARescaleAreUndone() throws Exception {
        saveAndGoWrong();
        recalculate(version(""));
        call(version(""), this::restore);
        expect("out", "a");
        call(version(""), pipeline -> pipeline.rescale(3));
        run(version(""), "c", 3);
        call(version(""), this::restore);
        run(version(""), "d", 4);
        expect("out", "abcd");
    }

    @Test
    void damageAndLostInputAreRefusedBeforeAnythingChanges() throws Exception {
        saveAndGoWrong();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(temp.resolve("saved"))))
                .isEqualTo("rwx------");
        assertThatThrownBy(() -> call(version(""), this::save)).hasMessageContaining("name a new directory");
        for (File each : temp.resolve("saved").toFile().listFiles()) {
            byte[] intact = Files.readAllBytes(each.toPath());
            byte[] flipped = intact.clone();
            flipped[intact.length / 2] ^= 1;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(intact, intact.length - 1), new byte[0])) {
                Files.write(each.toPath(), damaged);
                assertThatThrownBy(() -> call(version(""), this::restore)).hasMessageContaining("damaged");
            }
            Files.delete(each.toPath());
            assertThatThrownBy(() -> call(version(""), this::restore)).hasMessageContaining(each.getName());
            Files.write(each.toPath(), intact);
        }
        deleteInput(KEYS + 1);
        assertThatThrownBy(() -> call(version(""), this::restore)).hasMessageContaining("in-0 no longer has");
        run(version(""), "c", 3);
        assertThat(TopicReader.latest(broker, "out", TEXT, TEXT)).containsEntry("k0", "ab!c");
    }

    @Test
    void waitingRetriesAreSavedAndSurviveARescale() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        Duration pause = Duration.ofMillis(200);
        PipelineBuilder definition = pipeline(builder -> {
            KStream<String, String> in = in(builder);
            concat(in);
            in.retry(Retry.after(pause, Collections.nCopies(99, pause).toArray(Duration[]::new)))
                    .mapValues((key, value) -> {
                        if (isDown.get()) {
                            failed.add(key);
                            throw new IllegalStateException("down");
                        }
                        return value;
                    })
                    .to("called");
        });
        run(definition, "a", 1);
        assertThat(failed).hasSize(KEYS);
        call(definition, this::save);
        isDown.set(false);
        for (int round = 1; round <= 2; round++) {
            int expected = round * KEYS;
            try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
                restore(pipeline);
                pipeline.rescale(round);
                pipeline.serve();
                await().atMost(TIMEOUT).until(() -> values("called").size() == expected);
                assertThatThrownBy(() -> pipeline.savepoint(temp.resolve("other")))
                        .hasMessageContaining("is running");
            }
        }
    }

    @Test
    void aSinkThatHasStoppedAtAWrongRecordContinues() throws Exception {
        var table = JdbcSink.into(Database.at("jdbc:sqlite:" + temp.resolve("db")), "totals")
                .creatingTable();
        Function<String, PipelineBuilder> version = total -> pipeline(builder -> in(builder)
                        .mapValues(value -> "{\"total\":" + total + "}")
                        .to("out"))
                .sink("out", table);
        runBounded(version.apply("1"));
        call(version.apply("1"), this::save);
        assertThatThrownBy(() -> runBounded(version.apply("NaN!"))).hasMessageContaining("out-0 offset");
        assertThat(call(version.apply("1"), this::restore))
                .doesNotContain("correct output")
                .contains("sink out-sink keeps", "the records of out from the offsets [");
        assertThat(runBounded(version.apply("1"))).isEqualTo(2 * KEYS);
        assertThatThrownBy(() -> runBounded(version.apply("NaN!"))).hasMessageContaining("out-0 offset");
    }

    /** Without the oldest records of the output, a new key cannot be told from one with an old row. */
    @ParameterizedTest
    @CsvSource({"true, false, k0=24", "false, false, k0=24", "true, true, 'k0=24,new=1'"})
    void rowsOfOnlyTheBadVersionAreCorrectedWithoutCompaction(boolean usesRecordKey, boolean hasExpired, String rows)
            throws Exception {
        String url = "jdbc:sqlite:" + temp.resolve("db");
        var table = JdbcSink.into(Database.at(url), "totals").creatingTable();
        Function<UnaryOperator<String>, PipelineBuilder> version = group -> pipeline(builder -> in(builder)
                        .groupBy((key, value) -> group.apply(key))
                        .count()
                        .toStream()
                        .mapValues((key, count) -> "{\"id\":\"" + key + "\",\"total\":" + count + "}")
                        .to("out"))
                .set("statestore.cache.max.bytes", 0)
                .sink("out", usesRecordKey ? table.upsertingByRecordKey("id") : table.upserting("id"));
        PipelineBuilder good = version.apply(key -> "k0");
        runBounded(good);
        if (hasExpired) {
            Embedded.on(broker).unwrap(LogClient.class).deleteBefore(Map.of(new TopicPartition("out", 0), 1L));
        }
        call(good, this::save);
        runBounded(version.apply(key -> key.equals("k1") ? "new" : "k0"));

        assertThat(call(good, this::restore).contains("the rows new. Their earlier records may have expired"))
                .isEqualTo(hasExpired);
        runBounded(version.apply(key -> null));

        try (var connection = DriverManager.getConnection(url);
                var found = connection
                        .createStatement()
                        .executeQuery("select group_concat(id || '=' || total) from totals")) {
            assertThat(found.getString(1).split(",")).containsExactlyInAnyOrder(rows.split(","));
        }
    }

    /** The bad version adds a row, changes one that gets no new result, and gives its records other keys. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "delete  | ''                                   | ''",
                "compact | day int, city text, n int            | ''",
                "delete  | day int, city text, n int, note text | ,1/wrong=1"
            })
    void windowsAreCorrectedByTheKeyOfTheirRows(String policy, String columns, String kept) throws Exception {
        String url = "jdbc:sqlite:" + temp.resolve("db");
        var table = JdbcSink.into(Database.at(url), "totals");
        Function<Boolean, PipelineBuilder> version = isBad -> pipeline(builder -> in(builder)
                        .groupBy((key, value) -> !isBad
                                ? value + key
                                : key.equals("k0") ? "wrong" : key.equals("k1") ? "ak1" : value + key)
                        .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                        .count()
                        .toStream()
                        .mapValues((city, n) -> "{\"day\":1,\"city\":\"" + city.key() + "\",\"n\":" + n + "}")
                        .selectKey((city, row) -> city + "/" + isBad)
                        .to("out"))
                .topic("out", 4, Map.of("cleanup.policy", policy))
                .sink("out", columns.isEmpty() ? table.upserting("day", "city").creatingTable() : table);
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            if (!columns.isEmpty()) {
                statement.execute("create table totals (" + columns + ", primary key (day, city))");
            }
            run(version.apply(false), "a", 1);
            call(version.apply(false), this::save);
            run(version.apply(true), "b", 2);

            for (int round = 0; round < 2; round++) {
                assertThat(call(version.apply(false), this::restore)).doesNotContain("keeps");
            }
            // The sink finds the corrections and the new results as one backlog.
            run(version.apply(false).withoutConnectors(), "c", 3);
            run(version.apply(false), "d", 4);

            var found = statement.executeQuery("select sum(city <> 'wrong') || group_concat("
                    + "iif(n = 1 and city <> 'wrong', '', ',' || day || '/' || city || '=' || n), '') from totals");
            assertThat(found.getString(1)).isEqualTo(4 * KEYS + kept);
        }
    }

    /** Returns the number of records that the sink has written. */
    private long runBounded(PipelineBuilder definition) throws InterruptedException {
        write("a", 1);
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run(new RunOptions().closeWindows());
            return pipeline.status().get(0).records();
        }
    }

    @Test
    void theNextVersionCanTakeTheSavepointAlthoughItHasAnotherInput() throws Exception {
        PipelineBuilder old = pipeline(builder -> concat(in(builder)));
        run(old, "a", 1);
        broker.client().createTopic("next", 1, Map.of());
        call(pipeline(builder -> concat(builder.stream("next"))), this::save);
        Embedded.on(broker).unwrap(LogClient.class).admin().deleteTopics(Set.of("next"));
        call(old, this::restore);
        run(old, "b", 2);
        expect("out", "ab");
    }

    @Test
    void theStoresOnAnotherMachineAreNotUsedAgain() throws Exception {
        PipelineBuilder here = pipeline(builder -> concat(in(builder)));
        PipelineBuilder there = pipeline(builder -> concat(in(builder))).set("state.dir", temp.resolve("there"));
        Stream.of(here, there).forEach(each -> each.set("default.dsl.store", "rocksDB"));
        run(there, "a", 1);
        call(here, this::save);
        run(there, "b", 2);
        call(here, this::restore);
        run(there, "c", 3);
        call(here, pipeline -> pipeline.rescale(2));
        run(there, "d", 4);
        expect("out", "abcd");
    }
}
