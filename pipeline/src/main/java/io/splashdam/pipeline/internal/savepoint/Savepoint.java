package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.InternalTopics;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Start;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.reset.TopicOwners;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies the state and the offsets of stopped applications to a directory (docs/internals/design/backups.md). Changes
 * nothing in the log.
 */
final class Savepoint {
    private final Cluster cluster;
    private final PartGraph graph;
    private final Set<String> outputs;
    private final Copier copier;
    private final Manifest manifest = new Manifest(
            System.currentTimeMillis(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>());
    private final Report report = new Report();

    private Savepoint(Copier copier, PartGraph graph) {
        this.cluster = copier.cluster();
        this.graph = graph;
        this.outputs = graph.only(Part::isApplication).topicsWritten();
        this.copier = copier;
    }

    /** Writes a savepoint of all applications. */
    static ResetReport write(Request request, Location directory) {
        Cluster cluster = request.cluster();
        PartGraph graph = request.graphWithAnnouncedOutputs();
        if (graph.parts(Part::isApplication).stream()
                .allMatch(part -> cluster.topicsReadBy(part.id()).isEmpty())) {
            throw new PipelineException(
                    Reason.NOT_FOUND,
                    "no application of " + request.pipelineId()
                            + " has committed offsets here, so there is nothing to save");
        }
        DirectoryArchive archive = new DirectoryArchive(directory);
        Savepoint savepoint = new Savepoint(new Copier(cluster, archive, request.progress()), graph);
        try (Stopped stopped = new Stopped(request, graph.parts(Part::isApplication))) {
            stopped.await();
            archive.prepare();
            savepoint.saveProvenance(request.pipelineId());

            archive.complete(stopped.read(() -> savepoint.save(request.withdrawal())));
        }
        return savepoint.report.build(true);
    }

    private void saveProvenance(String pipelineId) {
        Map<String, Provenance> entries =
                new PipelineRecords(cluster.logClient(), pipelineId).read().all(Provenance.TYPE);
        entries.keySet()
                .retainAll(
                        graph.parts(Part::isApplication).stream().map(Part::key).toList());
        manifest.provenance().putAll(entries);
    }

    private Manifest save(Withdrawal withdrawal) {
        var owners = new TopicOwners(cluster, graph, Journal.empty());
        Set<String> internal = new TreeSet<>();
        for (Part part : graph.parts(Part::isApplication)) {
            InternalTopics found = owners.internalTopics(part);
            save(part, found);
            internal.addAll(found.own());
        }
        new OpenLetters(copier, internal).save(graph, outputs, manifest);
        manifest.letters().forEach((topic, file) -> {
            if (file.records() > 0) {
                report.step("save letters", topic, file.records() + " open dead letters");
            }
        });
        outputs.stream()
                .filter(cluster.topics()::contains)
                .forEach(topic ->
                        saveOutput(topic, SinkTables.keyFields(graph, topic).orElse(null), withdrawal));
        return manifest;
    }

    private void save(Part part, InternalTopics found) {
        String id = part.id();
        cluster.application(id).expectNothingPending();
        var saved = new Manifest.Application(
                cluster.application(id).definitions(), new ArrayList<>(), new TreeMap<>(), Map.of());
        if (saved.definitions().isEmpty() && !found.doubtful().isEmpty() && part instanceof UnknownApplication) {
            throw new PipelineException(
                    Reason.INVALID,
                    found.doubtful() + " may belong to " + part.key()
                            + " or to something else; name the pipeline file");
        }
        manifest.applications().put(id, saved);
        Set<String> inputs = new TreeSet<>(part.inputsWithOffsets());
        // The state may be from an earlier version of the program, with other inputs.
        cluster.topicsReadBy(id).stream()
                .filter(topic -> !found.own().contains(topic) && !outputs.contains(topic))
                .forEach(inputs::add);
        inputs.forEach(
                topic -> manifest.topicIds().put(topic, cluster.logClient().topicId(topic)));
        report.step("save offsets", id, String.join(", ", inputs));
        found.own().stream()
                .filter(topic -> StoredApplication.isRepartition(id, topic))
                .forEach(inputs::add);
        Map<TopicPartition, Commit> commits = cluster.application(id).commits();
        inputs.forEach(topic -> cluster.offsets(topic, Start.BEGINNING)
                .forEach((input, first) -> saved.offsets()
                        .add(new Manifest.Offset(
                                topic, input.partition(), commits.getOrDefault(input, Commit.at(first)), null))));
        for (String topic : found.own()) {
            if (StoredApplication.hasInternalName(id, topic)) {
                Manifest.RecordFile records = inputs.contains(topic)
                        ? saveUnread(topic, cluster.ends(topic))
                        : saveAll("save state", topic, cluster.ends(topic), (partition, offset) -> false);
                saved.topics().put(topic, new Manifest.Internal(cluster.describe(topic), records));
                cluster.application(id).noteLostWindows(topic, 0, saved.definitions());
            }
        }
        report.noteUnsavedStores(id, saved.definitions(), "a rollback");
    }

    private void saveOutput(String topic, @Nullable List<String> keyFields, Withdrawal withdrawal) {
        List<Long> ends = cluster.ends(topic);
        manifest.topicIds().put(topic, cluster.logClient().topicId(topic));
        List<List<Withdrawal.Return>> returns =
                withdrawal.returns(cluster.logClient().topicId(topic), ends.size());
        // An undone result may be newer than its correction, and must not become the saved value of its row.
        BiPredicate<Integer, Long> isUndone = (partition, offset) -> keyFields != null
                && ends.size() > 1
                && returns.get(partition).stream().anyMatch(each -> offset >= each.from() && offset < each.undoneEnd());
        manifest.outputs()
                .put(
                        topic,
                        new Manifest.Output(
                                ends,
                                keyFields != null || cluster.isCompacted(topic)
                                        ? saveAll("save output", topic, ends, isUndone)
                                        : null,
                                manifest.offsetsIn(topic).findAny().isPresent() ? saveUnread(topic, ends) : null,
                                keyFields,
                                cluster.hasExpired(topic, new InputTopic(cluster, graph.id(), topic).historyStart()),
                                returns));
    }

    private Manifest.RecordFile saveAll(
            String action, String topic, List<Long> ends, BiPredicate<Integer, Long> isLeftOut) {
        Manifest.RecordFile written = copier.archive()
                .write(file -> copier.read(topic, any -> 0, ends, (partition, offset, row) -> {
                    if (!isLeftOut.test(partition, offset)) {
                        file.accept(partition, offset, row);
                    }
                }));
        report.step(action, topic, written.records() + " records");
        return written;
    }

    /** Saves the records that are on their way between two tasks, and notes where each reader is among them. */
    private Manifest.RecordFile saveUnread(String topic, List<Long> ends) {
        // For each offset to which a commit refers, the number of records up to the next such offset.
        List<TreeMap<Long, Long>> counts =
                ends.stream().map(end -> new TreeMap<>(Map.of(end, 0L))).toList();
        manifest.offsetsIn(topic)
                .forEach(each -> StoredApplication.offsetsOf(each.commit())
                        .forEach(offset -> counts.get(each.partition()).put(offset, 0L)));
        Manifest.RecordFile written = copier.archive()
                .write(file ->
                        copier.read(topic, number -> counts.get(number).firstKey(), ends, (partition, offset, row) -> {
                            counts.get(partition).merge(counts.get(partition).floorKey(offset), 1L, Long::sum);
                            file.accept(partition, offset, row);
                        }));
        for (Manifest.Application reader : manifest.applications().values()) {
            reader.offsets()
                    .replaceAll(each -> each.topic().equals(topic) ? inCopy(each, counts.get(each.partition())) : each);
        }
        report.step("save unread", topic, written.records() + " records");
        return written;
    }

    private static Manifest.Offset inCopy(Manifest.Offset old, TreeMap<Long, Long> counts) {
        Commit moved = StoredApplication.inCopy(
                old.commit(), offset -> counts.headMap(offset).values().stream().reduce(0L, Long::sum));
        return new Manifest.Offset(old.topic(), old.partition(), old.commit(), moved);
    }
}
