package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.reset.Stopped;
import io.splashdam.pipeline.internal.task.OmittedOffsets;
import io.splashdam.pipeline.internal.task.SinkProgress;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Lets recipients get the records that they have skipped, or would skip. It can be repeated. */
record Resending(List<Recipient> recipients) {
    /** Finds the recipients with these names, which may lack {@code sink.} or {@code group.}, or throws a {@link PipelineException}. */
    static Resending of(Set<String> names, Review review, StoredPipeline pipeline) {
        if (names.isEmpty()) {
            return new Resending(List.of());
        }
        Set<String> topics = review.graph().parts().stream()
                .flatMap(part -> part.inputs().stream())
                .collect(Collectors.toSet());
        topics.addAll(pipeline.definition().graph().namedTopics());
        Map<String, Set<String>> shareGroups = new HashMap<>(pipeline.cluster().shareGroupsReading(topics));
        Boundary.read(pipeline.records())
                .ifPresent(boundary -> boundary.shareGroups().forEach(shareGroups::putIfAbsent));
        List<Recipient> all = Effects.recipients(review, topics, shareGroups);
        return new Resending(names.stream().map(name -> find(name, all)).toList());
    }

    private static Recipient find(String name, List<Recipient> all) {
        return all.stream()
                .filter(each -> List.of(name, "sink." + name, "group." + name).contains(each.name()))
                .findFirst()
                .orElseThrow(() -> new PipelineException(
                        Reason.NOT_FOUND,
                        name + " is no sink or share group that skips results; expected one of "
                                + all.stream().map(Recipient::name).toList()));
    }

    Set<String> names() {
        return recipients.stream().map(Recipient::name).collect(Collectors.toSet());
    }

    /** Must be called after the recalculation, if there is one. */
    void execute(Supplier<StoredPipeline> pipelines) {
        if (recipients.isEmpty()) {
            return;
        }
        StoredPipeline pipeline = pipelines.get();
        Optional<Boundary> pending = Boundary.read(pipeline.records());
        pending.ifPresent(boundary -> boundary.withResent(names()).write(pipeline.records()));
        Set<String> replaying = pending.map(Boundary::replaced).orElse(Set.of());
        recipients.forEach(each -> rewind(each.reading(topic -> !replaying.contains(topic)), pipeline));
    }

    private static void rewind(Recipient recipient, StoredPipeline pipeline) {
        LogClient log = pipeline.logClient();
        Map<TopicPartition, Long> beginnings = recipient.topics().stream()
                .flatMap(topic -> Chain.partitions(log, topic))
                .collect(Collectors.toMap(partition -> partition, log::beginningOffset));
        Part sink = recipient.sink();
        if (sink == null) {
            if (!beginnings.isEmpty() && !recipient.skipTo(beginnings, log)) {
                throw new PipelineException(
                        Reason.CONFLICT,
                        "the offsets of share group " + recipient.group() + " cannot be changed; stop its workers");
            }
            return;
        }
        try (Stopped stopped = new Stopped(pipeline.request(), List.of(sink))) {
            stopped.await();
            stopped.fence();
            Map<TopicPartition, Commit> commits = new HashMap<>();
            log.latestCommits(recipient.group()).forEach((partition, commit) -> {
                OmittedOffsets omitted = OmittedOffsets.of(commit);
                Long beginning = beginnings.get(partition);
                // Kafka Connect overwrites the metadata, so a plugin gets its whole topics.
                if (beginning != null && (omitted.isUnsent() || !recipient.isOwnSink())) {
                    commits.put(
                            partition,
                            new OmittedOffsets(omitted.end(), commit.offset())
                                    .addTo(SinkProgress.voidingTarget(beginning)));
                }
            });
            if (!commits.isEmpty()) {
                log.admin().setOffsets(recipient.group(), commits);
            }
        }
    }
}
