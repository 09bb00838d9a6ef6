package io.splashdam.console.report;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.local.LocalException;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.report.NodeReport.Position;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Reads the first batches behind committed offsets, on the leaders of their partitions. Thread-safe. */
public final class Backlogs {
    private static final int MAX_BYTES = 64 << 10;
    private static final long WAIT_MS = 300;

    private final Broker broker;
    private final NodeCalls.Remote<Position, Backlog> backlog;

    /** Also makes this node respond to the others. */
    public Backlogs(Broker broker, NodeCalls calls) {
        this.broker = broker;
        backlog = calls.define("backlog", Position.class, Backlog.class, this::readHere);
    }

    /** Returns the backlogs that could be read quickly. */
    public Map<Position, Backlog> read(Set<Position> positions) {
        ClusterImage image = broker.image();
        Map<Position, CompletableFuture<Backlog>> started = new HashMap<>();
        for (Position position : positions) {
            TopicImage topic = image.topic(position.topic());
            PartitionImage partition = topic == null ? null : image.partition(topic, position.partition());
            if (partition != null && partition.isOnline()) {
                started.put(position, backlog.start(partition.leader(), position));
            }
        }
        Waiting.atMost(WAIT_MS, started.values());
        started.values().removeIf(each -> !each.isDone() || each.isCompletedExceptionally());
        return started.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().join()));
    }

    private Backlog readHere(Position from) {
        TopicImage topic = broker.image().topic(from.topic());
        Partition partition = topic == null ? null : broker.partitions().leader(topic.id(), from.partition());
        if (partition == null) {
            throw Refusal.unavailable("This node does not lead the partition.");
        }
        try (LocalReader reader = new LocalReader(partition, from.offset(), IsolationLevel.READ_COMMITTED)) {
            return count(reader.poll(MAX_BYTES, 0), from.offset(), reader.position());
        } catch (LocalException unreadable) {
            return new Backlog(from.offset(), -1, 0, from.offset());
        }
    }

    private static Backlog count(ByteBuffer batches, long from, long nextOffset) {
        BatchView batch = new BatchView();
        long firstOffset = nextOffset;
        long timestampMs = -1;
        long records = 0;
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            if (batch.wrap(batches, at).count() > 0 && records == 0) {
                firstOffset = Math.max(from, batch.baseOffset());
                timestampMs = batch.maxTimestamp();
            }
            records += Math.min(batch.count(), batch.nextOffset() - from);
        }
        return new Backlog(firstOffset, timestampMs, records, nextOffset);
    }
}
