package io.splashdam.broker;

import io.splashdam.cluster.ClusterImage;
import io.splashdam.cluster.PartitionImage;
import io.splashdam.cluster.TopicImage;
import io.splashdam.follower.LogAdjustment;
import io.splashdam.observe.EventLine;
import io.splashdam.partition.Partition;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the changes of this broker's replicas, one line for each. */
final class StateChangeLog {
    private static final Logger log = LoggerFactory.getLogger(StateChangeLog.class);

    private StateChangeLog() {}

    /** Logs the existing partitions whose leader, replicas or ISR differ between two images. */
    static void write(ClusterImage before, ClusterImage after) {
        for (TopicImage topic : after.topics()) {
            TopicImage old = before.topic(topic.id());
            for (int number = 0; old != null && number < old.partitions(); number++) {
                PartitionImage from = before.partition(old, number);
                PartitionImage to = after.partition(topic, number);
                if (from.partitionEpoch() != to.partitionEpoch()
                        && (from.replicas().contains(after.nodeId())
                                || to.replicas().contains(after.nodeId()))) {
                    log.info(EventLine.of("partition.changed")
                            .with("partition", topic.name() + "-" + number)
                            .with("leader", to.leader())
                            .with("leader.epoch", to.leaderEpoch())
                            .with("partition.epoch", to.partitionEpoch())
                            .with("replicas", ids(to.replicas()))
                            .with("isr", ids(to.isr()))
                            .toString());
                }
            }
        }
    }

    private static String ids(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Logs a finished truncation. It removes committed records only after an unclean leader election. */
    static void write(LogAdjustment done) {
        Partition closed = done.partition();
        EventLine line = EventLine.of("replica.truncated")
                .with("partition", closed)
                .with("leader.epoch", closed.leaderEpoch())
                .with("from", closed.flushedEnd())
                .with("to", closed.endOffset())
                .with("log.start", closed.startOffset());
        if (done.kind() == LogAdjustment.Kind.TRUNCATE && closed.endOffset() < closed.highWatermark()) {
            log.warn(line.with("lost.committed.offsets", closed.highWatermark() - closed.endOffset())
                    .toString());
        } else {
            log.info(line.toString());
        }
    }
}
