package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.watermark.CombinedWatermark;
import io.splashdam.streams.kstream.Watermarks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets the idle partitions of some sources follow the watermark of all their partitions (docs/internals/order.md#holds). An operator would
 * otherwise hold the last records of an idle partition for good, and all later windows would wait for them.
 *
 * <p>The progress of partitions of other threads and instances is read from the committed offsets. Pure. Owned by
 * the stream thread.
 */
public final class IdlePartitions {

    private static final long MIN_INTERVAL_MS = 200;
    private static final int CHECKS_PER_IDLE_TIME = 10;

    private final Map<String, Watermarks> byTopic = new HashMap<>();
    private final Function<Set<String>, Map<TopicPartition, Progress>> readProgress;
    private final long intervalMs;
    private final CombinedWatermark combined = new CombinedWatermark();
    private final Map<TopicPartition, PartitionWatermark> partitions = new HashMap<>();
    private Map<TopicPartition, Progress> lastProgress = Map.of();
    private long checkedMs;

    /**
     * What has been committed for a partition.
     *
     * @param isRead true if the offset is at the end of the partition
     */
    public record Progress(long offset, long partitionTimeMs, boolean isRead) {}

    /**
     * @param sources sources with watermarks whose records meet in a later operator
     * @param readProgress returns the progress of all partitions of some topics, or of none if it is unknown
     */
    public IdlePartitions(Set<SourceNode> sources, Function<Set<String>, Map<TopicPartition, Progress>> readProgress) {
        this.readProgress = readProgress;
        sources.forEach(source -> source.topics().forEach(topic -> byTopic.put(topic, source.watermarks())));
        long idleAfterMs = byTopic.values().stream()
                .mapToLong(Watermarks::idleAfterMs)
                .min()
                .orElse(Watermarks.NEVER);
        this.intervalMs = Math.max(MIN_INTERVAL_MS, idleAfterMs / CHECKS_PER_IDLE_TIME);
    }

    /** Advances the idle ones among the partitions of a thread. The log is only asked while one of them gets no records. */
    public void advance(Stream<PartitionClock> ofThread, long nowMs) {
        if (Math.abs(nowMs - checkedMs) < intervalMs) {
            return;
        }
        checkedMs = nowMs;
        Map<TopicPartition, PartitionClock> own = ofThread.filter(
                        input -> byTopic.containsKey(input.partition().topic()))
                .collect(Collectors.toMap(PartitionClock::partition, input -> input));
        List<PartitionClock> quiet = own.values().stream()
                .filter(input -> input.isEmpty() && input.watermark().lastReadMs() <= nowMs - intervalMs)
                .toList();
        Map<TopicPartition, Progress> progress = quiet.isEmpty() ? Map.of() : readProgress.apply(byTopic.keySet());
        if (!progress.isEmpty()) {
            combine(progress, own, nowMs);
            quiet.forEach(input -> input.watermark().follow(combined.watermarkMs()));
        }
    }

    /** Replaces {@link #advance} while the input has a limit. The partitions follow as soon as they have reached the limit. */
    public void advanceAtLimit(Stream<PartitionClock> ofThread) {
        List<PartitionClock> own = ofThread.filter(
                        input -> byTopic.containsKey(input.partition().topic()))
                .toList();
        List<PartitionWatermark> idle = own.stream()
                .map(PartitionClock::watermark)
                .filter(PartitionWatermark::isIdle)
                .toList();
        if (idle.isEmpty() || !own.stream().allMatch(PartitionClock::isEmpty)) {
            return;
        }
        var all = new CombinedWatermark();
        readProgress.apply(byTopic.keySet()).forEach((partition, progress) -> {
            var watermark = new PartitionWatermark(Objects.requireNonNull(byTopic.get(partition.topic())), 0);
            watermark.onRead(progress.partitionTimeMs, 0);
            watermark.onLimit(progress::isRead);
            all.add(watermark);
        });
        all.update();
        idle.forEach(each -> each.follow(all.watermarkMs()));
    }

    private void combine(Map<TopicPartition, Progress> all, Map<TopicPartition, PartitionClock> inputs, long nowMs) {
        long quietUpToMs =
                inputs.values().stream().mapToLong(PartitionClock::quietUpToMs).reduce(nowMs, Math::min);
        all.forEach((partition, progress) -> {
            PartitionWatermark watermark = partitions.computeIfAbsent(partition, any -> {
                var added = new PartitionWatermark(Objects.requireNonNull(byTopic.get(partition.topic())), nowMs);
                combined.add(added);
                return added;
            });
            PartitionClock own = inputs.get(partition);
            Progress last = lastProgress.get(partition);
            if (own != null) {
                watermark.onRead(
                        own.watermark().latestMs(),
                        progress.isRead ? own.watermark().lastReadMs() : nowMs);
            } else if (!progress.isRead || progress.offset != (last == null ? -1 : last.offset)) {
                watermark.onRead(progress.partitionTimeMs, nowMs);
            }
            watermark.onWallClock(quietUpToMs, () -> true, false);
        });
        lastProgress = all;
        combined.update();
    }
}
