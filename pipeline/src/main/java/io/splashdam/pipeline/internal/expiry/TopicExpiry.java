package io.splashdam.pipeline.internal.expiry;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the old records of the topics whose retention is {@linkplain BrokerRetention#LEFT_TO_PIPELINE left to the pipeline}. A record
 * stays until each part has read it. Thread-safe, and all processes of a pipeline may do this at the same time.
 */
public final class TopicExpiry implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(TopicExpiry.class);

    /** Named {@code TOPIC}. */
    private static final RecordType<WriteTimes> TYPE = RecordType.of("write-times", WriteTimes.class);

    private static final long MIN_INTERVAL_MS = 1_000;
    private static final long MAX_INTERVAL_MS = Duration.ofHours(1).toMillis();

    private final PartGraph parts;
    private final LogClient logClient;
    private final PipelineRecords records;
    private final InstantSource clock;
    private final Repetitions repetitions;

    public TopicExpiry(PartGraph parts, LogClient logClient, InstantSource clock) {
        this.parts = parts;
        this.logClient = logClient;
        this.records = new PipelineRecords(logClient, parts.id());
        this.clock = clock;
        this.repetitions = new Repetitions(parts.id() + "-topic-expiry", logClient);
    }

    /**
     * Applies the retention once.
     *
     * @param retentionsMs for how long each topic is to keep its records
     */
    public void apply(Map<String, Long> retentionsMs) {
        retentionsMs.forEach((topic, retentionMs) -> {
            if (!repetitions.isClosed()) {
                tryToApply(topic, retentionMs);
            }
        });
    }

    /**
     * Applies the retention from now on, until this object is closed.
     *
     * @param isAllowed returns false while a part needs records before its committed offsets
     */
    public void applyRepeatedly(Map<String, Long> retentionsMs, BooleanSupplier isAllowed) {
        if (retentionsMs.isEmpty()) {
            return;
        }
        long intervalMs = retentionsMs.values().stream()
                .mapToLong(retentionMs -> Math.max(MIN_INTERVAL_MS, retentionMs / WriteTimes.MARKS_PER_RETENTION))
                .reduce(MAX_INTERVAL_MS, Math::min);
        Runnable pass = () -> {
            try {
                if (isAllowed.getAsBoolean()) {
                    apply(retentionsMs);
                }
            } catch (RuntimeException e) {
                warn(retentionsMs.keySet(), e);
            }
        };
        repetitions.repeat(pass, 0, intervalMs);
    }

    private void tryToApply(String topic, long retentionMs) {
        try {
            // A user may have given the topic a retention, which then applies instead.
            if (BrokerRetention.isLeftToPipeline(logClient.topicSettings(topic))) {
                deleteRead(topic, noteEnds(topic, retentionMs).expiredBefore(clock.millis(), retentionMs));
            }
        } catch (RuntimeException e) {
            warn(Set.of(topic), e);
        }
    }

    private WriteTimes noteEnds(String topic, long retentionMs) {
        String topicId = logClient.topicId(topic);
        List<TopicPartition> partitions = logClient.partitionsOf(topic);
        Map<TopicPartition, Long> ends = logClient.logEndOffsets(Set.copyOf(partitions));
        var present = new WriteTimes.Mark(
                clock.millis(),
                partitions.stream().map(each -> ends.getOrDefault(each, 0L)).toList());
        WriteTimes times = records.get(TYPE, topic)
                .filter(stored -> stored.topicId().equals(topicId))
                .orElse(new WriteTimes(topicId, List.of()))
                .with(present, retentionMs);
        records.put(TYPE, topic, times);
        return times;
    }

    private void deleteRead(String topic, List<Long> expiredBefore) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (int number = 0; number < expiredBefore.size(); number++) {
            offsets.put(new TopicPartition(topic, number), expiredBefore.get(number));
        }
        for (Part reader : parts.parts(part -> part.inputs().contains(topic) || part.matches(topic))) {
            Map<TopicPartition, Long> read = logClient.latestCommittedOffsets(reader.group(parts.id()));
            offsets.replaceAll((partition, offset) -> Math.min(offset, read.getOrDefault(partition, 0L)));
        }
        offsets.entrySet().removeIf(each -> each.getValue() <= logClient.beginningOffset(each.getKey()));
        if (!offsets.isEmpty()) {
            logClient.admin().deleteRecords(offsets);
            log.debug("Deleted the expired records before {}", offsets);
        }
    }

    private void warn(Set<String> topics, RuntimeException cause) {
        if (!repetitions.isClosed()) {
            log.warn(
                    "Pipeline {} cannot delete the expired records of {} now: {}",
                    parts.id(),
                    topics,
                    cause.getMessage());
        }
    }

    @Override
    public void close() {
        repetitions.close();
    }
}
