package io.splashdam.server.api.record;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.backup.remote.BackupSessions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.DamagedReplicas;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.DiskSpace;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.wire.TaggedFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DescribeLogDirs (key 35), versions 1 to 5: returns the log directory, the size of its file system, and the size of
 * each partition (KIP-113).
 *
 * <p>Version 2 is flexible. Version 3 adds an error code for the whole response. Version 4 adds the size of the file
 * system (KIP-827). Version 5 tells whether the directory accepts new partitions (KIP-1066), which it always does here.
 *
 * <p>There is one log directory. A broker that stores its data in memory calls it {@code memory}. The journal is not
 * counted, because it does not belong to any partition.
 *
 * <p>In a cluster, a tagged field requests the state-change log instead ({@link StateChangePages}). Another one
 * carries the calls between web consoles, and requires CLUSTER_ACTION. A third one marks {@link DamagedReplicas}.
 *
 * <p>Requires DESCRIBE on the cluster. The tagged field of {@link BackupSessions} requires ALTER.
 */
record DescribeLogDirs(
        Supplier<ClusterImage> images,
        Partitions partitions,
        LogDirectory directory,
        @Nullable StateChangePages pages,
        Site site,
        BackupSessions backups)
        implements RequestHandler<DescribeLogDirsRequestData> {
    private static final String IN_MEMORY = "memory";
    // Kafka's lag is the replica's own high watermark minus its log end offset. Only a move between directories has
    // one.
    private static final long NO_LAG = 0;

    private static final RepeatLog log = RepeatLog.of(DescribeLogDirs.class);

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeLogDirsRequestData request, RequestContext requestContext) {
        Optional<byte[]> backup = TaggedFields.find(request, BackupSessions.TAG);
        if (backup.isPresent()) {
            return backUp(backup.get(), requestContext.permissions());
        }
        Optional<byte[]> call = TaggedFields.find(request, Peers.CONSOLE_TAG);
        if (!requestContext
                .permissions()
                .authorizeCluster(call.isPresent() ? AclOperation.CLUSTER_ACTION : AclOperation.DESCRIBE)) {
            return Futures.completed(
                    new DescribeLogDirsResponseData().setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
        }

        WebConsole console = site.webConsole();
        if (call.isPresent() && console != null && images.get().isCluster()) {
            return console.onNodeCall(call.get()).thenApply(DescribeLogDirs::ofConsole);
        }
        var page = pages == null ? null : pages.respond(request);
        if (page != null) {
            return page;
        }
        DescribeLogDirsResult result = new DescribeLogDirsResult().setLogDir(name());
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        response.results().add(result);
        if (directory.isFailed()) {
            return Futures.completed(failed(response, result));
        }
        try {
            DiskSpace space = directory.disk().space();
            result.setTotalBytes(space.totalBytes()).setUsableBytes(space.usableBytes());
        } catch (IOException e) {
            log.error("Cannot read the size of the file system of {}", name(), e);
            return Futures.completed(failed(response, result));
        }
        if (request.topics() == null) {
            images.get().topics().forEach(topic -> addAll(topic, result));
        } else {
            request.topics().forEach(wanted -> add(wanted, result));
        }
        return Futures.completed(response);
    }

    private CompletionStage<DescribeLogDirsResponseData> backUp(byte[] request, Permissions permissions) {
        var response = new DescribeLogDirsResponseData();
        if (!permissions.authorizeCluster(AclOperation.ALTER)) {
            return CompletableFuture.completedFuture(
                    response.setErrorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
        }
        return backups.handle(request, permissions::audit).handle((result, failure) -> {
            if (failure == null) {
                TaggedFields.add(response, BackupSessions.TAG, result);
                return response;
            }
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            String text =
                    cause instanceof FileSystemException ? FailureText.of(cause) : String.valueOf(cause.getMessage());
            TaggedFields.add(response, BackupSessions.TAG, text.getBytes(StandardCharsets.UTF_8));
            boolean mayPass = cause instanceof IOException || cause instanceof RejectedExecutionException;
            return response.setErrorCode((mayPass ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.INVALID_REQUEST).code());
        });
    }

    private static DescribeLogDirsResponseData ofConsole(byte[] result) {
        var response = new DescribeLogDirsResponseData();
        TaggedFields.add(response, Peers.CONSOLE_TAG, result);
        return response;
    }

    private String name() {
        var root = directory.disk().root();
        return root == null ? IN_MEMORY : root.toString();
    }

    private static DescribeLogDirsResponseData failed(
            DescribeLogDirsResponseData response, DescribeLogDirsResult result) {
        result.setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
        return response;
    }

    private void addAll(TopicImage topic, DescribeLogDirsResult to) {
        DescribeLogDirsTopic described = new DescribeLogDirsTopic().setName(topic.name());
        for (Partition partition : partitions.of(topic.id())) {
            described.partitions().add(described(partition));
        }
        if (!described.partitions().isEmpty()) {
            to.topics().add(described);
        }
    }

    /** Adds the requested partitions of a topic. As in Kafka, partitions without a local replica are left out. */
    private void add(DescribableLogDirTopic wanted, DescribeLogDirsResult to) {
        DescribeLogDirsTopic described = new DescribeLogDirsTopic().setName(wanted.topic());
        TopicImage topic = images.get().topic(wanted.topic());
        for (int number : wanted.partitions()) {
            Partition partition = topic == null ? null : partitions.of(topic.id(), number);
            if (partition != null) {
                described.partitions().add(described(partition));
            }
        }
        if (!described.partitions().isEmpty()) {
            to.topics().add(described);
        }
    }

    private static DescribeLogDirsPartition described(Partition partition) {
        var described = new DescribeLogDirsPartition()
                .setPartitionIndex(partition.number())
                .setPartitionSize(partition.log().sizeBytes())
                .setOffsetLag(NO_LAG)
                .setIsFutureKey(false);
        LogDamage damage = partition.log().damage();
        if (damage.isDamaged() && !damage.isOutdated()) {
            TaggedFields.add(described, DamagedReplicas.TAG, new byte[0]);
        }
        return described;
    }
}
