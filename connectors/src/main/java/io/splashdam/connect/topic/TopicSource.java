package io.splashdam.connect.topic;

import io.splashdam.connect.internal.topic.RemovedTombstones;
import io.splashdam.connect.internal.topic.TopicSourceReader;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Copies a topic of another cluster exactly once: {@code new TopicSource(() -> LogConnection.to("there:9092", Map.of()),
 * "orders")}. Keys, values, headers and timestamps are preserved, but offsets are not. A record goes to the partition
 * with the same number, modulo the number of partitions of the target topic.
 *
 * <p>New partitions are copied too. If the other topic loses records, these rules apply:
 *
 * <ul>
 *   <li>If the other topic is deleted and created again, it is copied from its beginning. Uncopied records of the old
 *       topic are lost, and records of the first two seconds can arrive twice. Kafka before 2.8 has no topic ids that
 *       show this, so give the connector a new name there.
 *   <li>If retention deletes records before they are copied, the source continues, and reports the loss. So it does for a gap in
 *       a compacted topic after a stop that was longer than {@code delete.retention.ms}.
 *   <li>If the other topic loses records and ends before the source's position, the source stops copying.
 * </ul>
 *
 * @param cluster opens a connection, which the source closes
 */
public record TopicSource(Supplier<LogConnection> cluster, String topic) implements SourceConnector {
    @Override
    public Source open(Context context) throws IOException {
        Map<String, String> committed = context.offsets();
        LogClient logClient = cluster.get().unwrap(LogClient.class);
        try {
            int partitions = logClient.partitionCount(topic);
            if (partitions < 0) {
                String message = "topic " + topic + " does not exist; create it, or set another topic";
                throw committed.isEmpty() ? new IOException(message) : new RetriableFailure(message, null);
            }
            return new TopicSourceReader(logClient, topic, partitions, committed, InstantSource.system());
        } catch (IOException e) {
            logClient.close();
            throw e;
        } catch (LogAccessFailure e) {
            logClient.close();
            throw TopicSourceReader.toRetriable(e);
        }
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.COPIES_LOG);
    }

    @Override
    public String fingerprint() {
        return "topic " + topic + " of another cluster";
    }

    @Override
    public String system() {
        return "another cluster";
    }

    /** Leaves out the offsets that hold the id of the topic and a time. */
    @Override
    public String position(String sourcePartition, String offset) {
        return sourcePartition.equals(topic) || sourcePartition.equals(RemovedTombstones.KEY)
                ? ""
                : sourcePartition + ", offset " + offset;
    }
}
