package io.splashdam.streams.engine.restore;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.log.CappedChangelogs;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutOfRangePolicy;
import io.splashdam.streams.engine.log.TopicStamps;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the offsets from which partitions are read: the committed ones, or those of the offset reset policy. Owned
 * by one thread.
 */
public final class StartOffsets {
    private static final Logger log = LoggerFactory.getLogger(StartOffsets.class);

    private final ProcessorTopology topology;
    private final Set<TopicPartition> addedPartitions;
    private final EngineConfig config;
    private final LogClient logClient;
    private final KnownPartitions known;

    public StartOffsets(ProcessorTopology topology, TaskPlan plan, EngineConfig config, LogClient logClient) {
        this.addedPartitions = plan.addedPartitions();
        this.topology = topology;
        this.config = config;
        this.logClient = logClient;
        this.known = new KnownPartitions(
                logClient, config.applicationId(), EngineConfig.definitionsTopic(config.applicationId()));
    }

    /** Returns the partitions that must have offsets. */
    public KnownPartitions known() {
        return known;
    }

    public Map<TopicPartition, Long> of(
            Collection<TopicPartition> partitions, Map<TopicPartition, Long> committed, long nowMs) {
        Map<TopicPartition, Long> own = new HashMap<>(committed);
        own.keySet().retainAll(new HashSet<>(partitions));
        Map<TopicPartition, Long> valid = new TopicStamps(logClient).valid(config.applicationId(), own);
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            if (!own.containsKey(partition)) {
                checkUncommitted(partition);
            }
            offsets.put(partition, of(partition, valid.get(partition), nowMs));
        }
        return offsets;
    }

    /** Throws a {@link StartFailure} if a partition must not be read without a committed offset. */
    public void checkUncommitted(TopicPartition partition) {
        if (!Profile.isKafkaStreams()) {
            known.expectNew(partition, "Or use " + Remedy.START_AGAIN);
        }
        expectReset(partition, "has committed no offset of " + partition);
    }

    /** Returns those of the start offsets that were not committed, and that depend on the time of the start. */
    public Map<TopicPartition, Long> chosenByTime(
            Map<TopicPartition, Long> start, Map<TopicPartition, Long> committed) {
        Map<TopicPartition, Long> chosen = new HashMap<>(start);
        chosen.entrySet()
                .removeIf(each -> each.getValue().equals(committed.get(each.getKey()))
                        || reset(each.getKey().topic()).kind() == OffsetReset.Kind.EARLIEST);
        return chosen;
    }

    /** Returns the start offset of a partition. The source finds out whether a committed offset is still in the log. */
    private long of(TopicPartition partition, @Nullable Long committed, long nowMs) {
        if (committed != null) {
            return committed;
        }
        expectReset(partition, "has committed no offset of " + partition);
        // All records of a new partition were written after the start, so no policy may skip them.
        return addedPartitions.contains(partition)
                ? logClient.beginningOffset(partition)
                : resetOffset(partition, nowMs);
    }

    /** Returns the policy that applies {@code auto.offset.reset} to positions that are not in the log. */
    public OutOfRangePolicy outOfRange(LongSupplier nowMs, Runnable onCreatedAgain) {
        return new OutOfRangePolicy() {
            @Override
            public long continueAt(TopicPartition partition, long position, OptionalLong truncatedAt) {
                expectReset(partition, "is at offset " + position + " of " + partition + ", which is out of range");
                long next = truncatedAt.orElseGet(() -> resetOffset(partition, nowMs.getAsLong()));
                if (next > position && isRepartition(partition.topic()) && !isProcessed(partition, next)) {
                    CappedChangelogs.onDeleted(config, partition, position, next, "which have not been processed");
                }
                countDeleted(partition, position, next);
                return next;
            }

            @Override
            public void onCreatedAgain(String topic) {
                log.warn("Topic {} has been deleted and created again; auto.offset.reset applies", topic);
                onCreatedAgain.run();
            }
        };
    }

    private boolean isRepartition(String topic) {
        String prefix = config.applicationId() + "-";
        return topic.startsWith(prefix) && topology.isRepartition(topic.substring(prefix.length()));
    }

    /** An instance that was frozen may not know yet that another one has processed and purged its records. */
    private boolean isProcessed(TopicPartition partition, long end) {
        return logClient.latestCommittedOffsets(config.applicationId()).getOrDefault(partition, 0L) >= end;
    }

    private void countDeleted(TopicPartition partition, long from, long to) {
        topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .filter(source -> source.topics().stream()
                        .anyMatch(topic -> config.exchange()
                                .topic(topology, config.applicationId(), topic)
                                .equals(partition.topic())))
                .findFirst()
                .ifPresent(source -> config.metrics()
                        .drops()
                        .addDeleted(source.name(), topology.nodeLabel(source.name()), partition, from, to));
    }

    private void expectReset(TopicPartition partition, String problem) {
        if (reset(partition.topic()).kind() == OffsetReset.Kind.NONE) {
            throw new StartFailure("Group " + config.applicationId() + " " + problem
                    + ", and auto.offset.reset=none does not allow choosing an offset; set its offsets with"
                    + " splashdam groups --reset-offsets, or use another policy");
        }
    }

    private long resetOffset(TopicPartition partition, long nowMs) {
        OffsetReset reset = reset(partition.topic());
        return switch (reset.kind()) {
            case EARLIEST -> logClient.beginningOffset(partition);
            case LATEST -> latest(partition);
            case BY_DURATION -> logClient.offsetForTime(partition, nowMs - reset.backMs());
            case NONE ->
                throw new IllegalStateException("Expected an offset reset for " + partition + ", but it has none");
        };
    }

    /** The partition may have been added while the application was stopped, so that its records were not meant. */
    private long latest(TopicPartition partition) {
        long end = logClient.endOffset(partition);
        long beginning = logClient.beginningOffset(partition);
        if (end > beginning) {
            log.warn(
                    "Application {} skips the offsets {} to {} of {}, because of auto.offset.reset=latest",
                    config.applicationId(),
                    beginning,
                    end - 1,
                    partition);
        }
        return end;
    }

    /** Returns the offset reset policy of a topic. Repartition topics are read from their beginning. */
    private OffsetReset reset(String topic) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .filter(source -> source.topics().contains(topic))
                .map(source -> source.reset() != null ? source.reset() : config.offsetReset())
                .findFirst()
                .orElse(OffsetReset.EARLIEST);
    }

    /**
     * Throws an exception if the stores contain data, but the group has no committed offsets. Reading from the
     * beginning would then count records twice. With at-least-once processing this state is allowed, because changelogs
     * may have been written before the first offsets.
     */
    public void checkCommitted(
            Set<TopicPartition> partitions, Map<TopicPartition, Long> committed, Collection<Task> tasks) {
        if (config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE
                && !partitions.isEmpty()
                && partitions.stream().noneMatch(committed::containsKey)
                && tasks.stream().anyMatch(StartOffsets::hasState)
                && partitions.stream().map(TopicPartition::topic).distinct().noneMatch(logClient::isCreatedAgain)) {
            throw unknown(partitions);
        }
    }

    /**
     * Checks the same for a task that was assigned to a group member: its stores contain data, but the group has no
     * committed offset of any of its topics.
     */
    void checkCommitted(Set<String> topics, SubTopology subTopology, StateStores stores) {
        if (config.guarantee() == ProcessingGuarantee.EXACTLY_ONCE
                && logClient.latestCommittedOffsets(config.applicationId()).keySet().stream()
                        .noneMatch(partition -> topics.contains(partition.topic())
                                || subTopology.receivedTopics().contains(partition.topic()))
                && !TaskStores.logged(subTopology).isEmpty()
                && !stores.isEmpty()
                && topics.stream().noneMatch(logClient::isCreatedAgain)) {
            throw unknown(topics);
        }
    }

    private StartFailure unknown(Set<?> inputs) {
        return new StartFailure("Group " + config.applicationId() + " has no committed offset for any of " + inputs
                + ", although it has state. The offsets have expired or were deleted."
                + " Set each offset to the first unprocessed record with `splashdam groups --reset-offsets`, or use "
                + Remedy.START_AGAIN);
    }

    private static boolean hasState(Task task) {
        StateStores opened = task.stores();
        return opened != null && !task.changelogs().isEmpty() && !opened.isEmpty();
    }
}
