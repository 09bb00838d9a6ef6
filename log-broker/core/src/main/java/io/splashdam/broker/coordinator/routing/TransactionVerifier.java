package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.coordinator.group.offset.CommitRequest;
import io.splashdam.broker.coordinator.group.offset.CommitResponse;
import io.splashdam.broker.coordinator.transaction.AddPartitionsRequest;
import io.splashdam.broker.coordinator.transaction.AddPartitionsResponse;
import io.splashdam.broker.coordinator.transaction.TransactionCoordinator;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.ring.Ring;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the transaction coordinator, on this broker or another one, before a transaction first writes to a partition
 * (KIP-890). Thread-safe; no method blocks.
 */
public final class TransactionVerifier {
    /** Our coordinator holds each request for up to 100 ms, so a write waits for about a second at most. */
    private static final int MAX_ATTEMPTS = 10;

    private final Leaders leaders;
    private final VerificationGuards guards;
    private final Ring ring;
    private final GroupCoordinator groups;
    private final TransactionCoordinator local;
    private final @Nullable PeerQueues<AddPartitionsRequest, Map<TopicPartition, ErrorCode>> remote;

    /**
     * Creates a verifier.
     *
     * @param peers null on a single node
     */
    public TransactionVerifier(
            Leaders leaders,
            VerificationGuards guards,
            Ring ring,
            GroupCoordinator groups,
            TransactionCoordinator local,
            @Nullable TransactionPeers peers) {
        this.leaders = leaders;
        this.guards = guards;
        this.ring = ring;
        this.groups = groups;
        this.local = local;
        this.remote = peers == null
                ? null
                : new PeerQueues<>(peers::addPartitionsToTxn, AddPartitionsRequest::transactionalId, Map.of());
    }

    /**
     * Verifies that partitions belong to a transaction, or adds them with transaction version 2.
     *
     * @param firstSequences the first sequence number of the batch for each partition
     * @param then is called once, on any thread. It must publish its appends before it returns, with {@link
     *     Verification#checkAppend} as their precondition
     */
    public void verify(
            TransactionalWriter writer, Map<Partition, Integer> firstSequences, Consumer<Verification> then) {
        long producerId = writer.producerId();
        Map<Partition, VerificationGuards.Guard> opened = new HashMap<>();
        Set<TopicPartition> names = new TreeSet<>();
        firstSequences.forEach((partition, sequence) -> {
            opened.put(partition, guards.open(partition, producerId, writer.epoch(), sequence));
            names.add(new TopicPartition(partition.topic(), partition.number()));
        });
        askWhileBusy(
                new AddPartitionsRequest(
                        writer.transactionalId(), producerId, writer.epoch(), names, writer.isVersion2()),
                writer.isVersion2() ? MAX_ATTEMPTS : 1,
                (epoch, errors) -> then.accept(new Verification(producerId, epoch, opened, errors)));
    }

    private interface ResponseListener {
        void onResponse(int coordinatorEpoch, Function<TopicPartition, ErrorCode> errors);
    }

    /**
     * Asks again while the markers of the previous transaction are being written. The producer would log a warning for
     * each batch, and pause. A longer wait in the coordinator would delay the other requests of {@link PeerQueues}.
     */
    private void askWhileBusy(AddPartitionsRequest request, int attempts, ResponseListener listener) {
        ask(request, (epoch, errors) -> {
            if (attempts > 1
                    && request.partitions().stream().map(errors).anyMatch(ErrorCode.CONCURRENT_TRANSACTIONS::equals)) {
                askWhileBusy(request, attempts - 1, listener);
            } else {
                listener.onResponse(epoch, errors);
            }
        });
    }

    private void ask(AddPartitionsRequest request, ResponseListener listener) {
        if (remote == null) {
            askThisBroker(request, Verification.LATEST_EPOCH, listener);
            return;
        }
        TopicPartition shard =
                new TopicPartition(ClusterImage.TRANSACTIONS_TOPIC, local.partitionFor(request.transactionalId()));
        PartitionImage state = leaders.stateOf(shard);
        if (state == null || state.leader() == PartitionImage.NO_LEADER) {
            listener.onResponse(Verification.LATEST_EPOCH, name -> ErrorCode.COORDINATOR_NOT_AVAILABLE);
        } else if (leaders.isThisBroker(state.leader())) {
            askThisBroker(request, state.leaderEpoch(), listener);
        } else {
            remote.send(state.leader(), request, () -> leaders.isLeader(state.leader(), shard))
                    .thenAccept(errors -> listener.onResponse(state.leaderEpoch(), name -> remoteError(errors, name)));
        }
    }

    private void askThisBroker(AddPartitionsRequest request, int coordinatorEpoch, ResponseListener listener) {
        Consumer<AddPartitionsResponse> then = response -> listener.onResponse(coordinatorEpoch, response::of);
        if (request.isVersion2()) {
            local.add(request, then);
        } else {
            local.verify(request, then);
        }
    }

    private static ErrorCode remoteError(Map<TopicPartition, ErrorCode> errors, TopicPartition name) {
        ErrorCode error = errors.getOrDefault(name, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        return switch (error) {
            // The coordinator does not know a new topic yet, so the producer must retry.
            case UNKNOWN_TOPIC_OR_PARTITION, OPERATION_NOT_ATTEMPTED -> ErrorCode.COORDINATOR_NOT_AVAILABLE;
            // It is this broker that lacks the permission, not the producer.
            case CLUSTER_AUTHORIZATION_FAILED -> ErrorCode.INVALID_TXN_STATE;
            default -> error;
        };
    }

    /** Verifies the group's partition of {@code __consumer_offsets}, and commits offsets within the transaction. */
    public CompletionStage<CommitResponse> commitOffsets(
            TransactionalWriter writer, CommitRequest request, Owner owner) {
        Partition partition =
                leaders.local(new TopicPartition(ClusterImage.OFFSETS_TOPIC, groups.partitionFor(request.groupId())));
        if (partition == null) {
            return failed(request, ErrorCode.NOT_COORDINATOR);
        }
        CompletableFuture<Verification> verified = new CompletableFuture<>();
        CompletionStage<CommitResponse> response =
                verified.thenCompose(verification -> commitVerified(writer, request, owner, partition, verification));
        verify(writer, Map.of(partition, BatchView.NO_SEQUENCE), verified::complete);
        return response;
    }

    private CompletionStage<CommitResponse> commitVerified(
            TransactionalWriter writer,
            CommitRequest request,
            Owner owner,
            Partition partition,
            Verification verification) {
        if (!verification.errorOf(partition).isNone()) {
            return failed(request, verification.errorOf(partition));
        }
        BooleanSupplier isStillOpen = () -> verification.isStillOpen(partition);
        Supplier<ErrorCode> check = () -> partition.writer().admitProducer(writer.producerId(), owner)
                ? verification.checkAppend(partition, BatchView.NO_SEQUENCE)
                : ErrorCode.INVALID_COMMIT_OFFSET_SIZE;
        return ProducerCheck.inCluster(ring, partition, check)
                .thenCompose(error -> error.isNone()
                        ? groups.onBehalfOf(owner)
                                .commitOffsetsInTransaction(request, writer.producerId(), writer.epoch(), isStillOpen)
                        : failed(request, error));
    }

    private static CompletionStage<CommitResponse> failed(CommitRequest request, ErrorCode error) {
        return CompletableFuture.completedFuture(
                CommitResponse.failed(error, request.offsets().size()));
    }

    /** Fails the verifications that wait for a broker that is no longer the coordinator. */
    public void onMetadataChanged() {
        guards.removeClosed();
        if (remote != null) {
            remote.abandonObsolete();
        }
    }
}
