package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * AlterReplicaLogDirs (key 34), versions 1 and 2: moves replicas between the directories of a broker (KIP-113). Version
 * 2 is flexible. Only the brokers of a cluster serve it.
 *
 * <p>There is one directory, so a move to it changes nothing. The path {@code copy-again} makes a replica set its log
 * aside and copy it from another one (docs/internals/design/damage.md). Kafka rejects that path, because it is not
 * absolute.
 *
 * <p>Requires ALTER on the cluster.
 */
record AlterReplicaLogDirs(Supplier<ClusterImage> images, Partitions partitions, LogDirectory directory)
        implements RequestHandler<AlterReplicaLogDirsRequestData> {
    private static final String COPY_AGAIN = "copy-again";

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            AlterReplicaLogDirsRequestData request, RequestContext requestContext) {
        boolean isAllowed = requestContext.permissions().authorizeCluster(AclOperation.ALTER);
        var response = new AlterReplicaLogDirsResponseData();
        for (var target : request.dirs()) {
            for (var topic : target.topics()) {
                var results = new AlterReplicaLogDirTopicResult().setTopicName(topic.name());
                for (int number : topic.partitions()) {
                    ErrorCode error = isAllowed
                            ? move(topic.name(), number, target.path())
                            : ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
                    results.partitions()
                            .add(new AlterReplicaLogDirPartitionResult()
                                    .setPartitionIndex(number)
                                    .setErrorCode(error.code()));
                }
                response.results().add(results);
            }
        }
        return Futures.completed(response);
    }

    private ErrorCode move(String name, int number, String path) {
        ClusterImage image = images.get();
        TopicImage topic = image.topic(name);
        Partition replica = topic == null || number >= topic.partitions() ? null : partitions.of(topic.id(), number);
        if (topic == null || replica == null) {
            return ErrorCode.REPLICA_NOT_AVAILABLE;
        }
        if (!path.equals(COPY_AGAIN)) {
            return path.equals(String.valueOf(directory.disk().root())) ? ErrorCode.NONE : ErrorCode.LOG_DIR_NOT_FOUND;
        }
        PartitionImage state = image.partition(topic, number);
        if (state.isr().stream()
                .allMatch(id -> id == image.nodeId() || state.asideReplicas().contains(id))) {
            return ErrorCode.NOT_ENOUGH_REPLICAS;
        }
        replica.log().damage().report(replica.startOffset(), "an operator has requested a new copy");
        return ErrorCode.NONE;
    }
}
