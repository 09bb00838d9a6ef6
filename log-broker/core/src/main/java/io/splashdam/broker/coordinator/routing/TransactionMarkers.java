package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.transaction.MarkerWriter;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.NewProducers;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.producer.ProducerStates;
import io.splashdam.broker.producer.SequenceCheck;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.Ring;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes transaction markers into the partitions that this broker leads. Markers for {@code __consumer_offsets} are
 * written by the group coordinator, which then commits or discards the pending offsets. Thread-safe.
 */
public final class TransactionMarkers implements MarkerWriter {
    private final Leaders leaders;
    private final VerificationGuards guards;
    private final Ring ring;
    private final GroupCoordinator groups;
    private final InstantSource clock;

    /** Creates the writer from the components of a broker. */
    public TransactionMarkers(
            Leaders leaders, VerificationGuards guards, Ring ring, GroupCoordinator groups, InstantSource clock) {
        this.leaders = leaders;
        this.guards = guards;
        this.ring = ring;
        this.groups = groups;
        this.clock = clock;
    }

    @Override
    public CompletionStage<ErrorCode> write(TopicPartition to, TransactionWrite.EndMarker marker) {
        Partition partition = leaders.local(to);
        if (partition == null) {
            return CompletableFuture.completedFuture(
                    leaders.stateOf(to) == null
                            ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION
                            : ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        guards.onMarker(partition, marker);
        CompletionStage<ErrorCode> written = to.topic().equals(ClusterImage.OFFSETS_TOPIC)
                ? passToGroups(partition, marker)
                : append(partition, marker);
        return partition.isReplicated() ? written.thenApply(TransactionMarkers::errorForCoordinator) : written;
    }

    private CompletionStage<ErrorCode> passToGroups(Partition partition, TransactionWrite.EndMarker marker) {
        return ProducerCheck.inCluster(ring, partition, () -> check(partition, marker))
                .thenCompose(error -> error.isNone()
                        ? groups.endTransaction(partition.number(), marker)
                        : CompletableFuture.completedFuture(error));
    }

    private static ErrorCode check(Partition partition, TransactionWrite.EndMarker marker) {
        if (!partition.writer().admitProducer(marker.producerId(), NewProducers.MARKERS)) {
            return ErrorCode.NOT_ENOUGH_REPLICAS;
        }
        ProducerStates producers = partition.log().appender().producers();
        SequenceCheck check = producers.checkMarker(
                marker.producerId(), marker.epoch(), marker.coordinatorEpoch(), marker.isVersion2());
        return check instanceof SequenceCheck.Rejected rejected ? rejected.error() : ErrorCode.NONE;
    }

    private CompletionStage<ErrorCode> append(Partition partition, TransactionWrite.EndMarker marker) {
        ByteBuffer batch = new EndTransactionMarker(marker.isCommit(), marker.coordinatorEpoch())
                .toBatch(marker.producerId(), marker.epoch(), clock.millis());
        AppendRule rule = marker.isVersion2() ? AppendRule.MARKER_V2 : AppendRule.MARKER;
        Reply reply = new Reply(new CompletableFuture<>());
        ring.submit(() -> ring.tryAppend(partition, batch, rule, reply));
        return reply.future();
    }

    /** Replaces errors that Kafka's coordinator does not expect, because it would never send the marker again. */
    private static ErrorCode errorForCoordinator(ErrorCode error) {
        return switch (error) {
            case NONE,
                    INVALID_PRODUCER_EPOCH,
                    TRANSACTION_COORDINATOR_FENCED,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                    REQUEST_TIMED_OUT,
                    KAFKA_STORAGE_ERROR -> error;
            default -> ErrorCode.NOT_LEADER_OR_FOLLOWER;
        };
    }

    private record Reply(CompletableFuture<ErrorCode> future) implements AppendCallback {
        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            future.complete(ErrorCode.NONE);
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            future.complete(error);
        }
    }
}
