package io.splashdam.worker;

import io.splashdam.pipeline.internal.plugin.PluginErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.util.RetryUtil;
import org.apache.kafka.connect.util.TopicAdmin;

/**
 * Gives the coordinator of Iceberg's sink its first offsets. Without any, it starts at the end of its control topic. If it
 * ends during its first commit, it would skip files whose records the tasks have already committed.
 */
final class IcebergCoordinator {

    private IcebergCoordinator() {}

    /**
     * Must be called before a task of the sink gets records.
     *
     * @throws ConnectException if the coordinator is left without offsets
     */
    static void setFirstOffsets(Map<String, Object> worker, Map<String, String> sink) {
        String topic = sink.getOrDefault("iceberg.control.topic", "control-iceberg");
        String group = sink.getOrDefault("iceberg.connect.group-id", "connect-" + sink.get("name")) + "-coord";
        Map<String, Object> settings = new HashMap<>(worker);
        settings.putAll(Utils.entriesWithPrefix(sink, "iceberg.kafka."));
        settings.remove("client.id");
        try (Admin admin = Admin.create(settings);
                var topics = new TopicAdmin(settings)) {
            topics.createTopic(new NewTopic(topic, Optional.empty(), Optional.empty()));
            List<TopicPartition> partitions = RetryUtil.retryUntilTimeout(
                    () -> partitionsOf(topic, admin), () -> "describe " + topic, Duration.ofSeconds(30), 100);

            Map<TopicPartition, OffsetAndMetadata> first = new HashMap<>();
            topics.endOffsets(Set.copyOf(partitions))
                    .forEach((partition, end) -> first.put(partition, new OffsetAndMetadata(end)));
            try {
                commitMissing(admin, group, first);
            } catch (ExecutionException e) {
                // Another task may have done it, and have started the coordinator.
                commitMissing(admin, group, first);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        } catch (Exception e) {
            throw new ConnectException("Group " + group + " needs offsets of topic " + topic
                    + ", or a crash during the first commit loses records. They cannot be set (" + PluginErrors.of(e)
                    + "). Remove the cause, and start the connector again");
        }
    }

    private static void commitMissing(Admin admin, String group, Map<TopicPartition, OffsetAndMetadata> first)
            throws InterruptedException, ExecutionException {
        var committed = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
        first.keySet().removeIf(partition -> committed.get(partition) != null);
        if (!first.isEmpty()) {
            admin.alterConsumerGroupOffsets(group, first).all().get();
        }
    }

    /** Brokers learn of a new topic after a delay. Only the cause shows that another attempt helps. */
    private static List<TopicPartition> partitionsOf(String topic, Admin admin) throws Exception {
        try {
            return SinkLags.partitionsOf(List.of(topic), admin);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
