package io.splashdam.streams.engine.commit;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.input.RecordQueue;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.TopicStamps;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.Outputs;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the times of tasks across restarts, in the metadata of committed offsets.
 *
 * <p>Owned by the stream thread.
 */
public final class OffsetMetadata {
    private static final Logger log = LoggerFactory.getLogger(OffsetMetadata.class);

    private final String applicationId;
    private final int maxCharacters;
    private final LogClient logClient;
    private final Map<TopicPartition, RecordQueue> queues;
    private final DownstreamTimes downstreamTimes;
    private final boolean isBypassing;
    private final TopicStamps stamps;
    private final ProgressTopic progress;

    /** The partitions whose offsets are committed with metadata. */
    private final Set<TopicPartition> resumed = new HashSet<>();

    private boolean isLimitLogged;

    public OffsetMetadata(
            EngineConfig config,
            LogClient logClient,
            Outputs outputs,
            Map<TopicPartition, RecordQueue> queues,
            DownstreamTimes downstreamTimes,
            boolean isBypassing) {
        this.isBypassing = isBypassing;
        this.applicationId = config.applicationId();
        this.maxCharacters = config.maxMetadataBytes();
        this.logClient = logClient;
        this.queues = queues;
        this.downstreamTimes = downstreamTimes;
        this.stamps = new TopicStamps(logClient);
        this.progress = new ProgressTopic(config, logClient, outputs);
    }

    /**
     * Passes the metadata of committed offsets to the tasks that have not received theirs yet. If a tool has set one of
     * these offsets, which removes its metadata, the operators start without times: the records that are read again
     * would all be late otherwise.
     *
     * @return true if that is the case. All these offsets must then be committed again, to remove the old times
     */
    public boolean resume(Set<TopicPartition> committed) {
        Set<TopicPartition> added = new HashSet<>(queues.keySet());
        added.removeAll(resumed);
        Map<TopicPartition, String> found = logClient.committedMetadata(applicationId, added);
        boolean isReset = committed.stream().map(found::get).anyMatch(""::equals);
        if (isReset) {
            log.warn(
                    "Application {}: a tool has set offsets of {}. Windows, joins and suppress forget their stream"
                            + " time, so closed windows can open again",
                    applicationId,
                    committed.stream()
                            .filter(each -> "".equals(found.get(each)))
                            .toList());
        }
        found.forEach((partition, text) -> {
            CommitMetadata metadata = progress.load(partition, CommitMetadata.decode(text));
            Objects.requireNonNull(queues.get(partition))
                    .resume(downstreamTimes.resume(isReset ? withoutOperatorTimes(metadata) : metadata));
            resumed.add(partition);
            stamps.remember(partition.topic());
        });
        if (!isReset) {
            downstreamTimes.resumeFromTopics(
                    committed, partitions -> logClient.committedMetadata(applicationId, partitions));
        }
        return isReset;
    }

    private static CommitMetadata withoutOperatorTimes(CommitMetadata metadata) {
        Map<String, Long> others = new TreeMap<>(metadata.emittedMs());
        others.keySet().removeIf(name -> name.contains(OperatorTimes.PREFIX));
        return metadata.withEntries(others);
    }

    /** Returns the metadata for these offsets. Empty if the log keeps none. */
    public Map<TopicPartition, String> of(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, String> metadata = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            RecordQueue queue = resumed.contains(partition) ? queues.get(partition) : null;
            if (queue != null) {
                CommitMetadata times = downstreamTimes.addTimes(partition, queue.commitMetadata(offset));
                metadata.put(
                        partition, encode(partition, offset, isBypassing ? times.with(BypassCheck.ENTRY, 1) : times));
            }
        });
        return metadata;
    }

    /** Leaves out the times of downstream tasks and of operators as far as the broker would refuse the metadata. */
    private String encode(TopicPartition partition, long offset, CommitMetadata whole) {
        CommitMetadata times = whole;
        String text = stamps.add(partition, offset, times).encode();
        if (text.length() > maxCharacters) {
            times = progress.store(partition, whole);
            text = stamps.add(partition, offset, times).encode();
        }
        if (text.length() <= maxCharacters) {
            return text;
        }
        if (!isLimitLogged) {
            isLimitLogged = true;
            log.warn(
                    "Application {}: the offset of {} has no room for all {} stream times. After a restart, some windows"
                            + " may accept a late record. Use watermarks, or more source partitions",
                    applicationId,
                    partition,
                    times.emittedMs().size());
        }
        NavigableMap<String, Long> kept = new TreeMap<>(times.emittedMs());
        Iterator<String> names = kept.descendingKeySet().iterator();
        for (int excess = text.length() - maxCharacters; excess > 0 && names.hasNext(); ) {
            String name = names.next();
            if (name.startsWith(OperatorTimes.PREFIX) || name.startsWith(DownstreamTimes.PREFIX)) {
                names.remove();
                excess -= (Integer.BYTES + name.length() + Long.BYTES) / 3 * 4;
            }
        }
        return stamps.add(partition, offset, times.withEntries(kept)).encode();
    }

    /** Called when no task reads these partitions any longer. */
    public void remove(List<TopicPartition> partitions) {
        partitions.forEach(resumed::remove);
    }
}
