package io.splashdam.broker.record;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A thread-safe pool of objects that are expensive to create. Objects that are returned to a full pool are closed. */
final class ObjectPool<T> {
    private final AtomicReferenceArray<@Nullable T> pooled;
    private final Supplier<T> make;
    private final Consumer<T> close;

    ObjectPool(int kept, Supplier<T> make, Consumer<T> close) {
        this.pooled = new AtomicReferenceArray<>(kept);
        this.make = make;
        this.close = close;
    }

    T acquire() {
        for (int i = 0; i < pooled.length(); i++) {
            T kept = pooled.getAndSet(i, null);
            if (kept != null) {
                return kept;
            }
        }
        return make.get();
    }

    void release(T lent) {
        for (int i = 0; i < pooled.length(); i++) {
            if (pooled.compareAndSet(i, null, lent)) {
                return;
            }
        }
        close.accept(lent);
    }
}
