package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Recalculation.Obstacle;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.provenance.Cause;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.runtime.BoundedReplay;
import io.splashdam.pipeline.internal.runtime.Failures;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication.Progress;
import java.util.ArrayList;
import java.util.Collections;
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
 * Prepares a recalculation so that its {@linkplain Recipient recipients} neither lose nor repeat a result
 * (docs/internals/design/recalculation.md). Used by one thread.
 *
 * <pre>
 *   deliver what is left ─► record the Boundary ─► reset ─► Replay: run to the boundary ─► the recipients skip ─► continue
 * </pre>
 */
final class Effects {
    private final Review review;
    private final StoredPipeline pipeline;
    private final LogClient log;
    private final Set<String> replaced;
    private final Optional<Boundary> pending;

    /** Each has only its replaced topics. */
    private final List<Recipient> recipients;

    private final Chain chain;

    /** True if results of the processed input may still wait for late records after {@link #deliver}. */
    private boolean hasHeldResults;

    /** @param replaced the topics that the recalculation writes again */
    Effects(Review review, StoredPipeline pipeline, Set<String> replaced) {
        this.review = review;
        this.pipeline = pipeline;
        this.log = pipeline.logClient();
        this.replaced = replaced;
        this.pending = replaced.isEmpty() ? Optional.empty() : Boundary.read(pipeline.records());
        this.recipients = recipients(review, replaced, pipeline.cluster().shareGroupsReading(replaced));
        this.chain = new Chain(review, recipients, log);
    }

    /** Returns the recipients of some topics, with only these topics. */
    static List<Recipient> recipients(Review review, Set<String> topics, Map<String, Set<String>> shareGroups) {
        Stream<Recipient> sinks = review.graph().parts().stream()
                .filter(part -> !Collections.disjoint(part.inputs(), topics))
                .filter(part -> Recipient.isRecipient(part, review))
                .map(sink -> Recipient.of(sink, review.graph().id()).reading(topics::contains));
        Stream<Recipient> groups =
                shareGroups.entrySet().stream().map(each -> Recipient.ofShareGroup(each.getKey(), each.getValue()));
        return Stream.concat(sinks, groups).toList();
    }

    /** Returns true if {@link #record} stores a boundary. */
    boolean hasBoundary() {
        return pending.isPresent()
                || !(recipients.isEmpty() || chain.processed().isEmpty());
    }

    /** Returns true if the boundary lies in an input topic, so that a rewrite has to keep its processed records first. */
    boolean hasBoundaryIn(String topic) {
        return !hasPluginSource(topic)
                && (pending.flatMap(boundary -> boundary.of(topic)).isPresent()
                        || chain.processed().containsKey(topic));
    }

    /** Returns the offsets of an input topic up to which the recipients get no results again. */
    Map<TopicPartition, Long> processedOf(String topic) {
        List<Long> offsets = chain.processed().getOrDefault(topic, List.of());
        return IntStream.range(0, offsets.size())
                .boxed()
                .collect(Collectors.toMap(number -> new TopicPartition(topic, number), offsets::get));
    }

    /** Kafka Connect starts after the replay, so all records that a plugin reads again are new input. */
    private boolean hasPluginSource(String topic) {
        return review.graph().writersOf(topic).stream().anyMatch(PluginDefinition.class::isInstance);
    }

    /** Returns true if a sink does not get the results of the processed input again. */
    boolean skips(Part sink) {
        return isRecipient(sink) && hasBoundary();
    }

    /** Returns true if a sink would get all results again, because no offsets show which input had been processed. */
    boolean repeats(Part sink) {
        return isRecipient(sink) && !hasBoundary();
    }

    private boolean isRecipient(Part sink) {
        return recipients.stream().anyMatch(recipient -> sink.equals(recipient.sink()));
    }

    // ---------------------------------------------------------------- obstacles

    /** Returns the obstacles that {@link #deliver} cannot remove. */
    List<Obstacle> obstacles() {
        if (recipients.isEmpty() || !hasBoundary()) {
            return List.of();
        }
        List<Obstacle> found = new ArrayList<>();
        recipients.stream()
                .filter(each -> each.sink() == null && log.admin().hasShareMembers(each.group()))
                .forEach(each -> found.add(new Obstacle(
                        each.name(),
                        "its workers would receive the results again; stop them until the recalculation has finished",
                        true)));
        chain.applications.stream()
                .filter(part -> !Collections.disjoint(part.outputs(), replaced)
                        && part.outline().hasDelay())
                .forEach(part -> found.add(new Obstacle(
                        part.toString(),
                        "it would delay the old results once more, and they would be sent again",
                        true)));
        chain.inputs().stream()
                .filter(topic -> replaced.contains(topic) && hasPluginSource(topic))
                .forEach(topic -> recipients.forEach(each -> found.add(new Obstacle(
                        each.name(),
                        "it would get the results again, because a plugin writes topic " + topic + " again",
                        true))));
        List<Part> runnable = runnable();
        found.addAll(unread(part -> !runnable.contains(part), recipient -> !recipient.isOwnSink(), ""));
        return found;
    }

    /** Describes the records that the selected readers have yet to read before the boundary. */
    private List<Obstacle> unread(Predicate<Part> isApplication, Predicate<Recipient> isRecipient, String cause) {
        Map<String, List<Long>> processed = chain.processed();
        List<Obstacle> found = new ArrayList<>();
        for (Part part : chain.applications) {
            if (isApplication.test(part) && !isReplaying(part)) {
                Map<TopicPartition, Long> offsets = log.latestCommittedOffsets(part.id());
                Stream<String> topics =
                        offsets.keySet().stream().map(TopicPartition::topic).distinct();
                addUnread(part.toString(), topics, offsets, processed, cause, found);
            }
        }
        for (Recipient recipient : recipients) {
            if (isRecipient.test(recipient)) {
                Stream<String> topics = recipient.topics().stream()
                        .filter(topic -> !isReplaying(topic) && !NewSinks.isNew(recipient, topic, review, log));
                addUnread(recipient.name(), topics, recipient.offsets(log), processed, cause, found);
            }
        }
        return found;
    }

    private void addUnread(
            String reader,
            Stream<String> topics,
            Map<TopicPartition, Long> offsets,
            Map<String, List<Long>> processed,
            String cause,
            List<Obstacle> found) {
        topics.sorted().forEach(topic -> {
            long count = Chain.count(log, topic, offsets, processed.getOrDefault(topic, Chain.ends(log, topic)));
            if (count > 0) {
                String remedy = cause.isEmpty() ? "let the earlier version read them first" : cause;
                found.add(new Obstacle(
                        reader,
                        "it has yet to read " + count + " records of topic " + topic
                                + ", whose results would never be sent; " + remedy,
                        true));
            }
        });
    }

    /** Returns true if an earlier recalculation has discarded what was left in a topic. */
    private boolean isReplaying(String topic) {
        return pending.filter(boundary -> boundary.replaced().contains(topic)).isPresent();
    }

    private boolean isReplaying(Part application) {
        return application.outputs().stream().anyMatch(this::isReplaying);
    }

    // ---------------------------------------------------------------- before the reset

    /** Returns the applications that can continue with their state and their topics. */
    private List<Part> runnable() {
        if (pending.isPresent() || review.has(cause -> cause == Cause.UNFINISHED)) {
            return List.of();
        }
        return review.graph().parts().stream()
                .filter(part -> part.isApplication()
                        && review.hasProgress(part)
                        && !review.has(part, cause -> cause == Cause.CONFLICT)
                        && hasSameTopics(part))
                .toList();
    }

    private boolean hasSameTopics(Part part) {
        Map<TopicPartition, Long> offsets = log.latestCommittedOffsets(part.id());
        return Stream.concat(part.inputs().stream(), part.writtenTopics().stream())
                        .allMatch(topic -> log.partitionCount(topic) > 0)
                && part.inputsWithOffsets().stream()
                        .allMatch(topic -> Chain.has(offsets, topic) || !log.hasRecords(topic));
    }

    /**
     * Lets the stopped applications and sinks deliver what is left of the processed input: the results that wait for late records,
     * and the records between the parts. Returns the obstacles that remain.
     */
    List<Obstacle> deliver(PipelineInstance instance) throws InterruptedException {
        if (recipients.isEmpty() || !hasBoundary()) {
            return List.of();
        }
        List<Part> sinks = recipients.stream()
                .filter(each -> each.isOwnSink() && each.topics().stream().noneMatch(this::isReplaying))
                .map(each -> Objects.requireNonNull(each.sink()))
                .filter(sink -> sink.inputs().stream().allMatch(topic -> log.partitionCount(topic) > 0))
                .toList();
        try (Stopped stopped = new Stopped(
                pipeline.request(),
                Stream.concat(chain.applications.stream(), sinks.stream()).toList())) {
            // The open transactions of a killed run would hide records.
            stopped.fence();
        }
        // The new code may process records, even if the recalculation is then refused.
        review.addChangedEntries(pipeline.records().read()).write();
        List<Part> runnable = runnable();
        // The results that wait for late records can be released only if all applications take part.
        boolean runsAll = runnable.containsAll(chain.applications);
        hasHeldResults = !runsAll;
        boolean runsApplications =
                runsAll || !unread(runnable::contains, recipient -> false, "").isEmpty();
        String cause = "";
        try {
            run(instance, runsApplications ? runnable : List.of(), sinks);
        } catch (PipelineException e) {
            if (e.reason() == PipelineException.Reason.STOPPED) {
                throw e;
            }
            cause = String.valueOf(e.getMessage());
            hasHeldResults = true;
        }
        return unread(part -> true, recipient -> true, cause);
    }

    /** The applications outside of the chain are started too, because the plan of an application depends on its readers. */
    private void run(PipelineInstance instance, List<Part> applications, List<Part> sinks) throws InterruptedException {
        Set<String> keys = Stream.concat(applications.stream(), sinks.stream())
                .map(Part::key)
                .collect(Collectors.toSet());
        PartGraph started = pipeline.definition().graph().only(part -> keys.contains(part.key()));
        Map<String, List<Long>> ends = new TreeMap<>(chain.processed());
        chain.inputs().forEach(topic -> ends.putIfAbsent(topic, List.of()));
        try {
            BoundedReplay.deliver(instance, started, Chain.ids(chain.applications), ends, hasHeldResults);
        } catch (RuntimeException e) {
            throw Failures.convert(e);
        }
    }

    /**
     * Stores which results have been sent. Must be called before the parts are marked as unfinished, which erases what their results
     * come from. An edited rule must not raise alerts for all of history, so its results are not compared.
     *
     * @param mayBeEdited true if the user recalculates without a noticed reason, as after an edit of a library
     */
    void keepSent(Set<String> emptied, boolean mayBeEdited) {
        if (hasBoundary()) {
            SentResults sent = new SentResults(pipeline.records());
            boolean isSame = !mayBeEdited && hasSameCode();
            boolean isResumed = pending.isEmpty() && review.has(cause -> cause == Cause.UNFINISHED);
            sent.keep(
                    sentTopics(emptied),
                    pending.map(Boundary::replaced).orElse(Set.of()),
                    topic -> isSame && (!isResumed || sent.isComparable(topic)));
        }
    }

    /**
     * Stores the boundary. Must be called before any offset is reset. A boundary that has not been reached is kept.
     *
     * @param emptied the replaced topics without those that are rewritten
     */
    void record(Set<String> emptied) {
        if (!hasBoundary()) {
            return;
        }
        Map<String, List<Long>> processed = chain.processed();
        Set<String> unread = new TreeSet<>(chain.inputs());
        unread.removeAll(processed.keySet());
        Map<String, Set<String>> shareGroups = new TreeMap<>();
        recipients.stream()
                .filter(each -> each.sink() == null)
                .forEach(each -> shareGroups.put(each.group(), each.topics()));
        boolean closesWindows = ClosedWindows.areClosedAt(processed, pipeline.records());
        Map<String, Progress> times = hasHeldResults && !closesWindows && pending.isEmpty() ? chain.times() : Map.of();
        if (!times.isEmpty()) {
            chain.applications.stream()
                    .filter(part -> !Collections.disjoint(part.outputs(), replaced))
                    .forEach(part -> pipeline.cluster().application(part.id()).declareHeldReplay());
        }
        var boundary = new Boundary(
                processed, unread, times, Map.of(), chain.clocks(), replaced, shareGroups, Set.of(), closesWindows);
        pending.map(first -> first.followedBy(boundary))
                .orElse(boundary)
                .withEmptied(emptied)
                .write(pipeline.records());
    }

    /** Returns those of the emptied topics whose results our own sinks have been sending. */
    private Set<String> sentTopics(Set<String> emptied) {
        return recipients.stream()
                .filter(Recipient::isOwnSink)
                .flatMap(sink -> sink.topics().stream().filter(topic -> Chain.has(sink.offsets(log), topic)))
                .filter(topic -> emptied.contains(topic) && review.graph().isWrittenOnlyBy(topic, Part::isApplication))
                .collect(Collectors.toSet());
    }

    /** Returns true if the applications before the recipients, and the sources that read again, have the code that the results come from. */
    private boolean hasSameCode() {
        boolean hasEditedSource = chain.inputs().stream()
                .filter(replaced::contains)
                .flatMap(topic -> review.graph().writersOf(topic).stream())
                .anyMatch(source -> review.entry(source).has(Cause.CHANGED));
        return !hasEditedSource
                && chain.applications.stream()
                        .allMatch(part -> (pending.isPresent() || review.hasProgress(part))
                                && Stream.of(Cause.CHANGED, Cause.ACCEPTED, Cause.STALE)
                                        .noneMatch(review.entry(part)::has));
    }
}
