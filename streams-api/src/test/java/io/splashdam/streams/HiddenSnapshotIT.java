package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.SnapshotLog;
import io.splashdam.streams.engine.log.SnapshotState;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The open transaction of another producer can hide the records of a snapshot, or its state. Neither ends the wait for it. */
class HiddenSnapshotIT {
    private static final String OFFSETS = "revenue-splashdam-records";
    private static final Snapshot SNAPSHOT = new Snapshot(new Snapshot.Origin("revenue", "orders"), 7, true);
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    Path temp;

    @Test
    void snapshotWhoseStateIsHiddenCountsAsOpen() throws Exception {
        try (Rig rig = new Rig(temp);
                var source = producer(rig, Map.of());
                var other = producer(rig, Map.of("transactional.id", "other"));
                var logClient = Embedded.on(rig.splashdam).unwrap(LogClient.class)) {
            rig.create(OFFSETS);
            leaveOpen(other, new ProducerRecord<>(OFFSETS, "offset/refunds/file", "1"));
            source.send(endOfSnapshot()).get();
            SnapshotLog snapshots = new SnapshotLog(logClient, "revenue");

            snapshots.refresh();
            assertThat(snapshots.state(SNAPSHOT).isOpen()).isTrue();

            other.commitTransaction();
            Rig.eventually(() -> {
                snapshots.refresh();
                assertThat(snapshots.state(SNAPSHOT)).isEqualTo(new SnapshotState(7, 2, false));
            });
        }
    }

    @Test
    void windowsWaitForTheHiddenRecordsOfASnapshotThatHasEnded() throws Exception {
        try (Rig rig = new Rig(temp);
                var source = producer(rig, Map.of());
                var other = producer(rig, Map.of("transactional.id", "other"))) {
            rig.create(OFFSETS);
            source.send(loaded(2 * HOUR_MS)).get();
            leaveOpen(other, new ProducerRecord<>("in", 0, 3 * HOUR_MS, "tea", "live"));
            source.send(loaded(HOUR_MS)).get();
            source.send(endOfSnapshot()).get();

            KafkaStreams app = rig.start(Mode.EMBEDDED, HiddenSnapshotIT::count);
            assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
            await().during(Duration.ofSeconds(1))
                    .until(() -> rig.lines.values("out").isEmpty());
            other.commitTransaction();
            catchUp(app);

            assertThat(app.droppedRecords()).isEmpty();
            assertThat(rig.lines.values("out")).containsExactly("1", "1", "1");
        }
    }

    private static void count(StreamsBuilder builder) {
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count()
                .toStream()
                .map((window, count) -> KeyValue.pair(window.key(), String.valueOf(count)))
                .to("out");
    }

    private static ProducerRecord<String, String> loaded(long timestampMs) {
        return new ProducerRecord<>("in", 0, timestampMs, "tea", "loaded", List.of(SnapshotHeader.naming(SNAPSHOT)));
    }

    private static ProducerRecord<String, String> endOfSnapshot() {
        return new ProducerRecord<>(
                OFFSETS, SnapshotState.KEY_PREFIX + "orders", new SnapshotState(7, 2, false).text());
    }

    private static void leaveOpen(KafkaProducer<String, String> producer, ProducerRecord<String, String> record)
            throws Exception {
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(record).get();
    }

    private static KafkaProducer<String, String> producer(Rig rig, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", rig.bootstrap());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
}
