package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.connector.OffsetRanges.Range;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.recalculate.HashTopic.Hashes;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps hashes of the results that sinks have sent, while a recalculation replaces their topics, and then finds the new ones among the
 * results of the replay (docs/internals/design/recalculation.md). The hashes of the results that the replay lacks stay, because
 * a later replay may have them again. Used by one thread.
 */
final class SentResults {
    /** Both types are named by the topic. */
    private static final RecordType<Kept> TYPE = RecordType.of("sent-results", Kept.class);

    private static final RecordType<Hashes> WITHDRAWN = RecordType.of("withdrawn-results", Hashes.class);

    private final PipelineRecords records;
    private final LogClient log;
    private final Cluster cluster;
    private final HashTopic hashes;
    private final Digester digester = new Digester();

    /**
     * Names the hashes of one topic during a recalculation. It is stored as JSON, so the names are part of the format.
     *
     * @param withdrawn those from before this recalculation
     * @param sendsNone true if a result without a partner may not be new
     */
    record Kept(@Nullable String id, long count, @Nullable Hashes withdrawn, boolean sendsNone) {
        Hashes sent() {
            return new Hashes(id, count);
        }
    }

    SentResults(PipelineRecords records) {
        this.records = records;
        this.log = records.logClient();
        this.cluster = new Cluster(log);
        this.hashes = new HashTopic(log, records.pipelineId());
    }

    /** Returns true if an earlier attempt has found the results of a topic comparable. */
    boolean isComparable(String topic) {
        return records.get(TYPE, topic).filter(kept -> !kept.sendsNone).isPresent();
    }

    /**
     * Stores the hashes of some topics. A topic that has lost records is not comparable, because its lost results would seem to be new.
     *
     * @param replaying the topics that an unfinished recalculation has emptied. They keep their hashes
     * @param hasSameCode selects the topics whose results come from the present code
     */
    void keep(Set<String> topics, Set<String> replaying, Predicate<String> hasSameCode) {
        Metadata stored = records.read();
        Map.copyOf(stored.all(TYPE)).forEach((topic, kept) -> {
            if (!replaying.contains(topic)) {
                stored.delete(TYPE, topic);
            } else if (!hasSameCode.test(topic)) {
                stored.put(TYPE, topic, new Kept(kept.id, kept.count, kept.withdrawn, true));
            }
        });
        for (String topic : topics) {
            if (!replaying.contains(topic) && !cluster.isCompacted(topic)) {
                Hashes sent = hashes.write(list -> new TopicScan(log, topic)
                        .read(_ -> 0, cluster.ends(topic), (_, _, row) -> list.accept(ResultHash.of(row, digester))));
                boolean sendsNone = !hasSameCode.test(topic) || cluster.hasExpired(topic, List.of());
                Hashes withdrawn = stored.get(WITHDRAWN, topic).orElse(null);
                stored.put(TYPE, topic, new Kept(sent.id(), sent.count(), withdrawn, sendsNone));
            }
        }
        stored.write();
    }

    /**
     * Returns the offsets of the results that have not been sent, by partition. It has none if that cannot be told. It also stores
     * which results are withdrawn.
     *
     * @param hasUpdates true if the topic has the updates of a table. A replay merges these differently, so only the last of a key can be
     *     new. None is withdrawn, because the receiver may have got a later one
     */
    Map<Integer, List<Range>> findNew(String topic, List<Long> ends, boolean hasUpdates) {
        Kept kept = records.get(TYPE, topic).orElse(null);
        if (kept == null) {
            return Map.of();
        }
        try (ResultMatches matches = new ResultMatches()) {
            hashes.read(kept.sent(), matches::addSent);
            hashes.read(kept.withdrawn, matches::addWithdrawn);
            Map<Integer, List<Range>> found = match(topic, ends, hasUpdates, matches);
            if (!hasUpdates) {
                records.put(WITHDRAWN, topic, hashes.write(list -> {
                    hashes.read(kept.withdrawn, only(matches::lacksWithdrawn, list));
                    hashes.read(kept.sent(), only(matches::lacksSent, list));
                }));
            }
            return kept.sendsNone || matches.sentCount() != kept.count ? Map.of() : found;
        }
    }

    private static Consumer<ResultHash> only(Predicate<ResultHash> isSelected, Consumer<ResultHash> receiver) {
        return hash -> {
            if (isSelected.test(hash)) {
                receiver.accept(hash);
            }
        };
    }

    private Map<Integer, List<Range>> match(String topic, List<Long> ends, boolean hasUpdates, ResultMatches matches) {
        try (DigestTable lastOffsets = new DigestTable(1)) {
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

    private Digest keyOf(int partition, Row row) {
        return digester.add(partition).add(row.keyBytes()).finish();
    }

    private static void add(long offset, List<Range> ranges) {
        boolean continues = !ranges.isEmpty() && ranges.getLast().end() == offset;
        ranges.add(new Range(continues ? ranges.removeLast().from() : offset, offset + 1));
    }

    /** Deletes all hashes except those of the withdrawn results, which move to the end of their topic. */
    void forget() {
        Metadata stored = records.read();
        List.copyOf(stored.all(TYPE).keySet()).forEach(topic -> stored.delete(TYPE, topic));
        long end = hashes.end();
        Map<String, Hashes> withdrawn = Map.copyOf(stored.all(WITHDRAWN));
        withdrawn.forEach((topic, old) -> {
            if (old.count() == 0) {
                stored.delete(WITHDRAWN, topic);
            } else {
                stored.put(WITHDRAWN, topic, hashes.write(list -> hashes.read(old, list)));
            }
        });
        stored.write();
        if (withdrawn.values().stream().allMatch(list -> list.count() == 0)) {
            hashes.delete();
        } else {
            hashes.deleteBefore(end);
        }
    }
}
