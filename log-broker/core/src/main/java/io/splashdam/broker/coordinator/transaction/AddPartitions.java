package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.coordinator.Completion;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.Decision;
import io.splashdam.broker.coordinator.PendingRequest;
import io.splashdam.broker.coordinator.transaction.TransactionEntry.Waiter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Handles AddPartitionsToTxn requests. The entry of an unknown transactional id is null. Owned by its {@link
 * TransactionShard}.
 *
 * @param schedule sets the timer of an entry for which a request has begun to wait
 */
record AddPartitions(TransactionMemory memory, int maxDecisionBytes, Consumer<TransactionEntry> schedule) {
    /**
     * How long a request to add partitions waits until the previous transaction is complete. Then the sender must
     * retry. The same value as in Kafka.
     */
    private static final long ADD_MAX_WAIT_MS = 100;

    Decision add(
            @Nullable TransactionEntry entry,
            AddPartitionsRequest request,
            PendingRequest<AddPartitionsResponse> pendingRequest,
            ClockReading now) {
        ErrorCode error = entry == null
                ? ErrorCode.INVALID_PRODUCER_ID_MAPPING
                : check(entry.stored, request.producerId(), request.epoch());
        if (error == ErrorCode.CONCURRENT_TRANSACTIONS && entry != null) {
            entry.waiters.add(new Waiter(request, pendingRequest, now.nowMs() + ADD_MAX_WAIT_MS));
            schedule.accept(entry);
            return Decision.EMPTY;
        }
        if (!error.isNone() || entry == null) {
            return Decision.respond(pendingRequest, AddPartitionsResponse.failed(error));
        }
        List<CoordinatorRecord> records = new ArrayList<>(1);
        AddPartitionsResponse response = responseFor(request, add(entry.stored, request, now, records), records);
        return new Decision(records, List.of(new Completion<>(pendingRequest, response)));
    }

    /** Returns the response, and removes the record if the transaction exceeds a limit with the added partitions. */
    private AddPartitionsResponse responseFor(
            AddPartitionsRequest request, Transaction with, List<CoordinatorRecord> records) {
        if (!records.isEmpty() && !memory.admit(request.transactionalId(), with)) {
            records.clear();
            return AddPartitionsResponse.failed(ErrorCode.POLICY_VIOLATION);
        }
        boolean isTooLarge = records.removeIf(record -> record.sizeBytes() > maxDecisionBytes);
        return AddPartitionsResponse.failed(isTooLarge ? ErrorCode.INVALID_REQUEST : ErrorCode.NONE);
    }

    /** Returns the state with the added partitions, and appends it to {@code records} if it has changed. */
    private static Transaction add(
            Transaction to, AddPartitionsRequest request, ClockReading now, List<CoordinatorRecord> records) {
        boolean isNew =
                to.state() != TransactionState.ONGOING || !to.partitions().containsAll(request.partitions());
        if (!isNew) {
            return to;
        }
        short version = request.isVersion2() ? Transaction.VERSION_2 : 0;
        Transaction with = to.withPartitions(request.partitions(), version, now.wallMs());
        records.add(TransactionRecords.of(request.transactionalId(), with));
        return with;
    }

    /** Returns NONE if the producer owns the transactional id and may write now, otherwise the error. */
    private static ErrorCode check(Transaction now, long producerId, short epoch) {
        if (now.state().isPrepared()) {
            // The owner of the id is known only when this transaction is complete.
            return ErrorCode.CONCURRENT_TRANSACTIONS;
        }
        if (now.producerId() != producerId) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return now.epoch() == epoch ? ErrorCode.NONE : ErrorCode.PRODUCER_FENCED;
    }

    /** Checks whether the partitions were added, for a client that adds partitions before it produces to them. */
    static Decision verify(
            @Nullable TransactionEntry entry,
            AddPartitionsRequest request,
            PendingRequest<AddPartitionsResponse> pendingRequest) {
        ErrorCode error = entry == null
                ? ErrorCode.INVALID_PRODUCER_ID_MAPPING
                : check(entry.stored, request.producerId(), request.epoch());
        if (!error.isNone() || entry == null) {
            return Decision.respond(pendingRequest, AddPartitionsResponse.failed(error));
        }
        Set<TopicPartition> missing = new HashSet<>(request.partitions());
        missing.removeAll(entry.stored.partitions());
        return Decision.respond(pendingRequest, new AddPartitionsResponse(ErrorCode.NONE, missing));
    }

    /** Handles the requests that have waited until the previous transaction is complete. */
    void addWaiting(
            TransactionEntry entry,
            Transaction completed,
            ClockReading now,
            List<CoordinatorRecord> records,
            List<Completion<?>> completions) {
        Transaction current = completed;
        for (Waiter waiter = entry.waiters.poll(); waiter != null; waiter = entry.waiters.poll()) {
            AddPartitionsRequest request = waiter.request();
            ErrorCode error = check(current, request.producerId(), request.epoch());
            List<CoordinatorRecord> added = new ArrayList<>(1);
            Transaction with = error.isNone() ? add(current, request, now, added) : current;
            AddPartitionsResponse response =
                    error.isNone() ? responseFor(request, with, added) : AddPartitionsResponse.failed(error);
            current = response.error().isNone() ? with : current;
            records.addAll(added);
            completions.add(new Completion<>(waiter.pendingRequest(), response));
        }
    }
}
