package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.routing.TransactionalWriter;
import io.splashdam.broker.coordinator.routing.Verification;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.Ring;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Appends the batch of a producer, with the same calls as the server's Produce API. Reports acknowledgements to the history. */
final class ServedProduce implements AppendCallback {
    private final Partition partition;
    private final CommittedLog committed;
    private final BatchView batch;
    private final Source source;
    private final Backpressure.Reservation reservation;
    private final CompletableFuture<ErrorCode> response = new CompletableFuture<>();
    private @Nullable Verification verification;
    private AppendRule rule;

    /**
     * Holds a Produce request.
     *
     * @param writer null outside of a transaction
     */
    record Request(
            TopicPartition to,
            ByteBuffer batch,
            AppendRule acks,
            @Nullable TransactionalWriter writer) {}

    /**
     * Holds what a request has from its connection.
     *
     * @param onWaited is called when the connection may read the next request, or must be closed
     */
    record Source(Backpressure.Sender sender, int timeoutMs, Backpressure.Listener onWaited) {}

    private ServedProduce(Partition partition, CommittedLog committed, Request request, Source source) {
        this.source = source;
        this.reservation = new Backpressure.Reservation(
                partition.leadership(),
                request.batch().remaining(),
                request.acks().requiresAllReplicas());
        this.partition = partition;
        this.committed = committed;
        this.rule = request.acks();
        // The log assigns offsets in place.
        this.batch = new BatchView()
                .wrap(
                        ByteBuffer.allocate(request.batch().remaining())
                                .put(request.batch().duplicate())
                                .flip(),
                        0);
    }

    static CompletionStage<ErrorCode> serve(SimulatedBroker broker, History history, Request request) {
        return serve(broker, history, request, new Source(new Backpressure.Sender(), 1_500, isAdmitted -> {}));
    }

    static CompletionStage<ErrorCode> serve(SimulatedBroker broker, History history, Request request, Source source) {
        Partition partition = broker.leader(request.to());
        if (partition == null) {
            source.onWaited().onWaited(true);
            return CompletableFuture.completedFuture(ErrorCode.NOT_LEADER_OR_FOLLOWER);
        }
        ServedProduce produce =
                new ServedProduce(partition, history.of(partition.log().id()).committed, request, source);
        Backpressure.Listener then = isAdmitted -> produce.onWaited(isAdmitted, broker, request.writer());
        if (source.sender()
                .admit(
                        List.of(produce.reservation),
                        source.timeoutMs(),
                        isAdmitted -> broker.process.after(0, () -> then.onWaited(isAdmitted)))) {
            then.onWaited(true);
        }
        return produce.response;
    }

    private void onWaited(boolean isAdmitted, SimulatedBroker broker, @Nullable TransactionalWriter writer) {
        if (!isAdmitted) {
            response.complete(ErrorCode.REQUEST_TIMED_OUT);
        } else if (writer == null || partition.writer().isInTransaction(writer.producerId(), writer.epoch())) {
            append(broker.ring);
        } else {
            broker.coordinators
                    .verifier()
                    .verify(
                            writer,
                            Map.of(partition, batch.baseSequence()),
                            result -> onVerified(result, writer, broker.ring));
        }
        source.onWaited().onWaited(isAdmitted);
    }

    private void onVerified(Verification result, TransactionalWriter writer, Ring ring) {
        if (result.errorOf(partition).isNone()) {
            verification = result;
            rule = writer.isVersion2() ? AppendRule.VERIFIED_V2 : AppendRule.VERIFIED;
            append(ring);
        } else {
            onRejected(result.errorOf(partition), "");
        }
    }

    private void append(Ring ring) {
        ring.submit(() -> ring.tryAppend(partition, batch.buffer().duplicate(), rule, this));
    }

    @Override
    public ErrorCode checkPrecondition() {
        return verification == null ? ErrorCode.NONE : verification.checkAppend(partition, batch.baseSequence());
    }

    @Override
    public boolean waitsBelowMinIsr() {
        return true;
    }

    @Override
    public long timeoutMs() {
        return source.timeoutMs();
    }

    @Override
    public void onWaitingForFollowers() {
        reservation.onWaitingForFollowers();
    }

    @Override
    public void onAppended(long baseOffset, long logAppendTimeMs) {
        if (rule != AppendRule.ACKS_LEADER) {
            committed.onAcknowledged(baseOffset, batch);
        }
        reservation.onAcknowledged();
        response.complete(ErrorCode.NONE);
    }

    @Override
    public void onRejected(ErrorCode error, String message) {
        reservation.onRejected();
        response.complete(error);
    }
}
