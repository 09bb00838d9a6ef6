package io.splashdam.broker.coordinator.routing;

import io.splashdam.broker.coordinator.TransactionWrite;
import io.splashdam.broker.partition.Partition;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects markers that arrive between the verification of a transaction and its first append to a partition (KIP-890).
 * Such an append would open a transaction that no coordinator ever ends.
 *
 * <p>A guard is opened before the coordinator is asked, and it ends before a marker is passed on to the log. If it is
 * still open when the batch is appended, the marker will therefore follow the batch.
 *
 * <p>Thread-safe. A lock guards the map, because guards are opened before their batches enter the ring.
 */
public final class VerificationGuards {
    /** Limits the guards of failed verifications, which get no marker. Ending a guard early only causes a retry. */
    private static final int MAX_GUARDS = 65_536;

    /** The open guards, the oldest first. */
    private final Map<Key, Guard> guards = new LinkedHashMap<>();

    private record Key(Partition partition, long producerId, int epoch) {}

    /** Belongs to one transaction in one leader epoch of a partition. */
    static final class Guard {
        private volatile boolean isOpen = true;
        private volatile int lowestSequence = Integer.MAX_VALUE;

        boolean isOpen() {
            return isOpen;
        }

        /** Returns the lowest sequence number that the producer has sent, even if that batch was rejected. */
        int lowestSequence() {
            return lowestSequence;
        }
    }

    synchronized Guard open(Partition partition, long producerId, short epoch, int firstSequence) {
        if (guards.size() >= MAX_GUARDS) {
            end(guards.keySet().iterator().next());
        }
        Guard guard = guards.computeIfAbsent(new Key(partition, producerId, epoch), key -> new Guard());
        guard.lowestSequence = Math.min(guard.lowestSequence, firstSequence);
        return guard;
    }

    /** Ends the guard of the marker's transaction. With version 2, the marker's own epoch is that of the next one. */
    synchronized void onMarker(Partition partition, TransactionWrite.EndMarker marker) {
        end(new Key(partition, marker.producerId(), marker.epoch() - 1));
        if (!marker.isVersion2()) {
            end(new Key(partition, marker.producerId(), marker.epoch()));
        }
    }

    private void end(Key key) {
        Guard guard = guards.remove(key);
        if (guard != null) {
            guard.isOpen = false;
        }
    }

    /** Removes the guards of partitions that this broker no longer leads. */
    synchronized void removeClosed() {
        guards.keySet().removeIf(key -> key.partition().isClosed());
    }
}
