package io.splashdam.streams.engine.order;

import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Holds the work that one record or watermark has caused, and that may not fit into one commit. The steps run before the
 * next source record, and commits can happen between them (docs/internals/order.md#the-order).
 *
 * <p>Pure. Owned by the stream thread. Tasks that exchange records in memory share one instance.
 */
public final class PostponedSteps {
    /** The entry in the metadata of an offset while steps are left. Its value counts the results of the last record. */
    public static final String ENTRY = CommitMetadata.OF_INPUT + "steps";

    /** A step that closes windows forwards about this many records. Smaller steps would open too many cursors. */
    public static final int CLOSING_RECORDS = 2_000;

    private final List<Runnable> resumable = new ArrayList<>();
    private Deque<Runnable> queue = new ArrayDeque<>();

    /** Returns true if an offset was committed while steps were left. */
    public static boolean areLeft(CommitMetadata metadata) {
        return metadata.emittedMs().containsKey(ENTRY);
    }

    /** Declares a step that finds out from a store what an earlier run has left. */
    public void onResume(Runnable step) {
        resumable.add(step);
    }

    /** Adds a step even if none is declared any more, because only the commit after a step removes the entry. */
    void resume() {
        if (isEmpty()) {
            add(() -> queue.addAll(resumable));
        }
    }

    public void add(Runnable step) {
        queue.add(step);
    }

    /** Returns true if no step has to precede the current work. */
    public boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Runs the first step. The steps that it adds precede the others. */
    public void runNext() {
        Deque<Runnable> later = queue;
        queue = new ArrayDeque<>();
        later.remove().run();
        queue.descendingIterator().forEachRemaining(later::addFirst);
        queue = later;
    }
}
