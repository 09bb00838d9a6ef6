package io.splashdam.pipeline.internal.move;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.connector.RewindableSinkConnector;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.Arrival;
import io.splashdam.pipeline.internal.metadata.Departure;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.move.PartitionWriter.Writers;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.runtime.OwnRetention;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Moves a stopped pipeline to another cluster (docs/internals/design/backups.md). At no time can it start on both logs.
 * A repetition copies everything again, because the old log may have been used in between. Used once, by one thread.
 *
 * <pre>
 *               check ─► Arrival ─► topics, records, offsets ─► Departure ─► targets ─► Arrival is complete
 *   old log     may run ────────────────────────────────────────┤
 *   new log                                                                             ├─ may run
 * </pre>
 */
final class Move {
    private static final int MAX_REQUEST_BYTES = 32 << 20;

    private final Request request;
    private final MoveOperation operation;
    private final PartGraph graph;
    private final Cluster source;
    private final PipelineRecords records;
    private final Destination destination;
    private final Report report = new Report();
    private final List<TopicCopy> copies = new ArrayList<>();

    Move(Request request, MoveOperation operation, Cluster target) {
        this.request = request;
        this.operation = operation;
        this.graph = request.graph();
        this.source = request.cluster();
        this.records = new PipelineRecords(source.logClient(), graph.id());
        this.destination =
                new Destination(target, graph.id(), source.logClient().logId());
    }

    ResetReport run() {
        if (hasMoved()) {
            report.note("pipeline " + graph.id() + " has already moved to this cluster");
            return report.build(false);
        }
        try (Stopped stopped = new Stopped(request, graph.parts())) {
            if (operation.isDryRun()) {
                stopped.running().forEach(name -> report.note(name + " is running; stop it before the move"));
            } else {
                stopped.await();
                stopped.fence();
            }
            move(stopped);
        }
        return report.build(true);
    }

    /** Returns true if this move is complete. Fails if the pipeline is not in the old log. */
    private boolean hasMoved() {
        String clusterId = destination.cluster().logClient().logId();
        if (clusterId.equals(source.logClient().logId())) {
            throw new PipelineException(
                    Reason.INVALID,
                    "the old log and the new cluster are the same; name the log on which the pipeline has run so far");
        }
        if (!source.topics().contains(records.topic())
                && graph.applications().stream()
                        .allMatch(part -> source.topicsReadBy(part.id()).isEmpty())) {
            throw new PipelineException(
                    Reason.NOT_FOUND,
                    "pipeline " + graph.id() + " has never run on this log, so there is nothing to move");
        }
        Optional<Departure> departure = Departure.in(records.read());
        if (departure.isPresent() && !(departure.get().clusterId().equals(clusterId) && destination.hasBegun())) {
            throw departure.get().refusal(graph.id());
        }
        Arrival.in(records.read())
                .flatMap(arrival -> arrival.refusal(graph.id()))
                .ifPresent(refusal -> {
                    throw refusal;
                });
        return departure.isPresent() && destination.isComplete();
    }

    private void move(Stopped stopped) {
        Inventory inventory = new Inventory(request, records, operation.topics());
        Groups groups = new Groups(request, inventory, operation.skippedGroups());
        expectNothingPending(inventory, groups);
        destination.expectFree(inventory.topics(), groups);
        var targets = new Targets(graph.sinks(), new TargetOwner(records), new TargetOwner(destination.records()));
        Translation translation = read(inventory, groups);
        groups.plan(report, translation);
        targets.plan(report);
        report.step("close old log", graph.id(), "the pipeline no longer starts there");
        noteWhatStays(inventory);
        if (operation.isDryRun()) {
            return;
        }
        copy(inventory, groups, translation);
        // The first check leaves the old log usable. The second one finds an instance that has started just before the
        // Departure.
        expectUnchanged(stopped, groups);
        records.put(
                Departure.TYPE,
                RecordType.SINGLE,
                new Departure(destination.cluster().logClient().logId()));
        expectUnchanged(stopped, groups);
        targets.handOver();
        destination.complete();
    }

    private void expectNothingPending(Inventory inventory, Groups groups) {
        graph.applications().forEach(part -> source.application(part.id()).expectNothingPending());
        for (String topic : inventory.topics()) {
            if (new InputTopic(source, graph.id(), topic).isBeingRewritten()) {
                throw new PipelineException(
                        Reason.CONFLICT,
                        "a recalculation was interrupted while it rewrote topic " + topic + "; repeat "
                                + Remedy.RECALCULATE + " before the move");
            }
        }
        for (String group : groups.running()) {
            String text = "group " + group + " has members; stop them, or add " + PipelineRemedies.skipGroup(group);
            if (!operation.isDryRun()) {
                throw new PipelineException(Reason.CONFLICT, text);
            }
            report.note(text);
        }
    }

    private Translation read(Inventory inventory, Groups groups) {
        var retention = new OwnRetention(Objects.requireNonNull(request.definition()), source.logClient());
        inventory.topics().forEach(topic -> copies.add(new TopicCopy(request, topic, retention)));
        for (TopicCopy copy : copies) {
            if (inventory.ownerOf(copy.name()).isPresent() && !groups.readTopic(copy.name())) {
                copy.count();
            } else {
                copy.place(hasRewindableReturns(copy) ? any -> 0 : groups::firstUnreadByParts, groups::firstUnread);
            }
            copy.plan(report, System.currentTimeMillis());
        }
        return new Translation(copies);
    }

    /**
     * The target of such a sink stores the withdrawn offsets, and may be rewound to any earlier offset
     * (docs/internals/design/files.md).
     */
    private boolean hasRewindableReturns(TopicCopy copy) {
        return graph.readersOf(copy.name()).stream().anyMatch(part -> part.sink() instanceof RewindableSinkConnector)
                && request.withdrawal().returns(copy.originalId(), copy.partitionCount()).stream()
                        .anyMatch(returns -> !returns.isEmpty());
    }

    private void noteWhatStays(Inventory inventory) {
        graph.applications()
                .forEach(part -> report.noteUnsavedStores(
                        part.id(), source.application(part.id()).definitions(), "the move"));
        for (String topic : graph.topicsRead()) {
            if (graph.allWritersOf(topic).isEmpty()) {
                report.note("other programs write topic " + topic
                        + "; stop them before the move, and start them with the new cluster after it");
            }
        }
        List<String> staying = inventory.stayingTopics();
        if (!staying.isEmpty()) {
            report.note("the topics " + staying + " stay in the old log; to move one of them, add "
                    + PipelineRemedies.moveTopic(staying.get(0)));
        }
        if (Objects.requireNonNull(request.definition()).settings().broker().containsKey("schemas.listener")) {
            report.note("the schemas stay in the old log, and the records need their ids; keep its broker running as"
                    + " the registry, and set schema.registry.url");
        }
    }

    private void copy(Inventory inventory, Groups groups, Translation translation) {
        LogClient log = destination.cluster().logClient();
        // The limit of each topic still applies.
        log.allowRecordsOf(MAX_REQUEST_BYTES);
        destination.begin(groups.ids());
        if (destination.replicationFactor() == 1) {
            report.note(
                    "the new topics have one replica, unless they declare more; `splashdam reassign` adds replicas");
        }
        // All topics are created first, so that a missing permission is noticed early.
        for (TopicCopy copy : copies) {
            request.progress().accept("creating " + copy.name());
            Map<String, String> ids = Arrival.firstTopicIds(records.read(), Map.of(copy.name(), copy.originalId()));
            translation.onCreated(copy, destination.create(copy, Objects.requireNonNull(ids.get(copy.name()))));
        }
        try (OutputTransaction plain = OutputTransaction.atLeastOnce(log, graph.id(), "move");
                OutputTransaction transaction = log.transaction(graph.id(), "move")) {
            transaction.open();
            for (TopicCopy copy : copies) {
                copy.write(
                        new Writers(log, plain, transaction),
                        inventory
                                .ownerOf(copy.name())
                                .map(owner -> translation.ofInternalTopic(copy.name(), owner))
                                .orElse(translation.ofHistory(groups::firstUnprocessed)));
            }
        }
        request.progress().accept("setting offsets");
        translation.copyRecords(records, destination);
        groups.write(destination.cluster(), translation);
    }

    private void expectUnchanged(Stopped stopped, Groups groups) {
        List<String> changed = new ArrayList<>(stopped.running());
        copies.stream().filter(TopicCopy::hasChanged).forEach(copy -> changed.add("topic " + copy.name()));
        groups.changed().forEach(id -> changed.add("group " + id));
        if (!changed.isEmpty()) {
            throw new PipelineException(
                    Reason.CONFLICT,
                    "the old log was used during the move: " + String.join(", ", changed)
                            + "; stop all its clients, and repeat " + PipelineRemedies.move());
        }
    }
}
