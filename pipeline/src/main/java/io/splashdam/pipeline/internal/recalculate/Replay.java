package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineSummary.Unsent;
import io.splashdam.pipeline.connector.OffsetRanges.Range;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.runtime.BoundedReplay;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.pipeline.internal.task.ConnectorHold;
import io.splashdam.pipeline.internal.task.NewResults;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the applications of a starting pipeline to the {@link Boundary}, and lets the recipients skip the sent results. No process reads
 * beyond the boundary while it is stored, so each step can be repeated. Owned by the thread that starts the pipeline.
 */
final class Replay {
    private static final Logger log = LoggerFactory.getLogger(Replay.class);

    private final PipelineInstance instance;
    private final LogClient logClient;
    private final PipelineRecords records;
    private final Boundary boundary;
    private final SentResults sent;
    private final RecordPaths paths;
    private final List<Recipient> recipients;
    private final Set<String> newInputs;
    private final BoundedReplay bounded;
    private volatile boolean isPassed;

    private Replay(PipelineInstance instance, Review review, Boundary boundary, List<Recipient> recipients) {
        this.instance = instance;
        this.logClient = instance.logClient();
        this.records = instance.records();
        this.boundary = boundary;
        this.sent = new SentResults(records);
        this.paths = review.graph().paths();
        this.recipients = recipients;
        var chain = new Chain(review, recipients, logClient);
        Map<String, List<Long>> ends = new TreeMap<>(boundary.inputs());
        ends.keySet().retainAll(chain.inputs());
        this.newInputs = new TreeSet<>(chain.inputs());
        newInputs.removeAll(ends.keySet());
        this.bounded = new BoundedReplay(instance, Chain.ids(chain.applications), ends, boundary.heldMs());
        for (ManagedApplication app : instance.apps()) {
            app.repeatClock(boundary.clocks().getOrDefault(app.id(), Map.of()));
        }
        bounded.holdAt(boundary.times());
        ConnectorHold hold = instance.connectors().hold();
        recipients.stream()
                .filter(Recipient::isOwnSink)
                .forEach(each -> hold.delay(Objects.requireNonNull(each.sink()).id(), () -> isPassed));
    }

    /** Limits the input of a run if a recalculation has left a boundary. Must be called before the applications start. */
    static Optional<Replay> prepare(PipelineInstance instance, Review review) {
        return Boundary.read(instance.records()).map(boundary -> {
            List<Recipient> skipping = Effects.recipients(review, boundary.replaced(), boundary.shareGroups()).stream()
                    .filter(each -> !boundary.resent().contains(each.name()))
                    .toList();
            return new Replay(instance, review, boundary, skipping);
        });
    }

    /** Returns true if the applications see all their input before the boundary, as a fresh run does. */
    boolean coversAllInput() {
        return recipients.isEmpty()
                || boundary.inputs().keySet().stream().allMatch(topic -> {
                    Map<TopicPartition, Long> from = byPartition(
                            topic, Objects.requireNonNull(boundary.inputs().get(topic)));
                    // A transaction marker can follow the last record.
                    return from.entrySet().stream()
                                    .allMatch(each -> logClient.endOffset(each.getKey()) <= each.getValue() + 1)
                            && Chain.count(logClient, topic, from, Chain.ends(logClient, topic)) == 0;
                });
    }

    /** Returns what is not sent, or nothing if another instance has counted it. The applications are paused afterwards. */
    List<Unsent> run(boolean isEnding) throws InterruptedException {
        log.info(
                "Pipeline {} processes its old input again, and repeats no results of it to {}",
                instance.definition().id(),
                recipients.stream().map(Recipient::name).toList());
        bounded.addWholeTopics(newInputs, isEnding);
        bounded.process(boundary.closesWindows(), this::isPassedElsewhere);
        List<Unsent> unsent = new ArrayList<>();
        try (Election election = Reviewer.awaitElection(instance, logClient)) {
            if (!isPassedElsewhere()) {
                recipients.forEach(each -> unsent.add(new Unsent(each.name(), skip(each))));
                if (boundary.closesWindows()) {
                    ClosedWindows.record(instance.definition().graph(), logClient);
                }
                Boundary.delete(records);
                sent.forget();
            }
        }
        bounded.lift();
        isPassed = true;
        return unsent;
    }

    private boolean isPassedElsewhere() {
        return Boundary.read(records).isEmpty();
    }

    private long skip(Recipient recipient) {
        return recipient.topics().stream()
                .mapToLong(topic -> skip(recipient, topic))
                .sum();
    }

    private long skip(Recipient recipient, String topic) {
        List<Long> ends = boundary.of(topic).orElse(Chain.ends(logClient, topic));
        if (!recipient.isOwnSink()) {
            return skip(recipient, topic, ends, logClient);
        }
        Map<Integer, List<Range>> added = sent.findNew(topic, ends, paths.hasUpdates(topic));
        Metadata stored = records.read();
        NewResults.put(stored, recipient.group(), topic, logClient.topicId(topic), added);
        stored.write();
        return skip(recipient, topic, ends, added, logClient);
    }

    /** Lets a stopped recipient begin at some offsets of a topic, and returns the number of records before them. */
    static long skip(Recipient recipient, String topic, List<Long> offsets, LogClient logClient) {
        return skip(recipient, topic, offsets, Map.of(), logClient);
    }

    /** @param added the offsets of the records that the recipient gets nevertheless, by partition */
    private static long skip(
            Recipient recipient,
            String topic,
            List<Long> offsets,
            Map<Integer, List<Range>> added,
            LogClient logClient) {
        if (offsets.isEmpty()) {
            return 0;
        }
        List<Long> ends = Chain.ends(logClient, topic);
        List<Long> existing = new ArrayList<>(offsets.subList(0, Math.min(offsets.size(), ends.size())));
        for (int number = 0; number < existing.size(); number++) {
            existing.set(number, Math.min(existing.get(number), ends.get(number)));
        }
        long count = Chain.count(logClient, topic, Map.of(), existing);
        Map<TopicPartition, Long> firstNew = new HashMap<>();
        added.forEach((number, ranges) -> firstNew.put(
                new TopicPartition(topic, number), ranges.getFirst().from()));
        long sentCount = added.values().stream()
                .flatMap(List::stream)
                .mapToLong(range -> range.end() - range.from())
                .sum();
        if (recipient.skipTo(byPartition(topic, existing), firstNew, logClient)) {
            return count - sentCount;
        }
        log.warn(
                "Share group {} receives the {} recalculated records of topic {}, because it has workers or may not be changed",
                recipient.group(),
                count,
                topic);
        return 0;
    }

    private static Map<TopicPartition, Long> byPartition(String topic, List<Long> offsets) {
        Map<TopicPartition, Long> byPartition = new HashMap<>();
        for (int number = 0; number < offsets.size(); number++) {
            byPartition.put(new TopicPartition(topic, number), offsets.get(number));
        }
        return byPartition;
    }
}
