package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateException;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of the keys of a store, ordered by a time and then by their bytes. It may be larger than the heap
 * (docs/internals/design/operators.md). When the keys on the heap exceed their limit, they are written to a temporary
 * file as a sorted run. The runs are merged while the keys are removed, so each key is written and read at most once.
 *
 * <p>Owned by the task's thread.
 */
public final class KeysByTime implements AutoCloseable {
    /** The heap that a key needs apart from its bytes. */
    private static final int KEY_OVERHEAD_BYTES = 56;

    private final long maxHeapBytes;
    private final Supplier<File> path;
    private final PriorityQueue<TimedKey> onHeap = new PriorityQueue<>();
    private final PriorityQueue<Run> runs = new PriorityQueue<>(Comparator.comparing(Run::first));
    private long heapBytes;
    private @Nullable ScratchFile file;

    /** An element of the queue. */
    // The array is compared by compareTo only.
    @SuppressWarnings("ArrayRecordComponent")
    public record TimedKey(long timeMs, byte[] key) implements Comparable<TimedKey> {
        @Override
        public int compareTo(TimedKey other) {
            int order = Long.compare(timeMs, other.timeMs);
            return order != 0 ? order : Arrays.compareUnsigned(key, other.key);
        }
    }

    /** @param rest the further keys, each as {@code time:8 length:4 key} */
    private record Run(TimedKey first, DataInputStream rest) {}

    /** @param path returns the name of the temporary file, whose directory must exist; called only if a file is needed */
    public KeysByTime(long maxHeapBytes, Supplier<File> path) {
        this.maxHeapBytes = maxHeapBytes;
        this.path = path;
    }

    public void add(long timeMs, byte[] key) {
        onHeap.add(new TimedKey(timeMs, key));
        heapBytes += KEY_OVERHEAD_BYTES + key.length;
        if (heapBytes > maxHeapBytes) {
            spill();
        }
    }

    private void spill() {
        ByteSink sorted = new ByteSink(1024);
        while (!onHeap.isEmpty()) {
            TimedKey next = onHeap.remove();
            sorted.writeLong(next.timeMs);
            sorted.writeInt(next.key.length);
            sorted.write(next.key, 0, next.key.length);
        }
        heapBytes = 0;
        try {
            if (file == null) {
                file = new ScratchFile(path.get());
            }
            continueRun(new DataInputStream(file.add(sorted.array(), sorted.size())));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void continueRun(DataInputStream rest) throws IOException {
        if (rest.available() > 0) {
            long timeMs = rest.readLong();
            byte[] key = new byte[rest.readInt()];
            rest.readFully(key);
            runs.add(new Run(new TimedKey(timeMs, key), rest));
        }
    }

    /** Returns the least key. The queue must not be empty. */
    public TimedKey first() {
        return isFirstOnHeap() ? onHeap.element() : runs.element().first;
    }

    private boolean isFirstOnHeap() {
        if (runs.isEmpty() || onHeap.isEmpty()) {
            return runs.isEmpty();
        }
        return onHeap.element().compareTo(runs.element().first) < 0;
    }

    /** Removes the least key. The queue must not be empty. */
    public void removeFirst() {
        if (isFirstOnHeap()) {
            heapBytes -= KEY_OVERHEAD_BYTES + onHeap.remove().key.length;
            return;
        }
        try {
            continueRun(runs.remove().rest);
        } catch (IOException e) {
            throw failure(e);
        }
        if (runs.isEmpty()) {
            close();
        }
    }

    private StateException failure(IOException cause) {
        return new StateException(
                "The temporary file " + path.get() + " cannot be used (" + cause.getMessage()
                        + "); make room on its disk, or set state.dir to another one",
                cause);
    }

    /** Deletes the temporary file. */
    @Override
    public void close() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
