package io.splashdam.kraft.raft;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import org.apache.kafka.raft.LeaderAndEpoch;

/** Provides a node's view of the metadata log. Its lag is the highest high watermark of all nodes minus its log end offset. */
public record QuorumMetrics(RaftNode raft) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        LeaderAndEpoch leader = raft.client().leaderAndEpoch();
        page.gauge(
                        "kafka_server_raftmetrics_current_leader",
                        "The id of the active controller, or -1 (current-leader).")
                .add(leader.leaderId().orElse(-1));
        page.gauge("kafka_server_raftmetrics_current_epoch", "The epoch of the quorum (current-epoch).")
                .add(leader.epoch());
        page.gauge(
                        "kafka_server_raftmetrics_high_watermark",
                        "The high watermark of the metadata log, or -1 (high-watermark).")
                .add(raft.client().highWatermark().orElse(-1));
        page.gauge(
                        "kafka_server_raftmetrics_log_end_offset",
                        "The log end offset of the metadata log (log-end-offset).")
                .add(raft.client().logEndOffset());
    }
}
