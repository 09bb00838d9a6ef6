package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.metadata.Arrival;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Creates topics on the cluster to which a pipeline moves. Each name is recorded in the {@link Arrival} before it is used, so a
 * repetition can tell its own topics and groups from those of others. Used by one thread.
 */
final class Destination {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final Cluster cluster;
    private final LogClient log;
    private final PipelineRecords records;
    private final boolean hasBegun;
    private Arrival arrival;

    /** @param sourceId the id of the cluster that the pipeline leaves */
    Destination(Cluster cluster, String pipelineId, String sourceId) {
        this.cluster = cluster;
        this.log = cluster.logClient();
        this.records = new PipelineRecords(log, pipelineId);
        var stored = Arrival.in(records.read()).filter(each -> each.clusterId().equals(sourceId));
        this.hasBegun = stored.isPresent();
        this.arrival = stored.orElse(new Arrival(sourceId, Map.of(), Set.of(), false));
    }

    Cluster cluster() {
        return cluster;
    }

    PipelineRecords records() {
        return records;
    }

    /** Returns true if an earlier command has begun to move the pipeline here, from the same log. */
    boolean hasBegun() {
        return hasBegun;
    }

    boolean isComplete() {
        return arrival.isComplete();
    }

    /** Refuses all topics and groups that exist, unless an unfinished attempt of this move has created them. */
    void expectFree(Collection<String> topics, Groups groups) {
        List<String> taken = new ArrayList<>();
        if (isComplete() || (!hasBegun && log.hasRecords(records.topic()))) {
            taken.add("topic " + records.topic());
        }
        topics.stream().filter(this::isTaken).forEach(topic -> taken.add("topic " + topic));
        Set<String> existing = new TreeSet<>(cluster.admin().groups().keySet());
        existing.addAll(cluster.admin().shareGroups().keySet());
        existing.retainAll(groups.ids());
        existing.removeIf(group -> !isComplete() && arrival.groups().contains(group));
        existing.forEach(group -> taken.add("group " + group));
        if (!taken.isEmpty()) {
            throw refusal(
                    taken, existing.stream().filter(groups::isOfOtherProgram).toList());
        }
    }

    /** A move that was killed while it created a topic has not recorded the id, and has written nothing to the topic. */
    private boolean isTaken(String topic) {
        if (log.partitionCount(topic) < 0) {
            return false;
        }
        Arrival.Topic own = isComplete() ? null : arrival.topics().get(topic);
        return own == null
                || (own.id().isEmpty()
                        ? cluster.ends(topic).stream().anyMatch(end -> end > 0)
                        : !own.id().equals(log.topicId(topic)));
    }

    private static PipelineException refusal(List<String> taken, List<String> otherGroups) {
        String skips = otherGroups.stream()
                .map(group -> PipelineRemedies.skipGroup(group).toString())
                .collect(Collectors.joining(" and "));
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                "the new cluster already has " + String.join(", ", taken)
                        + ", and a move overwrites nothing. Delete what nobody needs there"
                        + (skips.isEmpty() ? "" : ", or leave the groups of other programs out with " + skips));
    }

    /** Blocks the pipeline on this cluster, and deletes the topics of an earlier attempt. */
    void begin(Set<String> groups) {
        Set<String> all = new TreeSet<>(arrival.groups());
        all.addAll(groups);
        store(new Arrival(arrival.clusterId(), arrival.topics(), all, false));
        Set<String> own = new TreeSet<>(arrival.topics().keySet());
        own.removeIf(this::isTaken);
        cluster.delete(own);
    }

    /** Creates the copy of a topic, and returns its id. */
    String create(TopicCopy copy, String firstId) {
        String name = copy.name();
        if (isTaken(name)) {
            throw refusal(List.of("topic " + name), List.of());
        }
        Arrival.Topic deleted = arrival.topics().getOrDefault(name, new Arrival.Topic("", firstId));
        store(arrival.with(name, new Arrival.Topic("", firstId)));
        CopiedSettings settings = copy.settingsOn(BrokerRetention.of(log, records.pipelineId()));
        Map<String, String> own = new TreeMap<>(settings.own());
        // The topic of the records has the number of replicas that the pipeline gives its new topics.
        Journal.Topic model = cluster.describe(records.topic());
        String declaredReplicas = own.remove(LogClient.REPLICATION_FACTOR);
        // Apache Kafka refuses the settings that only our brokers have.
        own.keySet().retainAll(log.topicSettings(records.topic()).keySet());
        int replicas = declaredReplicas == null ? model.replicationFactor() : Integer.parseInt(declaredReplicas);
        cluster.create(name, new Journal.Topic(copy.partitionCount(), replicas, own));
        String id = awaitId(name, deleted.id());
        store(arrival.with(name, new Arrival.Topic(id, firstId)));
        settings.missingIn(log.topicSettings(name)).forEach((key, value) -> log.setTopicSetting(name, key, value));
        return id;
    }

    /** Some brokers of a cluster learn of a new topic later than others. */
    private String awaitId(String topic, String deletedId) {
        for (long startNs = System.nanoTime(); System.nanoTime() - startNs < TIMEOUT_NS; ) {
            String id = log.topicId(topic);
            if (!id.isEmpty() && !id.equals(deletedId)) {
                return id;
            }
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
        }
        throw LogAccessFailure.timeout("the new cluster does not report the id of topic " + topic, null);
    }

    /** Returns the number of replicas that topics get, unless the pipeline declares one for them. Called after {@link #begin}. */
    int replicationFactor() {
        return cluster.describe(records.topic()).replicationFactor();
    }

    /** Lets the pipeline start on this cluster. */
    void complete() {
        store(new Arrival(arrival.clusterId(), arrival.topics(), arrival.groups(), true));
    }

    private void store(Arrival next) {
        records.put(Arrival.TYPE, RecordType.SINGLE, next);
        arrival = next;
    }
}
