package io.splashdam.state.store;

import io.splashdam.state.StateCursor;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Merges changed entries with those of the backend, in the order of their keys or in reverse order. A changed entry
 * replaces that of the backend. A deleted one hides it.
 */
final class MergedCursor implements StateCursor {
    private final Iterator<Map.Entry<byte[], byte @Nullable []>> changed;
    private final StateCursor backend;
    private final boolean isBackward;

    private Map.@Nullable Entry<byte[], byte @Nullable []> nextChanged;
    private boolean hasBackendEntry;
    private byte[] key = {};
    private byte[] value = {};

    MergedCursor(List<Map.Entry<byte[], byte @Nullable []>> changed, StateCursor backend) {
        this(changed, backend, false);
    }

    /**
     * Creates a cursor.
     *
     * @param isBackward true if both inputs are in reverse order
     */
    MergedCursor(List<Map.Entry<byte[], byte @Nullable []>> changed, StateCursor backend, boolean isBackward) {
        this.isBackward = isBackward;
        this.changed = changed.iterator();
        this.backend = backend;
        advanceChanged();
        this.hasBackendEntry = backend.next();
    }

    @Override
    public boolean next() {
        while (nextChanged != null || hasBackendEntry) {
            int order = order();
            if (order > 0) {
                key = backend.key();
                value = backend.value();
                hasBackendEntry = backend.next();
                return true;
            }
            Map.Entry<byte[], byte @Nullable []> entry = nextChanged;
            if (entry == null) {
                throw new IllegalStateException("Expected a changed entry, but found none");
            }
            if (order == 0) {
                hasBackendEntry = backend.next();
            }
            advanceChanged();
            byte[] changedValue = entry.getValue();
            if (changedValue != null) {
                key = entry.getKey();
                value = changedValue;
                return true;
            }
        }
        return false;
    }

    /**
     * Compares the next keys. The result is negative if the changed entry comes first, and positive if that of the
     * backend does.
     */
    private int order() {
        if (nextChanged == null) {
            return 1;
        }
        if (!hasBackendEntry) {
            return -1;
        }
        int order = Arrays.compareUnsigned(nextChanged.getKey(), backend.key());
        return isBackward ? -order : order;
    }

    private void advanceChanged() {
        nextChanged = changed.hasNext() ? changed.next() : null;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public byte[] value() {
        return value;
    }

    @Override
    public void close() {
        backend.close();
    }
}
