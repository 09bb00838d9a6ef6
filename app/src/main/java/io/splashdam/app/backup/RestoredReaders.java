package io.splashdam.app.backup;

import io.splashdam.app.stopped.StoredLog;
import io.splashdam.broker.backup.remote.BackedUpTopic;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.group.offset.CommittedOffset;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitRecords;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/**
 * Lets the applications that have read a deleted topic continue on its restored copy
 * (docs/internals/design/backups.md). Their offsets were deleted with the topic, while their state and their results
 * still contain the records. Used once.
 *
 * <p>An application that had read a whole partition at the time of the backup continues at its end. Any other one may have
 * advanced since then, so it refuses to start until the user has set its offset.
 */
final class RestoredReaders {
    private final BackedUpTopic source;
    private final String topic;
    private final Set<Long> committing;
    private final CopyReport report;

    /** The offsets of all groups at the time of the backup. */
    private final Map<OffsetCommitRecords.Key, CommittedOffset> backedUp = new HashMap<>();

    /** @param committing the producers whose commit was decided */
    RestoredReaders(BackedUpTopic source, Set<Long> committing, CopyReport report) {
        this.source = source;
        this.topic = source.topic().name();
        this.committing = committing;
        this.report = report;
    }

    void run(LogClient log, Admin admin, String bootstrap) throws IOException {
        List<KnownPartitions.Reader> readers = KnownPartitions.readersOfEarlierTopic(log, topic);
        if (readers.isEmpty()) {
            return;
        }
        for (Path offsetLog : source.offsetLogs()) {
            committed(offsetLog).forEach(this::replay);
        }
        for (KnownPartitions.Reader reader : readers) {
            if (!log.latestCommittedOffsets(reader.group()).containsKey(reader.partition())) {
                continueOrExplain(reader, admin, bootstrap);
            }
            reader.requireOffset(log, System.currentTimeMillis());
        }
    }

    private StoredLog committed(Path directory) throws IOException {
        var log = new StoredLog(directory);
        committing.forEach(log::commit);
        return log;
    }

    private void replay(Record record) {
        var in = new SchemaReader(Utils.toArray(record.key()));
        if (in.int16() <= OffsetCommitRecords.KEY_VERSION) {
            OffsetCommitRecords.Key key = OffsetCommitRecords.readKey(in);
            if (!record.hasValue()) {
                backedUp.remove(key);
            } else if (key.topic().equals(topic)) {
                backedUp.put(key, OffsetCommitRecords.readValue(Utils.toArray(record.value())));
            }
        }
    }

    private void continueOrExplain(KnownPartitions.Reader reader, Admin admin, String bootstrap) throws IOException {
        TopicPartition partition = reader.partition();
        if (partition.partition() >= source.topic().partitions()) {
            return;
        }
        boolean hasReadBackup = reader.topicId().equals(source.topic().id().toString());
        CommittedOffset offset = hasReadBackup
                ? backedUp.get(new OffsetCommitRecords.Key(reader.group(), topic, partition.partition()))
                : null;
        Counts counts = count(partition.partition(), offset == null ? 0 : offset.offset());
        if (counts.unread > 0) {
            report.note(
                    "group '" + reader.group() + "' had not read all of " + partition + " at the time of the backup,"
                            + " and needs an offset: run `splashdam groups --reset-offsets --group " + reader.group()
                            + " --topic "
                            + topic + ":" + partition.partition() + " --to-offset " + counts.read
                            + " --execute`, or use the offset "
                            + (counts.read + counts.unread) + " if it has caught up since then");
            return;
        }
        var end = new OffsetAndMetadata(counts.read, times(offset == null ? "" : offset.metadata()));
        var ofKafka = new org.apache.kafka.common.TopicPartition(topic, partition.partition());
        KafkaFailures.await(
                admin.alterConsumerGroupOffsets(reader.group(), Map.of(ofKafka, end))
                        .all(),
                "setting the offset of group '" + reader.group() + "'",
                bootstrap);
        report.note("group '" + reader.group() + "' continues at the end of " + partition);
    }

    /** Keeps the stream time and the times of final results. The other entries refer to the old offsets. */
    private static String times(String metadata) {
        CommitMetadata old = CommitMetadata.decode(metadata);
        Map<String, Long> ofStores = new HashMap<>(old.emittedMs());
        ofStores.keySet().removeIf(name -> name.matches("[#@~].*"));
        return new CommitMetadata(old.partitionTimeMs(), ofStores).encode();
    }

    /** Holds the numbers of restored records before an old offset, and from it on. */
    private static final class Counts {
        private long read;
        private long unread;
    }

    private Counts count(int partition, long oldOffset) throws IOException {
        long start = source.startOffsets().getOrDefault(partition, 0L);
        Counts counts = new Counts();
        committed(source.logs().get(partition)).forEach(record -> {
            if (record.offset() >= Math.max(start, oldOffset)) {
                counts.unread++;
            } else if (record.offset() >= start) {
                counts.read++;
            }
        });
        return counts;
    }
}
