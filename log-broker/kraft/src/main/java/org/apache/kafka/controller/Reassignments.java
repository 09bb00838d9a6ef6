package org.apache.kafka.controller;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * Keeps a reassignment from bringing back an outdated replica as an eligible leader. Kafka's controller can leave a removed
 * replica eligible. If fewer than {@code min.insync.replicas} replicas remain, they commit records without the removed one.
 * This class is Splashdam's; it is in Kafka's package because the operations of the controller are not public.
 */
public final class Reassignments {
    /** The first version of the record that has eligible leaders. */
    private static final short RECORD_VERSION = 2;

    private Reassignments() {}

    /** Does the same as {@link Controller#alterPartitionReassignments}, once no outdated replica is eligible. */
    public static CompletableFuture<AlterPartitionReassignmentsResponseData> alter(
            QuorumController controller,
            ControllerRequestContext context,
            AlterPartitionReassignmentsRequestData request) {
        return controller
                .appendWriteEvent("alterPartitionReassignments", context.deadlineNs(), () -> next(controller, request))
                .thenCompose(response -> response.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> alter(controller, context, request)));
    }

    /** The corrections are a separate write, because a reassignment may elect a leader at once. */
    private static ControllerResult<Optional<AlterPartitionReassignmentsResponseData>> next(
            QuorumController controller, AlterPartitionReassignmentsRequestData request) {
        List<ApiMessageAndVersion> corrections = new ArrayList<>();
        for (var topic : request.topics()) {
            topic.partitions().forEach(each -> correct(controller, topic.name(), each.partitionIndex(), corrections));
        }
        if (!corrections.isEmpty()) {
            return ControllerResult.of(corrections, Optional.empty());
        }
        var result = controller.replicationControl().alterPartitionReassignments(request);
        return ControllerResult.atomicOf(result.records(), Optional.of(result.response()));
    }

    private static void correct(
            QuorumController controller, String topic, int number, List<ApiMessageAndVersion> into) {
        Uuid id = controller.replicationControl().getTopicId(topic);
        PartitionRegistration state =
                id == null ? null : controller.replicationControl().getPartition(id, number);
        if (state == null) {
            return;
        }
        List<Integer> eligible = Replicas.toList(state.elr);
        var minIsr = controller.configurationControl().getTopicConfig(topic, "min.insync.replicas");
        if (eligible.retainAll(Replicas.toList(state.replicas))
                && state.replicas.length - state.addingReplicas.length < Integer.parseInt(minIsr.value())) {
            var change = new PartitionChangeRecord().setTopicId(id).setPartitionId(number);
            into.add(new ApiMessageAndVersion(change.setEligibleLeaderReplicas(eligible), RECORD_VERSION));
        }
    }
}
