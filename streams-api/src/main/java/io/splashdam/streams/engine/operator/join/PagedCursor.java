package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import org.jspecify.annotations.Nullable;

/**
 * Reads a store from a key on, for a caller that usually stops early. An ordinary cursor would first copy all unwritten
 * entries behind that key; this one copies them in growing pages. The store must not change while the cursor is open.
 */
final class PagedCursor implements StateCursor {
    private static final int FIRST_PAGE_ENTRIES = 8;
    private static final int MAX_PAGE_ENTRIES = 4_096;

    private final RawStore store;
    private int pageEntries = FIRST_PAGE_ENTRIES;

    /** Null if {@link #page} is the last one. */
    private byte @Nullable [] nextPage;

    private StateCursor page;

    PagedCursor(RawStore store, byte[] from) {
        this.store = store;
        this.page = open(from);
    }

    private StateCursor open(byte[] from) {
        nextPage = store.reader().endOfPage(from, null, pageEntries);
        pageEntries = Math.min(MAX_PAGE_ENTRIES, 4 * pageEntries);
        return store.range(from, nextPage);
    }

    @Override
    public boolean next() {
        while (!page.next()) {
            if (nextPage == null) {
                return false;
            }
            StateCursor finished = page;
            page = open(nextPage);
            finished.close();
        }
        return true;
    }

    @Override
    public byte[] key() {
        return page.key();
    }

    @Override
    public byte[] value() {
        return page.value();
    }

    @Override
    public void close() {
        page.close();
    }
}
