package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.time.IdlePartitions;
import io.splashdam.streams.engine.time.IdlePartitions.Progress;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads how far an application has committed its source topics, for {@link IdlePartitions}. Owned by the stream thread. */
final class SourceProgress {
    /** A partition without a leader must not keep the thread from its other work. */
    private static final long MAX_WAIT_MS = 2_000;

    private final String applicationId;
    private final LogClient logClient;
    private @Nullable Future<?> request;

    SourceProgress(String applicationId, LogClient logClient) {
        this.applicationId = applicationId;
        this.logClient = logClient;
    }

    /** Returns no partitions if the log does not respond in time. */
    Map<TopicPartition, Progress> await(Set<String> topics) {
        if (request != null && !request.isDone()) {
            return Map.of();
        }
        var reading = new FutureTask<>(() -> read(topics));
        request = reading;
        Thread thread = new Thread(reading, applicationId + "-idle-partitions");
        thread.setDaemon(true);
        thread.start();
        try {
            return reading.get(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return Map.of();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    /** The ends are read last, so that no time passes a record that was written before it was committed. */
    private Map<TopicPartition, Progress> read(Set<String> topics) {
        Map<TopicPartition, Long> offsets = logClient.latestCommittedOffsets(applicationId);
        Map<TopicPartition, String> metadata = logClient.committedMetadata(applicationId, offsets.keySet());
        EndOffsetCheck ends = new EndOffsetCheck(applicationId, topics, logClient);
        return ends.partitions().stream()
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> new Progress(
                                offsets.getOrDefault(partition, -1L),
                                CommitMetadata.decode(metadata.getOrDefault(partition, ""))
                                        .partitionTimeMs(),
                                ends.isReached(partition, offsets))));
    }
}
