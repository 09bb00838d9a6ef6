package io.splashdam.console.report;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.Membership;
import io.splashdam.broker.limit.Owner;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Limits the groups, offsets and transactions of a report. Clients create them, and the console needs about a kilobyte for
 * each, so they could otherwise exhaust the heap. For one report.
 */
final class Room {
    private static final long HEAP_BYTES_PER_ITEM = 16 << 10;
    private static final int MAX_ID_CHARS = 500;

    private long freeItems;
    private long reservedItems;
    private int omitted;

    /** A console holds the reports of all nodes, so they share the room. */
    Room(ClusterImage image) {
        Membership membership = image.membership();
        freeItems = Runtime.getRuntime().maxMemory()
                / HEAP_BYTES_PER_ITEM
                / (membership == null ? 1 : Math.max(1, membership.brokers().size()));
    }

    /** Returns false for an id that is too long to be kept in the history and the changes. */
    static boolean fits(String id) {
        return id.length() <= MAX_ID_CHARS;
    }

    /**
     * Passes the things of each user to {@code add}, which takes their room. The users with few things come first. Each
     * may take three quarters of what is left, and the last one all of it.
     *
     * @param isLast false if room must be left for a further call
     */
    <T> void divide(List<T> all, Function<T, Owner> owner, boolean isLast, Consumer<List<T>> add) {
        List<List<T>> byOwner = all.stream().collect(Collectors.groupingBy(owner)).values().stream()
                .sorted(Comparator.comparingInt(List::size))
                .toList();
        for (int i = 0; i < byOwner.size(); i++) {
            reservedItems = isLast && i == byOwner.size() - 1 ? 0 : freeItems / 4;
            add.accept(byOwner.get(i));
        }
    }

    /** Returns true if a group or transaction with this many partitions fits. */
    boolean take(String id, int partitions) {
        boolean fits = fits(id) && partitions < freeItems - reservedItems;
        freeItems -= fits ? 1 + partitions : 0;
        omitted += fits ? 0 : 1;
        return fits;
    }

    int omitted() {
        return omitted;
    }
}
