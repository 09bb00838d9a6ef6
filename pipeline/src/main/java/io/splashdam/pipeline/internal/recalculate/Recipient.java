package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.task.NewResults;
import io.splashdam.pipeline.internal.task.OmittedOffsets;
import io.splashdam.pipeline.internal.task.SinkProgress;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes a reader for which each record is an effect: a share group, or a sink that can neither replace its target nor its
 * rows. Immutable.
 *
 * @param name identifies it for the user: {@code sink.NAME} or {@code group.ID}
 * @param sink null for a share group
 */
record Recipient(
        String name,
        String group,
        Set<String> topics,
        @Nullable Part sink) {
    static Recipient of(Part sink, String pipelineId) {
        return new Recipient(sink.toString(), sink.group(pipelineId), sink.inputs(), sink);
    }

    static Recipient ofShareGroup(String group, Set<String> topics) {
        return new Recipient("group." + group, group, topics, null);
    }

    /** Returns true for a sink that is a recipient. May ask its target, and returns false if that is not available. */
    static boolean isRecipient(Part part, Review review) {
        SinkConnector connector = part.sink();
        if (connector == null) {
            return part.isSink();
        }
        try {
            if (connector instanceof KeyedSinkConnector keyed
                    && keyed.keyFields().isPresent()) {
                return false;
            }
            return !(connector instanceof ReplacingSinkConnector replacing)
                    || replacing.replacement(review.replacementOf(part)).kind() == Replacement.Kind.FOREIGN;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a copy with only some of its topics. */
    Recipient reading(Predicate<String> isSelected) {
        Set<String> selected = new TreeSet<>(topics);
        selected.removeIf(isSelected.negate());
        return new Recipient(name, group, selected, sink);
    }

    /** Returns true for a sink that runs without Kafka Connect. */
    boolean isOwnSink() {
        return sink != null && sink.sink() != null;
    }

    /** Returns the offset of the next record, for the partitions that have one. */
    Map<TopicPartition, Long> offsets(LogClient log) {
        return sink == null ? log.admin().shareGroupOffsets(group) : log.latestCommittedOffsets(group);
    }

    /** Lets the stopped recipient begin at some offsets. Returns false if a share group has members, or may not be changed. */
    boolean skipTo(Map<TopicPartition, Long> offsets, LogClient log) {
        return skipTo(offsets, Map.of(), log);
    }

    /** @param firstNew the offsets at which a sink begins instead, to write its {@link NewResults} */
    boolean skipTo(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> firstNew, LogClient log) {
        if (sink == null) {
            return log.admin().setShareGroupOffsets(group, offsets);
        }
        Map<TopicPartition, Commit> commits = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            Commit start = SinkProgress.voidingTarget(firstNew.getOrDefault(partition, offset));
            commits.put(partition, new OmittedOffsets(0, offset).addTo(start));
        });
        log.admin().setOffsets(group, commits);
        return true;
    }
}
