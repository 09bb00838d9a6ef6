package io.splashdam.connect.oracle;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Makes the choices of one seed. */
final class Dice {
    private final Random random;

    Dice(long seed) {
        // The first numbers of Random are similar for consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    int below(int limit) {
        return random.nextInt(limit);
    }

    boolean isOneIn(int cases) {
        return below(cases) == 0;
    }

    <T> T pick(List<T> choices) {
        return choices.get(below(choices.size()));
    }

    void shuffle(List<?> elements) {
        Collections.shuffle(elements, random);
    }
}
