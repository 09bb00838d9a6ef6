package io.splashdam.streams.engine.order;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds what one writer has promised about its further records in one partition.
 *
 * <p>Promises come from <em>rounds</em>, in which a thread asks the log how far the writers are. They cover only records
 * that were in the log before the round began: a writer that has processed all its input can get older records a
 * moment later. A promise applies when the partition has been read up to the end that it had in that round.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class PromiseQueue {
    private static final int MAX_PENDING = 16;

    private final Deque<Pending> pending = new ArrayDeque<>();
    private Promise promise = Promise.NONE;

    private record Pending(long endOffset, Promise promise) {}

    /** Adds a promise about the records from an offset on. {@link UpstreamProgress} also passes watermarks as offsets. */
    public void add(long endOffset, Promise next) {
        while (pending.size() == MAX_PENDING || (!pending.isEmpty() && pending.getLast().endOffset >= endOffset)) {
            pending.removeLast();
        }
        pending.add(new Pending(endOffset, next));
    }

    /** Returns the latest promise that applies when all records before an offset have been processed. */
    public Promise at(long offset) {
        while (!pending.isEmpty() && pending.getFirst().endOffset <= offset) {
            promise = pending.removeFirst().promise;
        }
        return promise;
    }
}
