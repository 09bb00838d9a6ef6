package io.splashdam.streams.engine.timer;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import java.util.List;

/** Passes entries of a {@link DueQueue} to {@link RawStore#readAhead}. Owned by the task's thread. */
final class ExpectedEntries {
    static final int MAX_COUNT = 64;

    private final ByteSink bytes = new ByteSink(0);
    private final int[] at = new int[MAX_COUNT];
    private final int[] lengths = new int[MAX_COUNT];

    /** @param keyAt where the key of the store begins in an entry */
    void readAhead(List<byte[]> entries, int keyAt, RawStore store) {
        copy(entries, keyAt);
        store.readAhead(bytes.array(), at, lengths, 0, entries.size());
    }

    /** Each of the entries must be put or deleted next. */
    void expectWrites(List<byte[]> entries, RawStore store) {
        copy(entries, 0);
        store.expectWrites(bytes.array(), at, lengths, entries.size());
    }

    private void copy(List<byte[]> entries, int keyAt) {
        bytes.clear();
        for (int i = 0; i < entries.size(); i++) {
            byte[] entry = entries.get(i);
            at[i] = bytes.size();
            lengths[i] = entry.length - keyAt;
            bytes.write(entry, keyAt, lengths[i]);
        }
    }
}
