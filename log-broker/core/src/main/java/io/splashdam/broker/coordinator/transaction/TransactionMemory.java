package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.limit.AbandonedNames;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.KeyedLedger;
import io.splashdam.broker.limit.Owner;
import java.util.Objects;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Counts the memory of the transactional ids of one shard. Owned by its {@link TransactionShard}. */
final class TransactionMemory {
    /** The estimated size of the objects of an id, without its name and its partitions. */
    private static final int ID_BYTES = 480;

    private static final int PARTITION_BYTES = 96;

    private final KeyedLedger ledger;

    TransactionMemory(Budget budget) {
        ledger = new KeyedLedger(budget, 0);
    }

    void claim(String transactionalId, Owner owner) {
        ledger.claim(transactionalId, owner);
    }

    void claim(String transactionalId, Owner owner, long wallMs) {
        ledger.claim(transactionalId, owner, wallMs);
    }

    AbandonedNames abandoned(int successors, ToLongFunction<String> lastUseMs) {
        return new AbandonedNames(ledger, successors, lastUseMs);
    }

    Owner ownerOf(String transactionalId) {
        return ledger.ownerOf(transactionalId);
    }

    Owner ownerOf(CoordinatorRecord record) {
        return ledger.ownerOf(Objects.requireNonNull(TransactionRecords.transactionalId(record)));
    }

    boolean admitId(String transactionalId) {
        return ledger.admit(transactionalId, ID_BYTES);
    }

    boolean admit(String transactionalId, Transaction next) {
        return ledger.admit(transactionalId, sizeBytes(next) - ledger.bytesOf(transactionalId));
    }

    /** Counts the new state of an id, which is null if the id was deleted. */
    void update(String transactionalId, @Nullable Transaction stored) {
        ledger.add(transactionalId, (stored == null ? 0 : sizeBytes(stored)) - ledger.bytesOf(transactionalId));
        ledger.forgetEmptied();
    }

    private static long sizeBytes(Transaction transaction) {
        long bytes = ID_BYTES;
        for (TopicPartition partition : transaction.partitions()) {
            bytes += PARTITION_BYTES + partition.topic().length();
        }
        return bytes;
    }

    void close() {
        ledger.close();
    }
}
