package io.splashdam.streams.engine.pipeline;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.OffsetRenewal;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.OffsetCopy;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.TopicStamps;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the offsets of a sink in its consumer group, with the protections that those of an application have. An offset does not
 * apply to a topic that has been created again (docs/internals/design/commits.md), does not expire, and is not lost
 * unnoticed (docs/internals/design/retention.md). Owned by the thread of the sink.
 */
public final class GroupOffsets {
    private final String group;
    private final LogClient logClient;
    private final OutputTransaction transaction;
    private final TopicStamps stamps;
    private final OffsetRenewal renewal;
    private final KnownPartitions known;

    /**
     * Must be called before the first record of the topics is read.
     *
     * @param transaction commits the offsets. It must be open
     * @param recordsTopic the compacted topic that records which partitions have offsets
     */
    public GroupOffsets(
            String group,
            List<String> topics,
            LogClient logClient,
            OutputTransaction transaction,
            String recordsTopic) {
        this.group = group;
        this.logClient = logClient;
        this.transaction = transaction;
        this.stamps = new TopicStamps(logClient);
        this.renewal = new OffsetRenewal(logClient, transaction.offsetRenewalMs());
        this.known = new KnownPartitions(logClient, group, recordsTopic);
        topics.forEach(stamps::remember);
    }

    /** Returns the commits of the group, except those for earlier topics with the same names. */
    public Map<TopicPartition, Commit> read() {
        Map<TopicPartition, Long> offsets = stamps.valid(group, logClient.committedOffsets(group));
        Map<TopicPartition, String> metadata = logClient.committedMetadata(group, offsets.keySet());
        Map<TopicPartition, Commit> commits = new HashMap<>();
        offsets.forEach((partition, offset) ->
                commits.put(partition, new Commit(offset, metadata.getOrDefault(partition, ""))));
        return commits;
    }

    /**
     * Checks that a partition without an offset is not among those of {@link #requireOffsets}, or has never had a record.
     *
     * @param toStartOver tells the user how to process everything again
     * @throws StartFailure if the offset has been lost
     */
    public void expectNew(TopicPartition partition, String toStartOver) {
        known.expectNew(partition, toStartOver);
    }

    /** Returns true if a partition is among those of {@link #requireOffsets}. */
    public boolean hasRead(TopicPartition partition) {
        return known.hasRead(partition);
    }

    /** Records that the offsets of these partitions have been committed. */
    public void requireOffsets(Set<TopicPartition> partitions, long nowMs) {
        known.onCommitted(partitions, nowMs);
    }

    /** Commits the transaction with these offsets. */
    public void commit(Map<TopicPartition, Commit> commits) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, String> metadata = new HashMap<>();
        commits.forEach((partition, commit) -> {
            offsets.put(partition, commit.offset());
            CommitMetadata own = CommitMetadata.decode(commit.metadata());
            metadata.put(partition, stamps.add(partition, commit.offset(), own).encode());
        });
        transaction.offsets(offsets);
        transaction.offsetMetadata(metadata);
        transaction.commit();
    }

    /** Returns true if all offsets have to be committed again, so that they do not expire. */
    public boolean isRenewalDue(long nowMs) {
        return renewal.isDue(nowMs);
    }

    /** Returns the offsets to commit for a renewal, which are those of the topics that still exist. */
    public Map<TopicPartition, Long> renew(Map<TopicPartition, Long> positions, long nowMs) {
        return renewal.renew(positions, nowMs);
    }

    /**
     * Holds the copies that keep the offsets of stopped applications and sinks beyond their expiry
     * (docs/internals/design/retention.md). Thread-safe.
     */
    public static final class Copies {
        private final LogClient logClient;
        private final List<OffsetCopy> copies = new ArrayList<>();
        private boolean isDiscarded;

        public Copies(LogClient logClient) {
            this.logClient = logClient;
        }

        public synchronized void addApplication(String id) {
            copies.add(new OffsetCopy(logClient, id, id, EngineConfig.definitionsTopic(id)));
        }

        /** @param work the name of the sink's election or group */
        public synchronized void addSink(String group, String work, String recordsTopic) {
            copies.add(new OffsetCopy(logClient, group, work, recordsTopic));
        }

        /**
         * Gives the groups their expired offsets back. Must precede each use of the offsets.
         *
         * @param mayChange true if the caller may change the offsets, which voids the copies until {@link #save}
         */
        public synchronized void restore(boolean mayChange) {
            if (isDiscarded) {
                return;
            }
            logClient.retain();
            try (logClient) {
                copies.forEach(OffsetCopy::restore);
                if (mayChange) {
                    copies.forEach(copy -> copy.discard(System.currentTimeMillis()));
                    isDiscarded = true;
                }
            }
        }

        /** Replaces the copies that {@link #restore} has voided, except those of groups that run. */
        public synchronized void save() {
            if (isDiscarded) {
                isDiscarded = false;
                logClient.retain();
                try (logClient) {
                    // An outage delays the stop only once.
                    if (copies.stream().anyMatch(OffsetCopy::mayBeNeeded) && logClient.isReachable()) {
                        copies.forEach(copy -> copy.save(System.currentTimeMillis()));
                    }
                }
            }
        }
    }
}
