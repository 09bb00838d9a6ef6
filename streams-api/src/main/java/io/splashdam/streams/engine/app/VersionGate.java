package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.log.GroupMembers;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps an instance from starting while instances with other stages run (docs/internals/design/topology-changes.md).
 * Those would read and write other topics and stores under the same task ids.
 *
 * <p>The gate only looks at the groups of the application. If two versions pass it at the same moment, the coordinator refuses
 * the second one, because of its {@link GroupVersion}.
 *
 * <p>One thread at a time looks. Any thread may read the results.
 */
public final class VersionGate {
    private final String applicationId;
    private final LogClient logClient;

    /** Instances without a digest cannot take over a task with timers. */
    private final boolean hasTimers;

    private final Set<String> forbiddenGroups = new HashSet<>();
    private volatile GroupVersion version;
    private volatile String waitReason = "";

    /** Says whether a version may start. The constants are in the order of their precedence. */
    public enum Turn {
        /** No other version runs. */
        OPEN,
        /** A rebalance hides the version of a group. */
        UNDECIDED,
        /** Another version runs. */
        TAKEN;

        /** Returns the time until the next look. */
        public Duration pause() {
            return Duration.ofMillis(this == TAKEN ? 500 : 25);
        }

        public Turn and(Turn other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    VersionGate(ProcessorTopology topology, InstanceContext context) {
        this.applicationId = context.applicationId();
        this.logClient = context.logClient();
        this.hasTimers = topology.hasTimers();
        // Programs for Kafka Streams have no state for waiting, and rely on its rules for rolling deploys.
        this.version = Profile.isKafkaStreams() ? GroupVersion.NONE : GroupVersion.of(stages(topology));
    }

    /** Leaves out the operators, whose order may differ between processes if the program iterates over a hash set. */
    private static String stages(ProcessorTopology topology) {
        return topology.subTopologies().stream().map(VersionGate::stage).collect(Collectors.joining("\n"));
    }

    private static String stage(SubTopology stage) {
        Stream<String> inputs = stage.sources().stream()
                .flatMap(source -> source.pattern() == null
                        ? source.topics().stream().map(topic -> "reads " + topic)
                        : Stream.of("matches " + source.pattern()));
        Stream<String> outputs = stage.sinks().stream()
                .filter(sink -> sink.topicExtractor() == null)
                .map(sink -> "writes " + sink.topic());
        Stream<String> stores = stage.stores().stream()
                .map(store -> "stores " + store.storedName() + " "
                        + store.shape().kind() + " " + store.shape().retentionMs());
        Stream<String> formats =
                stage.hasTimers() ? Stream.of("timers of format " + OperatorTimes.FORMAT_OF_TIMERS) : Stream.empty();
        return Stream.of(inputs, outputs, stores, formats)
                .flatMap(each -> each)
                .distinct()
                .sorted()
                .collect(Collectors.joining(",", stage.id() + ":", ""));
    }

    /** Returns the version with which the instance joins its group. */
    public GroupVersion version() {
        return version;
    }

    /**
     * Looks at the instances that run now.
     *
     * @param processId is called only during a rebalance
     * @throws LogAccessFailure if the application runs in the process of its broker
     */
    Turn look(Supplier<String> processId) {
        if (version.digest().isEmpty() || !logClient.hasGroups()) {
            return Turn.OPEN;
        }
        if (membersOf(LogClient.presenceGroup(applicationId)).isEmbedded()) {
            throw inBroker("Application " + applicationId);
        }
        List<GroupMembers> groups = Stream.of(applicationId, LogClient.electionGroup(applicationId))
                .map(this::membersOf)
                .filter(members -> !members.isEmpty())
                .toList();
        boolean hasUnversioned = groups.stream().anyMatch(members -> GroupVersion.isUnversioned(members.protocol()));
        version = new GroupVersion(version.digest(), hasUnversioned && !hasTimers);
        return groups.stream().map(members -> turnIn(members, processId)).reduce(Turn.OPEN, Turn::and);
    }

    private Turn turnIn(GroupMembers members, Supplier<String> processId) {
        if (!members.protocol().isEmpty()) {
            return version.isExcludedBy(members.protocol()) ? Turn.TAKEN : Turn.OPEN;
        }
        // A rebalance that waits for the predecessor of this instance would last until the end of that session.
        return Collections.disjoint(members.instanceIds(), logClient.instanceIdsOf(applicationId, processId.get()))
                ? Turn.UNDECIDED
                : Turn.OPEN;
    }

    /** An instance cannot join a group that it may not describe. Brokers log each refusal, so the request is not repeated. */
    private GroupMembers membersOf(String group) {
        GroupMembers members = forbiddenGroups.contains(group) ? null : logClient.membersOf(group);
        if (members == null) {
            forbiddenGroups.add(group);
            return GroupMembers.NONE;
        }
        return members;
    }

    /** Looks until the result is known, and returns true if another version runs. */
    boolean isTaken(Supplier<String> processId) {
        Turn turn = look(processId);
        while (turn == Turn.UNDECIDED) {
            pause(turn);
            turn = look(processId);
        }
        return turn == Turn.TAKEN;
    }

    /** Waits until no other version runs. An interrupt ends the wait with a {@link LogAccessFailure}. */
    void awaitOpen(Supplier<String> processId) {
        do {
            pause(Turn.TAKEN);
        } while (isTaken(processId));
    }

    private void pause(Turn turn) {
        try {
            Thread.sleep(turn.pause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LogAccessFailure("Interrupted while waiting for the other instances of " + applicationId, e);
        }
    }

    /** Sets the text that probes show while the instance waits. An empty text ends that. */
    public void showWait(String reason) {
        waitReason = reason;
    }

    /** Returns the text of {@link #showWait}. */
    public String waitReason() {
        return waitReason;
    }

    /** Explains why an application or a pipeline waits. */
    public static String explainWait(String subject) {
        return subject + " waits, because another version of it runs with other stages, topics or stores."
                + " It takes over when all processes of that version have stopped";
    }

    /** Returns the refusal for an application or a pipeline that would fence the one in the process of its broker. */
    public static LogAccessFailure inBroker(String subject) {
        return LogAccessFailure.otherInstance(
                subject + " runs in the process of its broker, and cannot share its work from there. For several"
                        + " processes, start the broker separately, and connect all of them to it",
                null);
    }
}
