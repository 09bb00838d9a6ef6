package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.OffsetRanges.Range;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.operator.Row;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps hashes of the results that sinks have sent, while a recalculation replaces their topics, and then finds the new ones among the
 * results of the replay (docs/internals/design/recalculation.md). The hashes are in a topic of their own. Used by one thread.
 */
final class SentResults {
    private static final RecordType<Kept> TYPE = RecordType.of("sent-results", Kept.class);
    private static final int RESULTS_PER_RECORD = 4_096;

    private final PipelineRecords records;
    private final LogClient log;
    private final Cluster cluster;
    private final TopicPartition hashes;
    private final Digester digester = new Digester();

    /** Says where the hashes of one topic are. It is stored as JSON, so the names are part of the format. */
    record Kept(long from, long end, long count) {}

    SentResults(PipelineRecords records) {
        this.records = records;
        this.log = records.logClient();
        this.cluster = new Cluster(log);
        this.hashes = new TopicPartition(records.pipelineId() + CompactedTopic.SENT_SUFFIX, 0);
    }

    /**
     * Stores the hashes of some topics. A topic that has lost records gets none, because its lost results would seem to be new.
     *
     * @param replaying the topics that an unfinished recalculation has emptied. They keep their hashes
     */
    void keep(Set<String> topics, Set<String> replaying) {
        Metadata stored = records.read();
        for (String topic : List.copyOf(stored.all(TYPE).keySet())) {
            if (!replaying.contains(topic)) {
                stored.delete(TYPE, topic);
            }
        }
        for (String topic : topics) {
            if (!replaying.contains(topic) && !cluster.isCompacted(topic) && !cluster.hasExpired(topic, List.of())) {
                stored.put(TYPE, topic, write(topic));
            }
        }
        stored.write();
    }

    private Kept write(String topic) {
        log.createTopicIfAbsent(hashes.topic(), 1, Map.of("cleanup.policy", "delete", "retention.ms", "-1"));
        long from = log.endOffset(hashes);
        long[] count = {0};
        ByteBuffer chunk = ByteBuffer.allocate(RESULTS_PER_RECORD * ResultHash.BYTES);
        try (OutputTransaction writer = OutputTransaction.atLeastOnce(log, records.pipelineId(), "sent")) {
            new TopicScan(log, topic).read(any -> 0, cluster.ends(topic), (partition, offset, row) -> {
                ResultHash.of(row, digester).write(chunk);
                if (++count[0] % RESULTS_PER_RECORD == 0) {
                    append(chunk, writer);
                }
            });
            append(chunk, writer);
        }
        return new Kept(from, log.endOffset(hashes), count[0]);
    }

    private void append(ByteBuffer chunk, OutputTransaction writer) {
        byte[] value = Arrays.copyOf(chunk.array(), chunk.position());
        chunk.clear();
        writer.topic(hashes.topic()).append(0, Row.reusable().wrap(null, value, System.currentTimeMillis(), List.of()));
        writer.commit();
    }

    /**
     * Returns the offsets of the results that have not been sent, by partition. It has none if that cannot be told.
     *
     * @param hasUpdates true if the topic has the updates of a table. A replay merges these differently, so only the last of a key can be new
     */
    Map<Integer, List<Range>> findNew(String topic, List<Long> ends, boolean hasUpdates) {
        Kept kept = records.get(TYPE, topic).orElse(null);
        if (kept == null || log.partitionCount(hashes.topic()) <= 0) {
            return Map.of();
        }
        try (ResultMatches matches = read(kept);
                DigestTable lastOffsets = new DigestTable(1)) {
            if (matches.sentCount() != kept.count) {
                return Map.of();
            }
            TopicScan replayed = new TopicScan(log, topic);
            replayed.read(any -> 0, ends, (partition, offset, row) -> {
                matches.reserve(ResultHash.of(row, digester));
                if (hasUpdates) {
                    lastOffsets.set(lastOffsets.add(keyOf(partition, row)), 0, offset);
                }
            });
            Map<Integer, List<Range>> found = new TreeMap<>();
            replayed.read(any -> 0, ends, (partition, offset, row) -> {
                if (!matches.take(ResultHash.of(row, digester))
                        && (!hasUpdates || lastOffsets.get(lastOffsets.add(keyOf(partition, row)), 0) == offset)) {
                    add(offset, found.computeIfAbsent(partition, any -> new ArrayList<>()));
                }
            });
            return found;
        }
    }

    private ResultMatches read(Kept kept) {
        ResultMatches matches = new ResultMatches();
        long end = Math.min(kept.end, log.endOffset(hashes));
        new TopicScan(log, hashes.topic()).read(any -> kept.from, List.of(end), (partition, offset, row) -> {
            ByteBuffer chunk = ByteBuffer.wrap(Objects.requireNonNull(row.valueBytes()));
            while (chunk.hasRemaining()) {
                matches.addSent(ResultHash.read(chunk));
            }
        });
        return matches;
    }

    private Digest keyOf(int partition, Row row) {
        return digester.add(partition).add(row.keyBytes()).finish();
    }

    private static void add(long offset, List<Range> ranges) {
        boolean continues = !ranges.isEmpty() && ranges.getLast().end() == offset;
        ranges.add(new Range(continues ? ranges.removeLast().from() : offset, offset + 1));
    }

    /** Deletes all hashes. */
    void forget() {
        Metadata stored = records.read();
        List.copyOf(stored.all(TYPE).keySet()).forEach(topic -> stored.delete(TYPE, topic));
        stored.write();
        if (cluster.topics().contains(hashes.topic())) {
            cluster.delete(Set.of(hashes.topic()));
        }
    }
}
