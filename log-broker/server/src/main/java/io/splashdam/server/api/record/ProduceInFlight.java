package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.routing.Verification;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.PartitionBatches;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.ProduceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A Produce request whose batches are being appended. Passes the batches of each partition (a row) to the ring, and
 * sends the response when all rows are complete.
 *
 * <pre>
 *   offer ─► the ring accepts a row ─► … ─► the reply completes the row ─► the last one sends the response
 *     ▲           │ ring full: the connection pauses, so that later requests do not overtake
 *     └── space ◄─┘
 * </pre>
 *
 * <p>In a cluster, a request that expects a response first waits until the replicas have room for it ({@link
 * Backpressure}). The connection pauses in the meantime.
 *
 * <p>The first batches of a transaction in a partition need the consent of the transaction coordinator. The connection
 * pauses in the meantime. They are rejected if a marker overtakes them ({@link ProducedTransaction}).
 *
 * <p>Rows are offered by the connection's event loop, or by the thread of that consent or the append thread while the
 * connection pauses. Replies arrive on the ring's threads, one for each row. The atomic counter {@code missing} makes
 * all rows visible to the thread that completes the last one.
 */
final class ProduceInFlight {
    private static final RepeatLog log = RepeatLog.of(ProduceInFlight.class);

    private static final short ACKS_NONE = 0;
    private static final short ALL = -1;

    /** After this time, a request that waits for its coordinator leaves its room in the window to other producers. */
    private static final long MAX_VERIFICATION_MS = 1_000;

    private final Connection connection;
    private final PendingResponse pendingResponse;
    private final Frame frame;
    private final DecodedRequest.Produce decoded;
    private final ProduceResponse response;
    private final @Nullable PartitionBatches[] rows;
    private final Backpressure.@Nullable Reservation[] reservations;
    private final Ring ring;
    private final RequestTimer.TimedRequest timedRequest;

    /** Number of incomplete rows, plus one until all rows have been offered. */
    private final AtomicInteger missing;

    /**
     * Number of rows that still use the frame, plus one until all have been offered. The frame is released before the
     * followers have fetched, because their requests need the same memory budget.
     */
    private final AtomicInteger unwritten;

    private final AtomicBoolean isAnswered = new AtomicBoolean();
    private final @Nullable ProducedTransaction transaction;
    private @Nullable Verification verification;
    private Owner owner = Owner.NONE;
    private int throttleMs;
    private int nextRow;
    private boolean isPausing;
    private boolean isReserved;

    /**
     * Creates a request that has not been started.
     *
     * @param rows the batches to append; null for rows that were rejected
     * @param transaction null if the request is not transactional
     */
    ProduceInFlight(
            Connection connection,
            PendingResponse pendingResponse,
            Frame frame,
            DecodedRequest.Produce decoded,
            ProduceResponse response,
            @Nullable PartitionBatches[] rows,
            @Nullable ProducedTransaction transaction,
            Ring ring,
            RequestTimer.TimedRequest timedRequest) {
        this.connection = connection;
        this.pendingResponse = pendingResponse;
        this.frame = frame;
        this.decoded = decoded;
        this.response = response;
        this.rows = rows;
        this.reservations = new Backpressure.Reservation[rows.length];
        this.transaction = transaction;
        this.ring = ring;
        this.timedRequest = timedRequest;
        this.missing = new AtomicInteger(rows.length + 1);
        this.unwritten = new AtomicInteger(rows.length + 1);
    }

    /** Begins to append for a client. The response will report this throttle time. */
    void start(int reportedThrottleMs, Owner client, Backpressure.Sender sender) {
        owner = client;
        throttleMs = reportedThrottleMs;
        List<Backpressure.Reservation> parts = decoded.request().acks() == ACKS_NONE ? List.of() : reserveRows();
        isReserved = !parts.isEmpty();
        // The fetches of followers must find memory, or the wait would never end.
        long timeoutMs =
                pendingResponse.usesLastMemory() ? 0 : decoded.request().timeoutMs();
        if (parts.isEmpty()
                || sender.admit(parts, timeoutMs, isAdmitted -> connection.execute(() -> onWaited(isAdmitted)))) {
            append();
        } else {
            pause();
        }
    }

    private List<Backpressure.Reservation> reserveRows() {
        List<Backpressure.Reservation> parts = new ArrayList<>();
        for (int row = 0; row < rows.length; row++) {
            PartitionBatches append = rows[row];
            Leadership leadership = append == null ? null : append.partition().leadership();
            if (append != null && leadership != null) {
                var part = new Backpressure.Reservation(
                        leadership,
                        append.batches().remaining(),
                        decoded.request().acks() == ALL);
                reservations[row] = part;
                parts.add(part);
            }
        }
        return parts;
    }

    private void onWaited(boolean isAdmitted) {
        if (isAdmitted && connection.isOpen()) {
            append();
            return;
        }
        // The later requests must not overtake this one. The client sends them again on a new connection.
        connection.drainAndLinger();
        for (int row = 0; row < rows.length; row++) {
            PartitionBatches append = rows[row];
            if (append != null) {
                append.partition().trafficListener().onProduceFailed();
                response.fail(row, ErrorCode.REQUEST_TIMED_OUT, Backpressure.REFUSAL);
                rows[row] = null;
            }
        }
        offer();
    }

    private void append() {
        if (transaction == null || transaction.isOpenEverywhere(rows)) {
            submit();
        } else {
            verify(transaction);
        }
    }

    private void verify(ProducedTransaction of) {
        pause();
        Future<?> lapse = isReserved ? connection.schedule(this::cancelReservations, MAX_VERIFICATION_MS) : null;
        of.verify(rows, result -> {
            if (lapse != null) {
                lapse.cancel(false);
            }
            refuseByCoordinator(of, result);
            verification = result;
            submit();
        });
    }

    private void refuseByCoordinator(ProducedTransaction of, Verification result) {
        for (int row = 0; row < rows.length; row++) {
            PartitionBatches append = rows[row];
            ErrorCode error = append == null ? ErrorCode.NONE : of.errorOf(result, append);
            if (!error.isNone()) {
                response.fail(row, error, null);
                rows[row] = null;
            }
        }
    }

    /**
     * Passes the rows to the ring. If it is full, they wait there in order with all other requests. Markers that the
     * coordinator writes later therefore cannot overtake rows that it has verified.
     */
    private void submit() {
        if (!ring.trySubmit(this::offer)) {
            // Before the rows wait, because the append thread resumes the connection as soon as they are accepted.
            pause();
            ring.submit(this::offer);
        }
    }

    /** Offers the remaining rows. Returns false if the ring is full. */
    private boolean offer() {
        while (nextRow < rows.length) {
            if (!offerRow(nextRow)) {
                return false;
            }
            nextRow++;
        }
        if (isPausing) {
            connection.resume();
        }
        releaseRow();
        completeRow();
        return true;
    }

    private boolean offerRow(int row) {
        PartitionBatches append = rows[row];
        if (append == null) {
            cancelReservation(row);
            releaseRow();
            completeRow();
            return true;
        }
        AppendRule requested = AppendRule.ofAcks(decoded.request().acks() == ALL);
        AppendRule rule =
                verification != null && transaction != null ? transaction.verified(append, requested) : requested;
        return ring.tryAppend(append.partition(), append.batches(), rule, new Row(append.partition(), row));
    }

    private void cancelReservations() {
        for (int row = 0; row < rows.length; row++) {
            cancelReservation(row);
        }
    }

    private void cancelReservation(int row) {
        Backpressure.Reservation reservation = reservations[row];
        if (reservation != null) {
            reservation.onRejected();
        }
    }

    /** Pauses the connection, so that later requests do not overtake this one. */
    private void pause() {
        if (!isPausing) {
            isPausing = true;
            connection.pause();
        }
    }

    private void releaseRow() {
        if (unwritten.decrementAndGet() == 0) {
            frame.release();
            pendingResponse.releaseFrameBudget();
        }
    }

    private void completeRow() {
        if (missing.decrementAndGet() == 0) {
            finish();
        }
    }

    /** Sends the response. Runs on a thread of the ring, which must not be stopped by an exception. */
    private void finish() {
        if (!isAnswered.getAndSet(true)) {
            answer(response);
        }
    }

    /** Responds without waiting for the ring, which may hang, if another broker leads one of the partitions now. */
    void abandonIfHandedOver(Partitions partitions) {
        // The threads of the ring may still write to the other response.
        var refusal = new ProduceResponse(decoded.request());
        boolean isAffected = false;
        for (int row = 0; row < rows.length; row++) {
            PartitionBatches append = rows[row];
            boolean isHandedOver = append != null && partitions.isHandedOver(append.partition());
            refusal.fail(row, isHandedOver ? ErrorCode.NOT_LEADER_OR_FOLLOWER : ErrorCode.REQUEST_TIMED_OUT, null);
            isAffected |= isHandedOver;
        }
        if (isAffected && !isAnswered.getAndSet(true)) {
            answer(refusal);
            connection.drain();
        }
    }

    private void answer(ProduceResponse result) {
        try {
            if (decoded.request().acks() != ACKS_NONE) {
                pendingResponse.send(result.encode(decoded.header(), throttleMs));
            } else {
                completeWithoutResponse(result);
            }
        } catch (RuntimeException | Error unexpected) {
            log.error("Cannot send the response to a Produce request of {}", connection, unexpected);
            connection.close("the response to a Produce request failed: " + unexpected);
        } finally {
            reportErrors(result);
        }
    }

    private void reportErrors(ProduceResponse result) {
        for (int row = 0; row < rows.length; row++) {
            timedRequest.error(result.error(row));
        }
        timedRequest.ended();
    }

    /** Completes a request with acks=0. The client expects no response, so an error closes the connection. */
    private void completeWithoutResponse(ProduceResponse result) {
        for (int row = 0; row < rows.length; row++) {
            if (!result.error(row).isNone()) {
                connection.close("a Produce request with acks=0 failed: " + result.error(row));
                return;
            }
        }
        pendingResponse.completeEmpty();
    }

    /** Receives the ring's reply for one row. */
    private final class Row implements AppendCallback {
        private final Partition partition;
        private final int row;
        private boolean isReleased;

        Row(Partition partition, int row) {
            this.partition = partition;
            this.row = row;
        }

        @Override
        public Owner owner() {
            return owner;
        }

        @Override
        public ErrorCode checkPrecondition() {
            return verification == null || transaction == null
                    ? ErrorCode.NONE
                    : transaction.checkAppend(verification, Objects.requireNonNull(rows[row]));
        }

        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            response.succeed(row, baseOffset, logAppendTimeMs, partition.startOffset());
            Backpressure.Reservation reservation = reservations[row];
            if (reservation != null) {
                reservation.onAcknowledged();
            }
            release();
            completeRow();
        }

        @Override
        public void onWaitingForFollowers() {
            Backpressure.Reservation reservation = reservations[row];
            if (reservation != null) {
                reservation.onWaitingForFollowers();
            }
            release();
        }

        @Override
        public boolean waitsBelowMinIsr() {
            return true;
        }

        @Override
        public long timeoutMs() {
            return decoded.request().timeoutMs();
        }

        @Override
        public void onRejected(ErrorCode error, String message) {
            partition.trafficListener().onProduceFailed();
            response.fail(row, error, message);
            cancelReservation(row);
            release();
            completeRow();
        }

        private void release() {
            if (!isReleased) {
                isReleased = true;
                releaseRow();
            }
        }
    }
}
