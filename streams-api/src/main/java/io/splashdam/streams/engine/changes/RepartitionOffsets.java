package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.HashMap;
import java.util.Map;

/** Sets the offsets of repartition topics for an application that changes its exchange, and has no running instance. */
final class RepartitionOffsets {
    private RepartitionOffsets() {}

    /**
     * Commits an offset for each partition, with the stream times that its task has reached with any exchange.
     *
     * @param drainedUpTo offsets before which there are no unread rows; other partitions are read from offset 0
     */
    static void commit(
            ProcessorTopology topology,
            String applicationId,
            LogClient logClient,
            Map<TopicPartition, Long> drainedUpTo) {
        Map<TopicPartition, String> committed = logClient.committedMetadata(
                applicationId, logClient.committedOffsets(applicationId).keySet());
        Map<String, Long> carried = new HashMap<>();
        committed
                .values()
                .forEach(text -> CommitMetadata.decode(text)
                        .emittedMs()
                        .forEach((name, timeMs) -> carried.merge(name, timeMs, Math::max)));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, String> metadata = new HashMap<>();
        for (SubTopology subTopology : topology.subTopologies()) {
            subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .filter(topology::isRepartition)
                    .forEach(topic -> {
                        String inLog = ExchangeMode.physical(applicationId, topic);
                        for (int number = logClient.partitionCount(inLog) - 1; number >= 0; number--) {
                            TopicPartition partition = new TopicPartition(inLog, number);
                            CommitMetadata own = CommitMetadata.decode(committed.getOrDefault(partition, ""))
                                    .ofTask();
                            offsets.put(partition, drainedUpTo.getOrDefault(partition, 0L));
                            metadata.put(
                                    partition,
                                    DownstreamTimes.moveInto(own, carried, subTopology, topic, number)
                                            .encode());
                        }
                    });
        }
        try (OutputTransaction writer =
                logClient.transaction(applicationId, "exchange", ProcessingGuarantee.AT_LEAST_ONCE)) {
            writer.offsets(offsets);
            writer.offsetMetadata(metadata);
            writer.commit();
        }
    }
}
