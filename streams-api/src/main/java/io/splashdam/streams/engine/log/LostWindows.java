package io.splashdam.streams.engine.log;

import static io.splashdam.streams.engine.log.CappedChangelogs.LOST;
import static io.splashdam.streams.engine.log.CappedChangelogs.NEEDED;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * Carries the entries of {@link CappedChangelogs} over to a copy of their changelog, which has another id and other offsets
 * (docs/internals/design/retention.md). It keeps no state.
 *
 * @param definitions the entries of the application, which are changed
 */
public record LostWindows(LogClient logClient, String applicationId, Map<String, String> definitions) {
    /** Stands for the id of the topic until the copy is installed. */
    private static final String COPY = "copy";

    /**
     * Called when a changelog has been read, and still exists.
     *
     * @param newPartitions the number of partitions to which its keys are moved, or 0 if they stay in theirs
     */
    public void onCopied(String topic, int newPartitions) {
        List<TopicPartition> all = logClient.partitionsOf(topic);
        if (all.stream().noneMatch(each -> definitions.containsKey(key(NEEDED, each)))) {
            return;
        }
        List<Loss> losses = all.stream().map(this::lossOf).toList();
        Loss ofAll = losses.stream().reduce(Loss::and).orElseThrow();
        for (int number = 0; number < (newPartitions > 0 ? newPartitions : all.size()); number++) {
            Loss loss = newPartitions > 0 ? ofAll : losses.get(number);
            var copy = new TopicPartition(topic, number);
            definitions.put(key(NEEDED, copy), COPY + (loss.isUndated ? " -1" : " 0"));
            definitions.remove(key(LOST, copy));
            if (!loss.isUndated && loss.upToMs >= 0) {
                definitions.put(key(LOST, copy), COPY + " 0 " + loss.upToMs);
            }
        }
    }

    /** Called when the copy has become the topic with this name. */
    public void onInstalled(String topic) {
        for (TopicPartition partition : logClient.partitionsOf(topic)) {
            for (String kind : List.of(NEEDED, LOST)) {
                definitions.computeIfPresent(
                        key(kind, partition), (_, entry) -> entry.replace(COPY, logClient.topicId(topic)));
            }
        }
    }

    /**
     * @param isUndated true if no restore has noticed a loss yet. The restore of the copy then finds its time
     * @param upToMs the latest time of a lost window, or -1
     */
    private record Loss(boolean isUndated, long upToMs) {
        Loss and(Loss other) {
            return new Loss(isUndated || other.isUndated, Math.max(upToMs, other.upToMs));
        }
    }

    private Loss lossOf(TopicPartition changelog) {
        List<Long> needed = numbers(NEEDED, changelog);
        List<Long> lost = numbers(LOST, changelog);
        long beginning = logClient.beginningOffset(changelog);
        return new Loss(
                !needed.isEmpty() && needed.getFirst() < beginning && (lost.isEmpty() || lost.getFirst() < beginning),
                lost.isEmpty() ? -1 : lost.getLast());
    }

    private List<Long> numbers(String kind, TopicPartition changelog) {
        return CappedChangelogs.numbers(
                definitions.getOrDefault(key(kind, changelog), ""), logClient.topicId(changelog.topic()));
    }

    private String key(String kind, TopicPartition changelog) {
        return CappedChangelogs.key(applicationId, kind + changelog);
    }
}
