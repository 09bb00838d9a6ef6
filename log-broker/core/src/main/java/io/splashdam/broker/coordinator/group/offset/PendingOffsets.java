package io.splashdam.broker.coordinator.group.offset;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.offset.GroupStore.StoredOffset;
import io.splashdam.broker.coordinator.group.offset.OffsetCommitRecords.Key;
import io.splashdam.broker.limit.KeyedLedger;
import java.util.HashMap;
import java.util.Map;

/**
 * Offsets that were committed within open transactions (KIP-98). They take effect when the transaction commits.
 *
 * <p>Owned by its {@link GroupStore}. Changed only by replay.
 */
final class PendingOffsets {
    /** The estimated size of a pending offset without its strings. It is at least that of the committed one. */
    private static final int PENDING_BYTES = 640;

    private final KeyedLedger memory;
    private final Map<Long, TransactionOffsets> byProducer = new HashMap<>();

    private record TransactionOffsets(short epoch, Map<Key, StoredOffset> offsets) {}

    /** The number of transactions that contain each offset. */
    private final Map<Key, Integer> byOffset = new HashMap<>();

    /** The number of pending offsets of each group. */
    private final Map<String, Integer> byGroup = new HashMap<>();

    PendingOffsets(KeyedLedger memory) {
        this.memory = memory;
    }

    /** Returns the memory that a pending offset needs. Each has its own copies of the names. */
    static long sizeBytes(Key key, String metadata) {
        return PENDING_BYTES + GroupMemory.bytesOf(key.group()) + key.topic().length() + GroupMemory.bytesOf(metadata);
    }

    private void count(Key key, StoredOffset offset, int sign) {
        memory.add(key.group(), sign * sizeBytes(key, offset.offset().metadata()));
    }

    void put(long producerId, short epoch, Key key, StoredOffset offset) {
        StoredOffset before = byProducer
                .computeIfAbsent(producerId, id -> new TransactionOffsets(epoch, new HashMap<>()))
                .offsets()
                .put(key, offset);
        count(key, offset, 1);
        if (before == null) {
            byOffset.merge(key, 1, Integer::sum);
            byGroup.merge(key.group(), 1, Integer::sum);
        } else {
            count(key, before, -1);
        }
    }

    /** Ends the producer's transaction. Returns its pending offsets. */
    Map<Key, StoredOffset> remove(long producerId) {
        TransactionOffsets ended = byProducer.remove(producerId);
        if (ended == null) {
            return Map.of();
        }
        ended.offsets().forEach((key, offset) -> {
            count(key, offset, -1);
            countDown(byOffset, key);
            countDown(byGroup, key.group());
        });
        return ended.offsets();
    }

    /** Removes an offset from all transactions, which stay open. A tombstone has the same effect in Kafka. */
    void removeOffset(Key key) {
        if (byOffset.remove(key) == null) {
            return;
        }
        for (TransactionOffsets open : byProducer.values()) {
            StoredOffset removed = open.offsets().remove(key);
            if (removed != null) {
                count(key, removed, -1);
                countDown(byGroup, key.group());
            }
        }
    }

    /** Returns the epoch of the producer's open transaction, or -1 if it has none here. */
    short epochOf(long producerId) {
        TransactionOffsets open = byProducer.get(producerId);
        return open == null ? -1 : open.epoch();
    }

    private static <K> void countDown(Map<K, Integer> counts, K key) {
        int count = counts.getOrDefault(key, 0);
        if (count > 1) {
            counts.put(key, count - 1);
        } else {
            counts.remove(key);
        }
    }

    boolean has(Key key) {
        return byOffset.containsKey(key);
    }

    boolean hasGroup(String groupId) {
        return byGroup.containsKey(groupId);
    }

    /** Adds all pending offsets to {@code into}, in a form that tests can compare. */
    void contents(Map<String, Object> into) {
        byProducer.forEach((producer, open) -> open.offsets()
                .forEach((key, stored) -> into.put(
                        "pending " + producer + " " + key.group() + " " + key.topic() + " " + key.partition(),
                        stored.offset())));
    }
}
