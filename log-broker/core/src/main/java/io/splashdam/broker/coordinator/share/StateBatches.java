package io.splashdam.broker.coordinator.share;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Combines batches into a list that is sorted, has no overlaps, and has no adjacent batches that could be one.
 *
 * <p>Where batches overlap, the higher delivery count wins, and then the later state. All brokers of a cluster replay
 * the same updates, so this rule must be that of Kafka's {@code PersisterStateBatchCombiner}.
 */
public final class StateBatches {
    private static final Comparator<StateBatch> PRIORITY =
            Comparator.comparingInt(StateBatch::deliveryCount).thenComparing(StateBatch::state);

    /** Follows the last batch of each list, so that the end of a list needs no special case. */
    private static final StateBatch END = new StateBatch(Long.MAX_VALUE, Long.MAX_VALUE, DeliveryState.AVAILABLE, 0);

    private StateBatches() {}

    /**
     * Returns the combination of both lists, without the offsets below {@code startOffset}.
     *
     * @param changes may be in any order, and may overlap, like {@code stored}
     */
    public static List<StateBatch> combine(List<StateBatch> stored, List<StateBatch> changes, long startOffset) {
        return overlay(sorted(stored), sorted(changes), startOffset);
    }

    /** Returns the batches in order and without overlaps. This is a merge sort. */
    private static List<StateBatch> sorted(List<StateBatch> batches) {
        if (isSorted(batches)) {
            return batches;
        }
        int middle = batches.size() / 2;
        return combine(batches.subList(0, middle), batches.subList(middle, batches.size()), 0);
    }

    private static boolean isSorted(List<StateBatch> batches) {
        for (int i = 1; i < batches.size(); i++) {
            if (batches.get(i).firstOffset() <= batches.get(i - 1).lastOffset()) {
                return false;
            }
        }
        return true;
    }

    /** Walks through two sorted lists. Each step copies the offsets up to the next border of a batch. */
    private static List<StateBatch> overlay(List<StateBatch> left, List<StateBatch> right, long startOffset) {
        List<StateBatch> result = new ArrayList<>(left.size() + right.size());
        int leftIndex = 0;
        int rightIndex = 0;
        long next = startOffset;
        while (true) {
            leftIndex = skipBelow(left, leftIndex, next);
            rightIndex = skipBelow(right, rightIndex, next);
            StateBatch one = leftIndex < left.size() ? left.get(leftIndex) : END;
            StateBatch other = rightIndex < right.size() ? right.get(rightIndex) : END;
            long first = Math.max(next, Math.min(one.firstOffset(), other.firstOffset()));
            if (first == END.firstOffset()) {
                return List.copyOf(result);
            }
            long last = Math.min(lastUnchanged(one, first), lastUnchanged(other, first));
            append(result, winnerAt(first, one, other), first, last);
            next = last + 1;
        }
    }

    private static int skipBelow(List<StateBatch> batches, int from, long offset) {
        int index = from;
        while (index < batches.size() && batches.get(index).lastOffset() < offset) {
            index++;
        }
        return index;
    }

    /** Returns the last offset before the batch begins, or the last offset of the batch if it has begun. */
    private static long lastUnchanged(StateBatch batch, long offset) {
        return batch.firstOffset() > offset ? batch.firstOffset() - 1 : batch.lastOffset();
    }

    private static StateBatch winnerAt(long offset, StateBatch one, StateBatch other) {
        if (one.firstOffset() > offset) {
            return other;
        }
        if (other.firstOffset() > offset) {
            return one;
        }
        return PRIORITY.compare(one, other) >= 0 ? one : other;
    }

    private static void append(List<StateBatch> result, StateBatch source, long first, long last) {
        long from = first;
        if (!result.isEmpty()) {
            StateBatch previous = result.getLast();
            if (previous.lastOffset() + 1 == first && PRIORITY.compare(previous, source) == 0) {
                from = result.removeLast().firstOffset();
            }
        }
        boolean isWhole = from == source.firstOffset() && last == source.lastOffset();
        result.add(isWhole ? source : new StateBatch(from, last, source.state(), source.deliveryCount()));
    }
}
