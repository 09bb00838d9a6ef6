package io.splashdam.state.store;

import java.util.List;

/**
 * Lets the stores of a thread use each other's free room between two commits (docs/internals/design/stores.md). Otherwise the busiest
 * store would cause a commit whenever it has filled its own share. The loans add up to at most 0, so the stores together keep their limits.
 *
 * <p>Owned by the thread of the stores.
 */
public final class CacheLoans {
    /** The stores are full when less than one of so many parts of their room is free. */
    private static final int PARTS = 16;

    private final List<WriteBack> stores;

    /** Ends all loans of the stores, because some of their lenders may have been closed. */
    public CacheLoans(List<StateStores> ofTasks) {
        this.stores =
                ofTasks.stream().flatMap(task -> task.writeBacks().stream()).toList();
        cancel();
    }

    /** Returns true if a store needs a commit, because it is full and the others have no room to lend. */
    public boolean needCommit() {
        if (!isAnyFull()) {
            return false;
        }
        long freeBytes = stores.stream().mapToLong(WriteBack::freeBytes).sum();
        if (freeBytes * PARTS
                > stores.stream().mapToLong(WriteBack::capacityBytes).sum()) {
            divide(freeBytes);
        } else {
            cancel();
        }
        return isAnyFull();
    }

    private boolean isAnyFull() {
        for (int i = 0; i < stores.size(); i++) {
            if (stores.get(i).isFull()) {
                return true;
            }
        }
        return false;
    }

    /** Large stores are likely to grow fastest, so most of the room is divided by size. An empty store gets some of it too. */
    private void divide(long freeBytes) {
        long usedBytes = stores.stream().mapToLong(WriteBack::sizeBytes).sum();
        for (WriteBack store : stores) {
            double share = 0.75 * store.sizeBytes() / Math.max(1, usedBytes) + 0.25 / stores.size();
            store.setLoanBytes((long) (share * freeBytes) - store.freeBytes());
        }
    }

    private void cancel() {
        stores.forEach(store -> store.setLoanBytes(0));
    }
}
