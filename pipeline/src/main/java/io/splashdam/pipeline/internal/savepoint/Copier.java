package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.RowReceiver;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** Copies records between topics and an {@link Archive}, and reports the progress. */
record Copier(Cluster cluster, Archive archive, Consumer<String> progress) {
    private static final long REPORTED_RECORDS = 1_000_000;

    /** Reads the committed records of each partition, from an offset or else the beginning, up to an end. */
    void read(String topic, IntToLongFunction from, List<Long> ends, RowReceiver receiver) {
        new TopicScan(cluster.logClient(), topic).read(from, ends, counting("reading " + topic, receiver));
    }

    private RowReceiver counting(String action, RowReceiver next) {
        progress.accept(action);
        long[] count = {0};
        return (partition, offset, row) -> {
            if (++count[0] % REPORTED_RECORDS == 0) {
                progress.accept(action + ": " + count[0] + " records");
            }
            next.accept(partition, offset, row);
        };
    }

    /** Appends saved records to a topic. Returns the offset of the first one for each partition. */
    List<Long> append(String topic, Manifest.RecordFile records, boolean hasWindows) {
        List<Long> before = cluster.ends(topic);
        long[] counts = new long[before.size()];
        try (Appender appender = new Appender(cluster, topic)) {
            archive.read(records, counting("writing " + topic, (partition, index, row) -> {
                counts[partition]++;
                if (hasWindows) {
                    StoredApplication.renumberWindow(row, counts[partition]);
                }
                appender.accept(partition, index, row);
            }));
            appender.finish();
        }
        List<Long> after = cluster.ends(topic);
        if (IntStream.range(0, counts.length)
                .anyMatch(i -> counts[i] > 0 && before.get(i) + counts[i] != after.get(i))) {
            throw new PipelineException(Reason.CONFLICT, "another producer writes to topic " + topic + "; stop it");
        }
        return before;
    }

    /** Replaces the saved topics and the store definitions of an application, and sets offsets. */
    void install(String id, Manifest.Application saved, Map<TopicPartition, Commit> offsets) {
        installTopics(id, saved);
        installProgress(id, saved, offsets);
    }

    void installTopics(String id, Manifest.Application saved) {
        StoredApplication application = cluster.application(id);
        cluster.delete(saved.topics().keySet());
        saved.topics().forEach((name, internal) -> {
            // If Kafka Streams or a user has created the topic, its settings may refuse the stored times.
            Journal.Topic topic = internal.topic();
            Map<String, String> settings = LogClient.forEventTimes(topic.config());
            cluster.create(name, new Journal.Topic(topic.partitions(), topic.replicationFactor(), settings));
            append(name, internal.records(), application.hasWindows(name, saved.definitions()));
        });
        saved.grown().forEach(cluster.logClient()::growTopic);
    }

    void installProgress(String id, Manifest.Application saved, Map<TopicPartition, Commit> offsets) {
        StoredApplication application = cluster.application(id);
        application.setDefinitions(saved.definitions(), saved.topics().keySet());
        application.setCommits(offsets);
    }
}
