package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.task.CommitMetadata;
import io.splashdam.streams.engine.time.CombinedWatermark;
import io.splashdam.streams.engine.time.PartitionWatermark;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.kstream.Watermarks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets the idle partitions of some sources follow the watermark of all their partitions (ADR 94). An operator would
 * otherwise hold the last records of an idle partition for good, and all later windows would wait for them.
 *
 * <p>The progress of partitions of other threads and instances is read from the committed offsets. Owned by
 * the stream thread.
 */
final class IdlePartitions {

    private static final long MIN_INTERVAL_MS = 200;
    private static final int CHECKS_PER_IDLE_TIME = 10;

    /** A partition without a leader must not keep the thread from its other work. */
    private static final long MAX_WAIT_MS = 2_000;

    private final Map<String, Watermarks> byTopic = new HashMap<>();
    private final String applicationId;
    private final LogClient logClient;
    private final long intervalMs;
    private final CombinedWatermark combined = new CombinedWatermark();
    private final Map<TopicPartition, PartitionWatermark> partitions = new HashMap<>();
    private Map<TopicPartition, Long> lastOffsets = Map.of();
    private long checkedMs;
    private @Nullable Future<?> request;

    /** @param isRead whether each partition has been processed and committed up to its end */
    private record Progress(
            Map<TopicPartition, Long> offsets,
            Map<TopicPartition, String> metadata,
            Map<TopicPartition, Boolean> isRead) {}

    /** @param sources sources with watermarks whose records meet in a later operator */
    IdlePartitions(Set<SourceNode> sources, String applicationId, LogClient logClient) {
        this.applicationId = applicationId;
        this.logClient = logClient;
        sources.forEach(source -> source.topics().forEach(topic -> byTopic.put(topic, source.watermarks())));
        long idleAfterMs = byTopic.values().stream()
                .mapToLong(Watermarks::idleAfterMs)
                .min()
                .orElse(Watermarks.NEVER);
        this.intervalMs = Math.max(MIN_INTERVAL_MS, idleAfterMs / CHECKS_PER_IDLE_TIME);
    }

    /** Advances the idle ones among the partitions of a thread. The log is only asked while one of them gets no records. */
    void advance(Map<TopicPartition, InputQueue> queues, long nowMs) {
        if (Math.abs(nowMs - checkedMs) < intervalMs || (request != null && !request.isDone())) {
            return;
        }
        List<InputQueue> quiet =
                queues.values().stream().filter(queue -> isQuiet(queue, nowMs)).toList();
        checkedMs = nowMs;
        Progress progress = quiet.isEmpty() ? null : awaitProgress();
        if (progress != null) {
            combine(progress, queues, nowMs);
            quiet.forEach(queue -> watermarkOf(queue).follow(combined.watermarkMs()));
        }
    }

    private boolean isQuiet(InputQueue queue, long nowMs) {
        String topic = queue.partition().topic();
        return byTopic.containsKey(topic)
                && queue.isEmpty()
                && watermarkOf(queue).lastReadMs() <= nowMs - intervalMs;
    }

    /** Returns null if the log does not respond in time. */
    private @Nullable Progress awaitProgress() {
        var reading = new FutureTask<>(this::readProgress);
        request = reading;
        Thread thread = new Thread(reading, applicationId + "-idle-partitions");
        thread.setDaemon(true);
        thread.start();
        try {
            return reading.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return null;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /** The ends are read last, so that no time passes a record that was written before it was committed. */
    private Progress readProgress() {
        Map<TopicPartition, Long> offsets = logClient.latestCommittedOffsets(applicationId);
        Map<TopicPartition, String> metadata = logClient.committedMetadata(applicationId, offsets.keySet());
        EndOffsetCheck ends = new EndOffsetCheck(applicationId, byTopic.keySet(), logClient);
        return new Progress(
                offsets,
                metadata,
                ends.partitions().stream()
                        .collect(Collectors.toMap(
                                partition -> partition, partition -> ends.isReached(partition, offsets))));
    }

    private static PartitionWatermark watermarkOf(InputQueue queue) {
        return Objects.requireNonNull(queue.watermark());
    }

    private void combine(Progress progress, Map<TopicPartition, InputQueue> queues, long nowMs) {
        progress.isRead().forEach((partition, isRead) -> {
            PartitionWatermark watermark = partitions.computeIfAbsent(partition, any -> {
                var added = new PartitionWatermark(Objects.requireNonNull(byTopic.get(partition.topic())), nowMs);
                combined.add(added);
                return added;
            });
            InputQueue own = queues.get(partition);
            if (own != null) {
                watermark.onRead(
                        watermarkOf(own).latestMs(), isRead ? watermarkOf(own).lastReadMs() : nowMs);
            } else if (!isRead || !Objects.equals(progress.offsets().get(partition), lastOffsets.get(partition))) {
                CommitMetadata times = CommitMetadata.decode(progress.metadata().getOrDefault(partition, ""));
                watermark.onRead(times.partitionTimeMs(), nowMs);
            }
            watermark.onWallClock(nowMs, () -> true);
        });
        lastOffsets = progress.offsets();
        combined.update();
    }
}
