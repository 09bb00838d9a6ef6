package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.RewindableSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.UnknownApplication;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.reset.Report;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.reset.TopicOwners;
import io.splashdam.pipeline.internal.task.Withdrawal.Return;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Returns applications to a savepoint (docs/internals/design/backups.md). It can be repeated. An output keeps its
 * records, and the applications that read it continue behind them:
 *
 * <pre>
 *   processed │ unread │ since the savepoint │ corrections │ copy of the unread │ new results
 *             ▲ saved offset                               ▲ restored offset
 * </pre>
 */
final class Rollback {
    private static final String KEEPS = " keeps what the undone version has written, unless new results replace it: ";

    private final Cluster cluster;
    private final Request request;
    private final RollbackOperation operation;
    private final PartGraph graph;
    private final List<Part> applications;
    private final Copier copier;
    private final Manifest manifest;
    private final OpenLetters letters;
    private final Journal journal = Journal.empty();
    private final Report report = new Report();

    /** The outputs that have changed since the savepoint. */
    private final Map<String, Manifest.Output> changed = new TreeMap<>();

    /** The saved dead letters that are written again, by their topics. */
    private final Map<String, Manifest.RecordFile> reopened = new TreeMap<>();

    private final List<LaterLetters> laterLetters = new ArrayList<>();

    /** The sinks whose targets can keep results of the undone version. */
    private final Set<String> uncorrected = new TreeSet<>();

    Rollback(Request request, RollbackOperation operation) {
        Location directory = operation.directory();
        DirectoryArchive archive = new DirectoryArchive(directory);
        archive.expectDirectory();
        this.cluster = request.cluster();
        this.request = request;
        this.operation = operation;
        this.graph = request.graphWithAnnouncedOutputs();
        this.applications = graph.parts(Part::isApplication);
        this.copier = new Copier(cluster, archive, request.progress());
        copier.progress().accept("verifying " + directory);
        this.manifest = copier.archive().verify();
        this.letters = new OpenLetters(copier, Set.of());
    }

    ResetReport run() {
        Set<String> ids = applications.stream().map(Part::id).collect(Collectors.toCollection(TreeSet::new));
        if (!ids.equals(manifest.applications().keySet())) {
            throw new PipelineException(
                    Reason.INVALID,
                    copier.archive() + " has the applications "
                            + manifest.applications().keySet() + ", and not " + ids
                            + "; use the pipeline with which it was written");
        }
        try (Stopped stopped = new Stopped(request, applications)) {
            if (operation.isDryRun()) {
                plan();
                stopped.running().forEach(name -> report.note(name + " is running; stop it before the rollback"));
            } else {
                stopped.await();
                stopped.fence();
                plan();
                stopped.change(
                        ids,
                        new ResetState.PendingReturn(
                                journal.toJson(), operation.directory().toString()),
                        this::change);
            }
        }
        return report.build(true);
    }

    private void plan() {
        manifest.applications()
                .keySet()
                .forEach(id -> journal.addPending(cluster.application(id).state()));
        Stream.concat(operation.kept().stream(), operation.skipped().stream())
                .filter(topic -> !manifest.outputs().containsKey(topic))
                .forEach(topic -> {
                    throw new PipelineException(
                            Reason.NOT_FOUND,
                            "topic " + topic + " is none of the saved outputs "
                                    + manifest.outputs().keySet());
                });
        manifest.outputs().forEach(this::planOutput);
        manifest.letters().forEach(this::planLetters);
        planLaterLetters();
        var owners = new TopicOwners(cluster, graph, journal);
        applications.forEach(
                part -> planApplication(part, owners.internalTopics(part).own()));
        graph.parts(part -> !part.isApplication()).forEach(this::planConnector);
        request.groupsBesides(graph.parts()).stream()
                .filter(group -> !Collections.disjoint(cluster.topicsReadByOther(group), changed.keySet()))
                .forEach(group -> report.note(
                        "group " + group + " also reads the outputs, and gets the results since the savepoint again"));
        cluster.shareGroupsReading(changed.keySet())
                .keySet()
                .forEach(
                        group -> report.note(
                                "share group " + group
                                        + " also reads the outputs, and gets the corrections and the results since the savepoint as new work"));
    }

    private void planOutput(String topic, Manifest.Output output) {
        List<Long> ends = cluster.ends(topic);
        if (operation.kept().contains(topic)
                || (isSameTopic(topic)
                        && ends.equals(output.ends())
                        && hasSameReturns(topic, output)
                        && !hasLetters(topic)
                        && firstLost(topic).isEmpty())) {
            report.step("keep output", topic, "its records stay, and new results follow them");
            return;
        }
        if (ends.size() < output.ends().size()) {
            throw new PipelineException(
                    Reason.NOT_FOUND,
                    "topic " + topic + " is missing or has lost partitions; create it with "
                            + output.ends().size() + " partitions");
        }
        if (graph.mayHaveInput(topic) && !operation.skipped().contains(topic)) {
            throw new PipelineException(
                    Reason.INVALID,
                    "topic " + topic + " has results since the savepoint, but may also have input; add "
                            + PipelineRemedies.skipTopic(topic) + ", which loses that input, or "
                            + PipelineRemedies.keepTopic(topic) + ", whose readers then get the results twice");
        }
        changed.put(topic, output);
        if (output.content() != null) {
            report.step("correct output", topic, "each key that has changed gets its saved value, or a tombstone");
        } else {
            report.step("keep output", topic, "the records since the savepoint stay, and the new results follow them");
        }
        if (output.unread() != null) {
            report.step(
                    "skip records",
                    topic,
                    "the applications skip those since the savepoint; "
                            + output.unread().records() + " unread ones are written again");
        }
        boolean hasSink = graph.readersOf(topic).stream().anyMatch(Part::isSink);
        if (output.content() != null || output.unread() != null || hasSink) {
            report.note("what other producers have written to topic " + topic
                    + " since the savepoint is undone too, unless you add " + PipelineRemedies.keepTopic(topic));
        }
    }

    /** The readers of an output have seen its dead letters, so they must skip the copies. */
    private boolean hasLetters(String topic) {
        Manifest.RecordFile saved = manifest.letters().get(topic);
        return saved != null && saved.records() > 0 && !graph.readersOf(topic).isEmpty();
    }

    private void planLetters(String topic, Manifest.RecordFile saved) {
        long count = letters.count(saved, changed.keySet());
        if (count > 0) {
            reopened.put(topic, saved);
            reportLetters(topic, count + " dead letters were open at the savepoint");
        }
    }

    private void planLaterLetters() {
        Map<String, List<Long>> undone = new HashMap<>();
        changed.forEach((topic, output) -> {
            undone.put(manifest.topicIds().getOrDefault(topic, ""), output.ends());
            if (isSameTopic(topic)) {
                undone.put(topic, output.ends());
            } else {
                undone.put(cluster.logClient().topicId(topic), List.of());
            }
        });
        if (undone.isEmpty()) {
            return;
        }
        for (String topic : letters.topicsOf(graph)) {
            var later = new LaterLetters(copier, graph.id(), topic, savedLetterEnds(topic), undone);
            laterLetters.add(later);
            if (later.neededCount() > 0) {
                reportLetters(
                        topic, later.neededCount() + " dead letters of sinks have results from before the savepoint");
            }
            if (later.obsoleteCount() > 0) {
                report.step(
                        "dismiss letters", topic, later.obsoleteCount() + " dead letters of sinks have undone results");
            }
        }
    }

    /** A savepoint without these ends cannot tell which letters have followed it, so none is opened again. */
    private List<Long> savedLetterEnds(String topic) {
        Map<String, List<Long>> saved = manifest.letterEnds();
        if (saved == null) {
            return cluster.ends(topic);
        }
        return isSameTopic(topic) ? saved.getOrDefault(topic, List.of()) : List.of();
    }

    private void reportLetters(String topic, String which) {
        report.step("write letters", topic, which + ", and are open again");
        report.note("replays since the savepoint are undone, so replay the open dead letters of " + topic);
    }

    /** A rollback to another savepoint can have withdrawn records without changing the end offsets. */
    private boolean hasSameReturns(String topic, Manifest.Output output) {
        List<List<Return>> present = request.withdrawal()
                .returns(cluster.logClient().topicId(topic), output.ends().size());
        return IntStream.range(0, present.size())
                .allMatch(number -> present.get(number).equals(output.returnsIn(number)));
    }

    private void planApplication(Part part, Set<String> present) {
        Manifest.Application saved =
                Objects.requireNonNull(manifest.applications().get(part.id()));
        present.remove(part.id() + StoredApplication.DEFINITIONS);
        present.removeAll(saved.topics().keySet());
        present.forEach(topic -> report.step("delete topic", topic, "internal topic of " + part.id()));
        saved.topics()
                .forEach((topic, internal) ->
                        report.step("restore topic", topic, internal.records().records() + " records"));
        present.addAll(saved.topics().keySet());
        journal.deleted().put(part.id(), present);
        // The inputs of other versions of the program may be gone.
        Predicate<Manifest.Offset> isNeeded = each -> part.inputs().contains(each.topic())
                || present.contains(each.topic())
                || part instanceof UnknownApplication;
        saved.offsets().removeIf(isNeeded.negate().and(each -> !isSameTopic(each.topic())));
        saved.offsets().stream()
                .filter(isNeeded)
                .filter(each -> !present.contains(each.topic()) && !changed.containsKey(each.topic()))
                .collect(Collectors.groupingBy(
                        Manifest.Offset::topic,
                        TreeMap::new,
                        Collectors.mapping(each -> each.commit().offset(), Collectors.toList())))
                .forEach((topic, offsets) -> {
                    expectInput(topic);
                    report.step(
                            "set offsets",
                            part.id(),
                            topic + " from " + offsets + ", as at " + Instant.ofEpochSecond(manifest.timeMs() / 1000));
                });
        report.noteUnsavedStores(part.id(), saved.definitions(), "a rollback");
        if (part.hasUnknownOutputs()) {
            report.note(
                    part.key()
                            + " may have further outputs, which keep their records and get the results since the savepoint again");
        }
    }

    private void expectInput(String topic) {
        String problem = isSameTopic(topic)
                ? firstLost(topic)
                        .map(input -> input + " no longer has all records since the savepoint")
                        .orElse("")
                : "topic " + topic + " has been deleted since the savepoint, or is in another cluster";
        if (!problem.isEmpty()) {
            throw new PipelineException(Reason.CONFLICT, problem + "; use a later savepoint, or " + Remedy.START_AGAIN);
        }
    }

    private boolean isSameTopic(String topic) {
        return cluster.logClient().topicId(topic).equals(manifest.topicIds().get(topic));
    }

    /** Returns a partition in which a saved offset is out of range. */
    private Optional<TopicPartition> firstLost(String topic) {
        List<Long> ends = cluster.ends(topic);
        return manifest.offsetsIn(topic)
                .filter(each -> each.commit().offset() < cluster.logClient().beginningOffset(each.input())
                        || each.commit().offset() > ends.get(each.partition()))
                .map(Manifest.Offset::input)
                .findFirst();
    }

    private void planConnector(Part part) {
        List<String> topics =
                changed.keySet().stream().filter(part.inputs()::contains).toList();
        if (topics.isEmpty()) {
            report.step("keep", part.key(), "it continues at its position");
        }
        for (String topic : topics) {
            Manifest.Output output = Objects.requireNonNull(changed.get(topic));
            SinkConnector sink = part.sink();
            if (sink instanceof RewindableSinkConnector) {
                report.step(
                        "correct files",
                        part.key(),
                        "at its next start, it sets aside what it has written of " + topic + " since the savepoint");
            } else if (sink instanceof KeyedSinkConnector keyed && output.keyFields() != null && upserts(keyed)) {
                report.step("write again", part.key(), topic + " with its corrections");
                noteKeptRows(part, topic, output);
                continue;
            } else {
                report.step("write again", part.key(), topic);
                uncorrected.add(part.key());
                report.note(part.key() + KEEPS + "the records of " + topic
                        + (isSameTopic(topic)
                                ? " from the offsets " + output.ends() + " to before " + cluster.ends(topic)
                                : " since the savepoint")
                        + ". Remove them from its target"
                        + (sink == null ? " when it has caught up" : "; it skips those that it has not written yet"));
            }
            if (!isSameTopic(topic)) {
                report.note(part.key() + " cannot write the results before the savepoint again, because topic " + topic
                        + " has been emptied since; if its target lacks them, use " + Remedy.RECALCULATE);
            }
        }
    }

    private static boolean upserts(KeyedSinkConnector sink) {
        try {
            return sink.keyFields().isPresent();
        } catch (IOException e) {
            // A rollback must not need the database. The savepoint has found a table with a key.
            return true;
        }
    }

    private void noteKeptRows(Part part, String topic, Manifest.Output output) {
        String kept = correct(topic, output, true, true);
        if (!kept.isEmpty()) {
            uncorrected.add(part.key());
            report.note(part.key() + KEEPS + "the rows " + kept
                    + ". Their earlier records may have expired, or they are not plain JSON;"
                    + " delete those that are new before the next start");
        }
        if (!isSameTopic(topic) || cluster.hasExpired(topic, output.ends())) {
            uncorrected.add(part.key());
            report.note(part.key() + KEEPS + "the rows whose records have been deleted from " + topic
                    + " since the savepoint");
        }
    }

    private String correct(String topic, Manifest.Output output, boolean isOfRows, boolean isDryRun) {
        boolean hasUnorderedKeys = graph.formatsOf(topic).hasUnorderedKeys();
        return new Corrections(copier, topic, output, isOfRows, isDryRun, hasUnorderedKeys)
                .write(isSameTopic(topic), manifest.timeMs());
    }

    private void change() {
        laterLetters.forEach(LaterLetters::dismiss);
        manifest.applications().forEach((id, saved) -> {
            cluster.delete(journal.deleted().getOrDefault(id, Set.of()));
            copier.installTopics(id, saved);
        });
        // The letters name the new topics, and precede the corrections of their own topic.
        reopened.forEach((topic, saved) -> letters.restore(topic, saved, changed.keySet()));
        laterLetters.forEach(LaterLetters::reopen);
        Map<String, List<Long>> copies = new HashMap<>();
        changed.forEach((topic, output) -> {
            List<Long> undoneEnds = cluster.ends(topic);
            // A sink that starts after an interrupted return must already skip the undone results.
            withdraw(topic, output, undoneEnds);
            if (output.keyFields() != null) {
                correct(topic, output, true, false);
            }
            if (output.content() != null && (output.keyFields() == null || cluster.isCompacted(topic))) {
                correct(topic, output, false, false);
            }
            if (output.unread() != null) {
                copies.put(topic, copier.append(topic, output.unread(), false));
            }
            withdraw(topic, output, undoneEnds);
        });
        manifest.applications().forEach((id, saved) -> {
            Set<String> deleted = journal.deleted().getOrDefault(id, Set.of());
            Map<TopicPartition, Commit> offsets = new HashMap<>();
            // These remain for the partitions that only a later run has read.
            for (TopicPartition input : cluster.logClient().committedOffsets(id).keySet()) {
                if (!deleted.contains(input.topic())) {
                    List<Long> copy = copies.get(input.topic());
                    offsets.put(input, Commit.at(copy == null ? 0 : copy.get(input.partition())));
                }
            }
            for (Manifest.Offset each : saved.offsets()) {
                List<Long> copy = copies.get(each.topic());
                long first = copy == null ? 0 : copy.get(each.partition());
                offsets.put(
                        each.input(),
                        copy == null && !deleted.contains(each.topic())
                                ? each.commit()
                                : StoredApplication.inCopy(
                                        Objects.requireNonNull(each.inCopy()), index -> first + index));
            }
            copier.installProgress(id, saved, offsets);
        });
        rollBackProvenance();
    }

    /** An output that has been created again, as by a recalculation, lacks the results from before the savepoint. */
    private void rollBackProvenance() {
        Metadata records = new PipelineRecords(cluster.logClient(), request.pipelineId()).read();
        manifest.provenance().forEach((key, entry) -> records.put(Provenance.TYPE, key, entry));
        var undone = new io.splashdam.pipeline.internal.provenance.Reason(
                Cause.STALE, "its target still has results that a rollback has undone, unless they were removed");
        records.update(Provenance.TYPE, uncorrected, (key, entry) -> entry.with(undone));
        for (String topic : changed.keySet()) {
            if (!isSameTopic(topic)) {
                var reason = new io.splashdam.pipeline.internal.provenance.Reason(
                        Cause.STALE,
                        "topic " + topic + " has been emptied since the savepoint to which it has returned");
                List<String> writers = applications.stream()
                        .filter(part -> part.outputs().contains(topic))
                        .map(Part::key)
                        .toList();
                records.update(Provenance.TYPE, writers, (key, entry) -> entry.with(reason));
            }
        }
        records.write();
    }

    /** Withdraws all records since the savepoint. Of the older ones, those are withdrawn that were so at the savepoint. */
    private void withdraw(String topic, Manifest.Output output, List<Long> undoneEnds) {
        boolean isSameTopic = isSameTopic(topic);
        List<Long> ends = cluster.ends(topic);
        List<List<Return>> returns = new ArrayList<>();
        for (int number = 0; number < undoneEnds.size(); number++) {
            List<Return> ofPartition = new ArrayList<>(isSameTopic ? output.returnsIn(number) : List.of());
            ofPartition.add(new Return(isSameTopic ? output.end(number) : 0, undoneEnds.get(number), ends.get(number)));
            returns.add(ofPartition);
        }
        request.withdrawal().replace(cluster.logClient().topicId(topic), returns);
    }
}
