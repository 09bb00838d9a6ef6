package io.splashdam.state.store;

import io.splashdam.state.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Reads a range in pages of random sizes. */
final class PageWalk {
    private PageWalk() {}

    static List<StorePage.Entry> all(RawStore store, KeyRange keys, Random random) {
        List<StorePage.Entry> found = new ArrayList<>();
        byte[] next = null;
        do {
            StorePage page = StorePage.read(store, keys, next, 1 + random.nextInt(20), 1 + random.nextInt(500));
            found.addAll(page.entries());
            next = page.next();
        } while (next != null);
        return found;
    }

    static List<StorePage.Entry> all(
            RawStore store, byte @Nullable [] fromKey, byte @Nullable [] toKey, long fromMs, long toMs, Random random) {
        StorePage.Query query = new StorePage.Query(fromKey, toKey, fromMs, toMs);
        List<StorePage.Entry> found = new ArrayList<>();
        byte[] next = null;
        do {
            StorePage page = StorePage.read(store, query, next, 1 + random.nextInt(20), 1 + random.nextInt(500));
            found.addAll(page.entries());
            next = page.next();
        } while (next != null);
        return found;
    }
}
