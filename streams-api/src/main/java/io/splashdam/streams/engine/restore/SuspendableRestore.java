package io.splashdam.streams.engine.restore;

import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Ends a restoration between two writes if it is no longer needed. The store is then valid at its position. */
final class SuspendableRestore implements RestoreProgress {
    private final String store;
    private final RestoreProgress progress;
    private final BooleanSupplier shouldSuspend;
    private final Consumer<RestorePlan> check;
    private long endOffset;

    /** Leaves the restoration. */
    static final class Suspended extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final String store;
        final long records;

        private Suspended(String store, long records) {
            super(null, null, false, false);
            this.store = store;
            this.records = records;
        }
    }

    /** @param check can refuse a plan before the store is changed */
    SuspendableRestore(
            String store, RestoreProgress progress, BooleanSupplier shouldSuspend, Consumer<RestorePlan> check) {
        this.check = check;
        this.store = store;
        this.progress = progress;
        this.shouldSuspend = shouldSuspend;
    }

    @Override
    public void onPlanned(RestorePlan plan) {
        check.accept(plan);
        endOffset = plan.to();
        progress.onPlanned(plan);
    }

    @Override
    public boolean isAwaitingWrite() {
        return shouldSuspend.getAsBoolean();
    }

    @Override
    public void onRestored(long nextOffset, long recordsSoFar) {
        progress.onRestored(nextOffset, recordsSoFar);
        if (nextOffset < endOffset && shouldSuspend.getAsBoolean()) {
            throw new Suspended(store, recordsSoFar);
        }
    }
}
