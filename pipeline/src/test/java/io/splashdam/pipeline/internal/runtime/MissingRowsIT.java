package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.PipelineSummary.Step;
import io.splashdam.streams.LogCapture;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The summary of a run says why rows are missing. */
@Timeout(60)
class MissingRowsIT {
    private static final long HOUR_MS = 3_600_000;
    private static final JoinWindows WINDOWS = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1));

    private final Splashdam splashdam = Splashdam.inMemory();

    @TempDir
    Path temp;

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void tripsWithoutAZoneAreCountedWithExamples() throws Exception {
        write("zones", 1, "1=Harlem@0");
        write(
                "trips",
                1,
                IntStream.range(0, 5_101)
                        .mapToObj(i -> (i < 25 ? 264 + i % 2 : 1) + "=trip@1")
                        .toArray(String[]::new));

        PipelineSummary summary = run(builder -> builder.<String, String>stream("trips")
                .join(builder.<String, String>table("zones"), String::concat)
                .to("located"));

        assertThat(summary.toString().replaceAll(":\\d+", ":NN").replaceAll(" +", " "))
                .isEqualTo("""
                app.main: 5102 read, 5076 written
                STEP IN OUT WHY
                join (MissingRowsIT.java:NN) 5101 5076 25 without a partner
                join (MissingRowsIT.java:NN) has found no partner for some keys of its left side, such as '264', '265'
                """);
        assertThat(summary.steps())
                .extracting(Step::name)
                .containsExactly("stream trips", "table zones", "join", "to located");
    }

    @Test
    void eachKindOfJoinThatMatchesNothingWarnsWithAKeyFromEachSide() throws Exception {
        List.of("stream", "table").forEach(topic -> write(topic, 4, "S1=S1@5"));
        List.of("other-stream", "other-table", "versioned", "global").forEach(topic -> write(topic, 4, "s1=shop@1"));

        PipelineSummary summary;
        try (var log = new LogCapture()) {
            summary = run(MissingRowsIT::allJoins);
            assertThat(log.text().lines().filter(line -> line.contains("has matched nothing")))
                    .hasSize(7)
                    .allMatch(line -> line.contains("'S1'") && line.contains("'s1'"));
        }

        assertThat(summary.steps())
                .filteredOn(step -> step.name().matches("(join|leftJoin).*"))
                .hasSize(7)
                .allSatisfy(
                        step -> assertThat(step.warning())
                                .isEqualTo(
                                        "has matched nothing: 1 record has found no partner. The left side has the key 'S1'. The right side has the key 's1'."));
        assertThat(summary.toString()).contains("warning: join (MissingRowsIT.java:");
    }

    @Test
    void anEmptyRightSideIsAWarningOnlyIfRecordsAreDiscarded() throws Exception {
        List.of("stream", "table").forEach(topic -> write(topic, 1, "S1=S1@5"));
        List.of("other-stream", "other-table", "versioned", "global").forEach(topic -> write(topic, 1));

        assertThat(run(MissingRowsIT::allJoins).steps())
                .filteredOn(step -> !step.warning().isEmpty())
                .hasSize(3)
                .allMatch(step -> step.reasons().equals(Map.of("no_partner", 1L)));
    }

    private static void allJoins(StreamsBuilder builder) {
        KStream<String, String> stream = builder.stream("stream");
        KTable<String, String> table = builder.table("table");
        KTable<String, String> other = builder.table("other-table");
        KTable<String, String> versioned = builder.table(
                "versioned", Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofDays(1))));
        stream.join(other, String::concat);
        stream.leftJoin(other, (left, right) -> left);
        stream.join(versioned, String::concat);
        stream.join(builder.<String, String>globalTable("global"), (key, value) -> key, String::concat);
        stream.join(builder.<String, String>stream("other-stream"), String::concat, WINDOWS);
        table.join(other, String::concat);
        table.join(other, (String value) -> value, String::concat);
    }

    @Test
    void aKeyWhosePartnerArrivesLaterIsNoExample() throws Exception {
        List.of("orders", "rows").forEach(topic -> write(topic, 1, "a=a@1", "b=b@2", "d=d@" + HOUR_MS));
        List.of("payments", "others").forEach(topic -> write(topic, 1, "a=x@3", "c=x@4"));

        PipelineSummary summary = run(builder -> {
            KStream<String, String> orders = builder.stream("orders");
            KStream<String, String> payments = builder.stream("payments");
            KTable<String, String> rows = builder.table(
                    "rows",
                    Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("rows")
                            .withCachingDisabled());
            KTable<String, String> others = builder.table(
                    "others",
                    Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("others")
                            .withCachingDisabled());
            orders.join(
                    payments,
                    String::concat,
                    WINDOWS,
                    StreamJoined.<String, String, String>as("inner").withName("inner"));
            orders.leftJoin(
                    payments,
                    (left, right) -> left,
                    WINDOWS,
                    StreamJoined.<String, String, String>as("outer").withName("outer"));
            rows.join(others, String::concat, Named.as("tables"));
            rows.join(others, (String value) -> value, String::concat, TableJoined.as("foreign"));
        });

        assertThat(describe(summary, "join inner"))
                .isEqualTo(
                        "5 in, 1 out, {left_no_partner_on_arrival=3, right_no_partner_on_arrival=1} {} ['b', 'd'] ['c']");
        assertThat(describe(summary, "leftJoin outer"))
                .isEqualTo(
                        "5 in, 2 out, {right_no_partner_on_arrival=1, merged=1, waiting=1} {kept_no_partner=1} ['b', 'd'] ['c']");
        assertThat(describe(summary, "join tables"))
                .isEqualTo(
                        "5 in, 1 out, {left_no_partner_on_arrival=3, right_no_partner_on_arrival=1} {} ['b', 'd'] ['c']");
        assertThat(step(summary, "join foreign").in()).isEqualTo(5);
        assertThat(step(summary, "join foreign").unmatchedLeftKeys()).containsExactly("'b'", "'d'");
    }

    @Test
    void windowsCountLateMergedAndWaitingRecords() throws Exception {
        write("clicks", 1, "a=x@1", "a=x@2", "=x@3", "a=x@" + 2 * HOUR_MS);
        Consumer<StreamsBuilder> hours = builder -> builder.<String, String>stream("clicks")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("hours"));
        assertThat(describe(run(hours), "count hours"))
                .isEqualTo("4 in, 1 out, {null_key=1, merged=1, waiting=1} {} [] []");

        append("clicks", "a=x@4");

        assertThat(describe(run(hours), "count hours")).isEqualTo("1 in, 0 out, {late=1} {} [] []");
    }

    @Test
    void recordsThatAreProcessedAgainAfterSkipsCountOnce() throws Exception {
        write("in", 1, "a=x@1", "a=other@2", "=x@3", "a=bad@4", "a=bad@5", "a=bad@6", "a=x@7");
        Consumer<StreamsBuilder> topology = builder -> builder.<String, String>stream("in")
                .filter((key, value) -> !value.equals("other"))
                .peek((key, value) -> refuseIfBad(value))
                .groupByKey()
                .count();

        try (Pipeline pipeline = pipeline(topology)) {
            pipeline.serve();
            Set<String> skipped = new HashSet<>();
            await().until(() -> {
                pipeline.paused().stream().filter(pipeline::skip).forEach(part -> skipped.add(part.record()));
                return skipped.size() == 3 && pipeline.paused().isEmpty();
            });
            assertThat(pipeline.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();

            PipelineSummary summary = pipeline.summary();
            assertThat(summary.toString()).startsWith("app.main: 7 read, 3 set aside as late or bad, 1 dropped");
            assertThat(describe(summary, "filter")).isEqualTo("7 in, 6 out, {filtered=1} {} [] []");
            assertThat(describe(summary, "peek")).isEqualTo("6 in, 3 out, {dead_letter=3} {} [] []");
        }
    }

    private static void refuseIfBad(String value) {
        if (value.equals("bad")) {
            throw new IllegalArgumentException(value);
        }
    }

    private static Step step(PipelineSummary summary, String name) {
        return summary.steps().stream()
                .filter(step -> step.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not in " + summary.steps()));
    }

    private static String describe(PipelineSummary summary, String name) {
        Step step = step(summary, name);
        return "%d in, %d out, %s %s %s %s"
                .formatted(
                        step.in(),
                        step.out(),
                        step.reasons(),
                        step.notes(),
                        step.unmatchedLeftKeys(),
                        step.unmatchedRightKeys());
    }

    /** Writes records of the form {@code key=value@timestamp}. An empty key is null. */
    private void write(String topic, int partitions, String... records) {
        splashdam.client().createTopic(topic, partitions, Map.of());
        append(topic, records);
    }

    private void append(String topic, String... records) {
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            for (String record : records) {
                String[] parts = record.split("[=@]", -1);
                writer.write(parts[0].isEmpty() ? null : parts[0], parts[1], Long.parseLong(parts[2]));
            }
        }
    }

    private PipelineSummary run(Consumer<StreamsBuilder> topology) throws InterruptedException {
        try (Pipeline pipeline = pipeline(topology)) {
            return pipeline.run();
        }
    }

    private Pipeline pipeline(Consumer<StreamsBuilder> topology) {
        return Pipeline.builder("rows")
                .application("main", topology::accept)
                .set("default.key.serde", Serdes.StringSerde.class)
                .set("default.value.serde", Serdes.StringSerde.class)
                .set("late.records.max.percent", 100)
                .set("state.dir", temp)
                .build(Embedded.on(splashdam));
    }
}
