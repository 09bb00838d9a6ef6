package io.splashdam.broker.coordinator.transaction;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.LogReplay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the open and prepared transactions from a partition of {@code __transaction_state}. Not thread-safe. */
public final class UnfinishedTransactions implements LogReplay {
    private final Map<String, Transaction> byId = new TreeMap<>();

    @Override
    public void onRecord(CoordinatorRecord record) {
        String id = TransactionRecords.transactionalId(record);
        byte[] value = record.value();
        if (id == null) {
            return;
        }
        Transaction transaction = value == null ? null : TransactionRecords.read(value);
        if (transaction != null && transaction.isPending()) {
            byId.put(id, transaction);
        } else {
            byId.remove(id);
        }
    }

    /** Returns the transactions. */
    public Collection<Transaction> all() {
        return byId.values();
    }

    /** Returns the records that add all these partitions to each open transaction that contains one of them. */
    public List<CoordinatorRecord> extendedTo(List<TopicPartition> partitions) {
        List<CoordinatorRecord> records = new ArrayList<>();
        byId.forEach((id, open) -> {
            if (open.state() == TransactionState.ONGOING && partitions.stream().anyMatch(open.partitions()::contains)) {
                records.add(TransactionRecords.of(
                        id, open.withPartitions(partitions, open.clientVersion(), open.updateMs())));
            }
        });
        return records;
    }
}
