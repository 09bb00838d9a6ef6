package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.rocksdb.RocksBackend;
import io.splashdam.state.rocksdb.RocksMemory;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.app.InstanceContext;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.runtime.GlobalStores;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts an application without a pipeline behind a gap in a compacted topic, on a broker that reports the settings of Apache Kafka. */
class MissedTombstonesIT {
    private static final long HOUR_MS = 3_600_000;

    private final Map<String, String> ofRows = new HashMap<>(Map.of("delete.retention.ms", "0"));
    private final AtomicLong skippedMs = new AtomicLong();
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.client.createTopic("rows", 1, Map.of("cleanup.policy", "compact"));
        rig.lines.writeByKey("rows", "a", "1");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void withOtherKeys(StreamsBuilder builder) {
        builder.stream("rows").selectKey((key, _) -> key + "!").toTable(Materialized.as("all"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTableThatCannotBeComparedStopsTheStartUntilTheLossIsAccepted(boolean hasStore) throws Exception {
        Consumer<StreamsBuilder> topology = hasStore
                ? MissedTombstonesIT::withOtherKeys
                : builder -> builder.table("rows").toStream().to("out");
        run(topology);
        writeWithGap(1);

        for (int start = 0; start < 2; start++) {
            assertThatThrownBy(() -> run(topology))
                    .hasMessageContainingAll("may keep deleted rows", "rows-0", "state.changes=warn");
        }
        run(topology, "state.changes", "warn");
        run(topology);
    }

    @Test
    void aShortStopIsNoLossIfTheUnreadRecordsAreOfOldEvents() throws Exception {
        ofRows.put("delete.retention.ms", String.valueOf(24 * HOUR_MS));
        run(MissedTombstonesIT::withOtherKeys);
        writeWithGap(1);

        run(MissedTombstonesIT::withOtherKeys);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "25, true"})
    void aPauseIsCheckedLikeAStop(long hours, boolean fails) throws Exception {
        ofRows.put("delete.retention.ms", String.valueOf(24 * HOUR_MS));
        try (KafkaStreams app = start(MissedTombstonesIT::withOtherKeys)) {
            pauseBeforeGap(app, hours);

            if (fails) {
                assertThat(Rig.failureOf(app)).hasMessageContaining("may keep deleted rows");
                assertThat(log().latestCommittedOffsets("app")).containsEntry(new TopicPartition("rows", 0), 1L);
            } else {
                Rig.catchUp(app);
            }
        }
    }

    @Test
    void aTableIsComparedAfterALongPause() throws Exception {
        try (KafkaStreams app = start(builder -> builder.table("rows", Materialized.as("all")))) {
            pauseBeforeGap(app, 25);
            Rig.catchUp(app);

            assertThat(CompactedTopic.read(log(), "app-store-definitions"))
                    .containsEntry("@fill/all/COMPARE/0", "next=done");
        }
    }

    private void pauseBeforeGap(KafkaStreams app, long hours) throws InterruptedException {
        Rig.catchUp(app);
        app.pause();
        writeWithGap(1);
        skippedMs.set(hours * HOUR_MS);
        app.resume();
    }

    @Test
    void aQuickRestartIsNoLossIfTombstonesAreKeptForMinutes() throws Exception {
        ofRows.put("delete.retention.ms", "300000");
        try (KafkaStreams app = start(MissedTombstonesIT::withOtherKeys)) {
            Rig.catchUp(app);
            // A running thread would take the jump for a stall, and record the time itself.
            app.pause();
            skippedMs.set(400_000);
            Rig.catchUp(app);
        }
        writeWithGap(1);

        run(MissedTombstonesIT::withOtherKeys);
    }

    @ParameterizedTest
    @CsvSource({"3600000, false", "18000000, true", "9223372036854775807, true"})
    void aTableIsComparedIfItsTopicLetsTimestampsBeThatFarAhead(String aheadMs, boolean isCompared) throws Exception {
        ofRows.putAll(
                Map.of("delete.retention.ms", String.valueOf(2 * HOUR_MS), "message.timestamp.after.max.ms", aheadMs));
        Consumer<StreamsBuilder> topology = builder -> builder.table("rows", Materialized.as("all"));
        run(topology);
        // The length of the stop is unknown.
        CompactedTopic.deleteKeys(log(), "app-store-definitions", key -> key.contains(" read/"), 1);
        writeWithGap(System.currentTimeMillis() - 60_000);

        run(topology);

        assertThat(CompactedTopic.read(log(), "app-store-definitions").containsKey("@fill/all/COMPARE/0"))
                .isEqualTo(isCompared);
    }

    @Test
    void aGlobalTableThatHasNotCaughtUpKeepsItsAge(@TempDir Path directory) {
        long dayMs = 24 * HOUR_MS;
        assertThat(readGlobalRow(directory, 1)).isZero();
        rig.lines.writeKeys("rows", 2);

        assertThat(readGlobalRow(directory, dayMs)).isEqualTo(1);
        assertThat(readGlobalRow(directory, dayMs + 1)).isZero();
    }

    /** Lets a global table pass one offset, and returns that offset. */
    private long readGlobalRow(Path directory, long nowMs) {
        var builder = new StreamsBuilder();
        builder.globalTable("rows", Materialized.as(Stores.persistentKeyValueStore("all")));
        var serdes = new AppSettings(new StreamsConfig(rig.settings())).serdes();
        var config = new EngineConfig("app", serdes, OffsetReset.EARLIEST, 0, Long.MAX_VALUE);
        try (var globals = new GlobalStores(
                "app",
                builder.build().unwrap(ProcessorTopology.class),
                serdes,
                config.handlers(),
                config.metrics(),
                log(),
                (_, specs) -> RocksBackend.open(directory, specs, RocksMemory.shared(32 << 20)))) {
            var rows = new TopicPartition("rows", 0);
            long offset = globals.open(nowMs).get(rows);
            SourceBatch batch = SourceBatch.from(rows, offset, 0);
            batch.end(offset + 1, 0);
            globals.process(batch, nowMs);
            globals.flush(nowMs);
            return offset;
        }
    }

    /** The marker of a transaction looks like a removed tombstone. */
    private void writeWithGap(long timeMs) {
        try (OutputTransaction transaction = log().transaction("writer", "rows")) {
            transaction.open();
            transaction.topic("rows").append(0, CompactedTopic.row("b", "2", timeMs));
            transaction.commit();
        }
        assertThat(rig.client.endOffset("rows", 0)).isEqualTo(3);
        rig.lines.writeByKey("rows", "c", "3", timeMs);
    }

    private LogClient log() {
        return Embedded.on(rig.splashdam).unwrap(LogClient.class);
    }

    private void run(Consumer<StreamsBuilder> topology, Object... more) throws Exception {
        try (KafkaStreams app = start(topology, more)) {
            Rig.catchUp(app);
        }
    }

    /** No public constructor takes both a log and a clock. */
    private KafkaStreams start(Consumer<StreamsBuilder> topology, Object... more) throws Exception {
        var builder = new StreamsBuilder();
        topology.accept(builder);
        var usual = InstanceContext.on(likeKafka(log()), new AppSettings(new StreamsConfig(rig.settings(more))));
        var context = new InstanceContext(
                usual.settings(),
                usual.logClient(),
                usual.clients(),
                usual.ids(),
                usual.metrics(),
                () -> Instant.now().plusMillis(skippedMs.get()),
                usual.waitsForCluster(),
                usual.chosenExchange(),
                usual.pipeline(),
                usual.supervision(),
                usual.replayTimes(),
                usual.applicationClock());
        var constructor = KafkaStreams.class.getDeclaredConstructor(Topology.class, InstanceContext.class);
        constructor.setAccessible(true);
        KafkaStreams app = constructor.newInstance(builder.build(), context);
        try {
            app.start();
        } catch (RuntimeException e) {
            app.close();
            throw e;
        }
        return app;
    }

    private LogClient likeKafka(LogClient log) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().equals("tombstoneRetentionMs")) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            if (method.getName().equals("topicSettings") && arguments[0].equals("rows")) {
                Map<String, String> settings = new HashMap<>(log.topicSettings("rows"));
                settings.remove("durability");
                settings.putAll(ofRows);
                return settings;
            }
            try {
                Object result = method.invoke(log, arguments);
                return result instanceof LogClient copy ? likeKafka(copy) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (LogClient)
                Proxy.newProxyInstance(LogClient.class.getClassLoader(), new Class<?>[] {LogClient.class}, handler);
    }
}
