package io.splashdam.streams.processor.assignment.internals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CheapestOwnersTest {
    @Test
    void exchangesReachTheCostOfTheBestPermutation() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int ownerCount = 1 + random.nextInt(4);
            int[] before = random.ints(6, 0, ownerCount).toArray();
            long[][] costs = Stream.generate(
                            () -> random.longs(ownerCount, 0, 20).toArray())
                    .limit(before.length)
                    .toArray(long[][]::new);
            int[] owners = before.clone();

            CheapestOwners.optimize(owners, costs);

            assertThat(owners).as("seed %d", seed).containsExactlyInAnyOrder(before);
            assertThat(IntStream.range(0, owners.length)
                            .mapToLong(task -> costs[task][owners[task]])
                            .sum())
                    .as("seed %d", seed)
                    .isEqualTo(cheapest(before, costs, 0));
        }
    }

    private static long cheapest(int[] owners, long[][] costs, int task) {
        long best = task == owners.length ? 0 : Long.MAX_VALUE;
        for (int i = task; i < owners.length; i++) {
            int[] swapped = owners.clone();
            swapped[task] = owners[i];
            swapped[i] = owners[task];
            best = Math.min(best, costs[task][swapped[task]] + cheapest(swapped, costs, task + 1));
        }
        return best;
    }
}
