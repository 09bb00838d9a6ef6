package io.splashdam.broker.config.setting;

import java.util.Collection;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the known key that is most similar to an unknown one, measured by the number of inserted, removed, changed or
 * swapped letters.
 */
public final class NearestKey {
    private NearestKey() {}

    /**
     * Returns the most similar known key, or null if none is similar enough. If several are equally similar, returns
     * the first in alphabetical order.
     */
    public static @Nullable String find(String key, Collection<String> known) {
        return find(key, known, Math.max(2, key.length() / 3) + 1);
    }

    /**
     * Returns the most similar known key whose distance to {@code key} is less than {@code bound}, or null if there is
     * none.
     */
    public static @Nullable String find(String key, Collection<String> known, int bound) {
        String nearest = null;
        int least = bound;
        for (String candidate : new TreeSet<>(known)) {
            int distance = distance(key, candidate, least);
            if (distance < least) {
                least = distance;
                nearest = candidate;
            }
        }
        return nearest;
    }

    /**
     * Returns the edit distance (optimal string alignment), or a value of at least {@code bound} if it is not below
     * {@code bound}.
     */
    static int distance(String a, String b, int bound) {
        if (Math.abs(a.length() - b.length()) >= bound) {
            return bound;
        }
        int[] beforeLast = new int[b.length() + 1];
        int[] last = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            last[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int changed = last[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, Math.min(last[j], row[j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    row[j] = Math.min(row[j], beforeLast[j - 2] + 1);
                }
            }
            int[] free = beforeLast;
            beforeLast = last;
            last = row;
            row = free;
        }
        return last[b.length()];
    }
}
