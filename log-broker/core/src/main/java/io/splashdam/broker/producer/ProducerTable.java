package io.splashdam.broker.producer;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A hash map of producer entries with primitive {@code long} keys, because each appended batch looks up its producer
 * (ProducerTableBenchmark). Uses open addressing and is at most half full. An empty table allocates nothing, since most
 * partitions of an idle broker have no producers.
 *
 * <p>Counts its entries in a ledger, if it has one. Owned by the append thread.
 */
final class ProducerTable {
    private static final @Nullable ProducerEntry[] EMPTY = new ProducerEntry[0];
    private static final int FIRST_SLOTS = 4;

    private @Nullable ProducerEntry[] slots = EMPTY;
    private int size;
    private Budget.@Nullable Ledger ledger;

    /** Moves the count of all present and future entries to another ledger, or to none. */
    void countIn(Budget.@Nullable Ledger next) {
        forEach(entry -> count(entry, -1));
        ledger = next;
        forEach(entry -> count(entry, 1));
    }

    Budget.@Nullable Ledger ledger() {
        return ledger;
    }

    private void count(@Nullable ProducerEntry entry, int sign) {
        if (ledger != null && entry != null) {
            ledger.add(entry.owner, sign);
        }
    }

    void setOwner(ProducerEntry entry, Owner owner) {
        count(entry, -1);
        entry.owner = owner;
        count(entry, 1);
    }

    int size() {
        return size;
    }

    @Nullable
    ProducerEntry get(long producerId) {
        return size == 0 ? null : slots[slotOf(producerId)];
    }

    void put(ProducerEntry entry) {
        if (size * 2 >= slots.length) {
            grow();
        }
        int slot = slotOf(entry.producerId);
        if (slots[slot] == null) {
            size++;
        }
        count(slots[slot], -1);
        count(entry, 1);
        slots[slot] = entry;
    }

    void remove(long producerId) {
        removeIf(entry -> entry.producerId == producerId);
    }

    void removeIf(Predicate<ProducerEntry> shouldRemove) {
        @Nullable ProducerEntry[] old = slots;
        int survivors = 0;
        for (ProducerEntry entry : old) {
            if (entry != null && !shouldRemove.test(entry)) {
                survivors++;
            }
        }
        if (survivors == size) {
            return;
        }
        // The survivors stay counted, or other threads would see room that does not exist.
        slots = survivors == 0 ? EMPTY : new ProducerEntry[Math.max(FIRST_SLOTS, Integer.highestOneBit(survivors) * 4)];
        size = survivors;
        for (ProducerEntry entry : old) {
            if (entry != null && shouldRemove.test(entry)) {
                count(entry, -1);
            } else if (entry != null) {
                slots[slotOf(entry.producerId)] = entry;
            }
        }
    }

    void forEach(Consumer<ProducerEntry> each) {
        for (ProducerEntry entry : slots) {
            if (entry != null) {
                each.accept(entry);
            }
        }
    }

    /** Returns the entries sorted by producer id, so that the same state always gives the same snapshot. */
    ProducerEntry[] sorted() {
        ProducerEntry[] entries = new ProducerEntry[size];
        int count = 0;
        for (ProducerEntry entry : slots) {
            if (entry != null) {
                entries[count++] = entry;
            }
        }
        Arrays.sort(entries, (a, b) -> Long.compare(a.producerId, b.producerId));
        return entries;
    }

    private void grow() {
        @Nullable ProducerEntry[] old = slots;
        slots = new ProducerEntry[Math.max(FIRST_SLOTS, old.length * 2)];
        for (ProducerEntry entry : old) {
            if (entry != null) {
                slots[slotOf(entry.producerId)] = entry;
            }
        }
    }

    /** Returns the index of the producer's entry, or of the free slot for it. */
    private int slotOf(long producerId) {
        int mask = slots.length - 1;
        int slot = Long.hashCode(producerId * 0x9E3779B97F4A7C15L) & mask;
        for (ProducerEntry entry = slots[slot]; entry != null && entry.producerId != producerId; entry = slots[slot]) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
