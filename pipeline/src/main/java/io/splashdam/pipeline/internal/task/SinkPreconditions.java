package io.splashdam.pipeline.internal.task;

import io.splashdam.pipeline.internal.provenance.TargetOwner;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the conditions that a pipeline sets for opening one of its sinks.
 *
 * <p>The thread that starts the {@link SinkTask} sets them. Any thread may read them.
 */
final class SinkPreconditions {
    /** Null if the target need not be replaced. */
    private volatile @Nullable PendingReplacement pendingReplacement;

    /** Null if the sink is not a part of a pipeline. */
    private volatile @Nullable TargetOwner owner;

    /** Returns false while the offsets of the sink may still be changed. */
    private volatile BooleanSupplier mayOpen = () -> true;

    /** Must be called before the task starts. */
    void setReplacement(PendingReplacement due) {
        pendingReplacement = due;
    }

    /** Must be called before the task starts. */
    void setOwner(TargetOwner ofTarget) {
        owner = ofTarget;
    }

    /** Must be called before the task starts. */
    void delayUntil(BooleanSupplier isReady) {
        mayOpen = isReady;
    }

    /** Returns null if the target need not be replaced, or has been replaced. */
    @Nullable
    PendingReplacement dueReplacement() {
        PendingReplacement due = pendingReplacement;
        return due == null || due.isDone() ? null : due;
    }

    @Nullable
    TargetOwner owner() {
        return owner;
    }

    /** Returns true if the sink may be opened now. */
    boolean areMet() {
        return areMet(pendingReplacement);
    }

    /** Returns true if the sink may be opened now for a result of {@link #dueReplacement}. */
    boolean areMet(@Nullable PendingReplacement due) {
        return (due == null || due.isReleased()) && mayOpen.getAsBoolean();
    }
}
