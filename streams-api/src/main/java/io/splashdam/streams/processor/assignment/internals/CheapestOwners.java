package io.splashdam.streams.processor.assignment.internals;

/**
 * Exchanges tasks between owners until the sum of the costs is minimal. Each owner keeps its number of tasks.
 *
 * <p>The sum is minimal exactly if there is no cycle of owners in which it pays for each to pass a task to the next. The
 * algorithm of Bellman and Ford finds such cycles.
 */
final class CheapestOwners {
    private static final int NONE = -1;

    private CheapestOwners() {}

    /**
     * Changes the owners.
     *
     * @param owners the owner of each task
     * @param costs for each task, its cost with each owner
     */
    static void optimize(int[] owners, long[][] costs) {
        boolean isImproved = owners.length > 0;
        while (isImproved) {
            isImproved = exchangeInCycle(owners, costs);
        }
    }

    private static boolean exchangeInCycle(int[] owners, long[][] costs) {
        int ownerCount = costs[0].length;
        long[] distances = new long[ownerCount];
        // The task that an owner receives on the cheapest path to it.
        int[] received = new int[ownerCount];
        int last = NONE;
        for (int round = 0; round < ownerCount; round++) {
            last = relax(owners, costs, distances, received);
            if (last == NONE) {
                return false;
            }
        }
        // A path that still becomes cheaper leads back into a cycle.
        for (int step = 0; step < ownerCount; step++) {
            last = owners[received[last]];
        }
        int owner = last;
        do {
            int task = received[owner];
            int previous = owners[task];
            owners[task] = owner;
            owner = previous;
        } while (owner != last);
        return true;
    }

    /** Returns the last owner to which a cheaper path was found, or {@link #NONE}. */
    private static int relax(int[] owners, long[][] costs, long[] distances, int[] received) {
        int last = NONE;
        for (int task = 0; task < owners.length; task++) {
            for (int to = 0; to < distances.length; to++) {
                long distance = distances[owners[task]] + costs[task][to] - costs[task][owners[task]];
                if (distance < distances[to]) {
                    distances[to] = distance;
                    received[to] = task;
                    last = to;
                }
            }
        }
        return last;
    }
}
