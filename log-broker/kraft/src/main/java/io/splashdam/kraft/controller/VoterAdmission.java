package io.splashdam.kraft.controller;

import io.splashdam.kraft.concurrent.Waiting;
import io.splashdam.kraft.rpc.ControllerChannel;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * Waits until a controller that has joined an existing quorum is a voter. The node is not ready before, because an operator who
 * then replaces the next disk would destroy the majority.
 */
public final class VoterAdmission {
    private static final String REASON = "the quorum has not added this node as a voter yet";

    private VoterAdmission() {}

    /** Blocks until the active controller has committed a set of voters that contains the directory. */
    public static void await(Uuid directoryId, ControllerChannel channel, Waiting waiting) throws IOException {
        while (!waiting.until(ask(directoryId, channel), REASON)) {
            waiting.pause(REASON);
        }
    }

    private static CompletableFuture<Boolean> ask(Uuid directoryId, ControllerChannel channel) {
        var request = DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION);
        return channel.send(new DescribeQuorumRequest.Builder(request))
                .handle((response, failure) -> response instanceof DescribeQuorumResponseData quorum
                        && quorum.topics().stream()
                                .anyMatch(topic -> isCommittedVoter(
                                        directoryId, topic.partitions().get(0))));
    }

    /** The leader reports a new set of voters as soon as it has appended it, so its whole log must be committed. */
    private static boolean isCommittedVoter(Uuid directoryId, DescribeQuorumResponseData.PartitionData log) {
        return log.currentVoters().stream()
                        .anyMatch(voter -> voter.replicaDirectoryId().equals(directoryId))
                && log.currentVoters().stream().allMatch(voter -> voter.logEndOffset() <= log.highWatermark());
    }
}
