package io.splashdam.console.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Exchanges large replicas of full brokers for small ones of empty brokers, which keeps the numbers of replicas. Owned by
 * the planning thread.
 */
final class ByteLeveler {
    /** Smaller differences between two brokers are not worth copying records. */
    private static final long MIN_GAP_BYTES = 64L << 20;

    private static final double MIN_GAP_SHARE = 0.2;

    /** An exchange must narrow the difference by this share of the bytes that it copies. */
    private static final double MIN_GAIN_SHARE = 0.5;

    private final Loads loads;
    private final List<Integer> brokers;

    ByteLeveler(Loads loads, List<Integer> brokers) {
        this.loads = loads;
        this.brokers = new ArrayList<>(brokers);
    }

    void level() {
        do {
            brokers.sort(Comparator.comparingLong(loads::bytes));
        } while (exchangeAny());
    }

    private boolean exchangeAny() {
        for (int full = brokers.size() - 1; full > 0; full--) {
            for (int empty = 0; empty < full; empty++) {
                if (exchange(brokers.get(full), brokers.get(empty))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean exchange(int full, int empty) {
        long gap = loads.bytes(full) - loads.bytes(empty);
        if (gap < MIN_GAP_BYTES || gap < MIN_GAP_SHARE * loads.bytes(full)) {
            return false;
        }
        Draft small = movable(empty, full)
                .min(Comparator.comparingLong(ByteLeveler::size))
                .orElse(null);
        if (small == null) {
            return false;
        }
        ToLongFunction<Draft> gain = large -> gap - Math.abs(gap - 2 * (size(large) - size(small)));
        Optional<Draft> best = movable(full, empty)
                .filter(large -> gain.applyAsLong(large) > MIN_GAIN_SHARE * (size(large) + size(small)))
                // Tiny partitions cannot make up for one that is too large to be moved.
                .filter(large -> gain.applyAsLong(large) >= gap / loads.count(full))
                .max(Comparator.comparingLong(gain));
        best.ifPresent(large -> {
            loads.move(large, full, empty);
            loads.move(small, empty, full);
        });
        return best.isPresent();
    }

    private Stream<Draft> movable(int from, int to) {
        return loads.of(from).stream().filter(draft -> draft.canMove(from, to));
    }

    private static long size(Draft draft) {
        return draft.original.sizeBytes();
    }
}
