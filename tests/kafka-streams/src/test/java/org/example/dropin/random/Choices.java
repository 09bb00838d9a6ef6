package org.example.dropin.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Makes the random choices of one seed, and keeps notes on them for the report of a failure. */
final class Choices {
    private final SplittableRandom random;
    private final List<String> notes = new ArrayList<>();
    private int names;

    Choices(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean oneIn(int count) {
        return below(count) == 0;
    }

    /** Returns true in one of {@code count} cases, and notes the option if it does. */
    boolean option(int count, String option) {
        boolean isChosen = oneIn(count);
        if (isChosen) {
            note(option);
        }
        return isChosen;
    }

    <T> T of(List<T> all) {
        return all.get(below(all.size()));
    }

    /** Prefers the last element, so that operators form chains. */
    <T> T recent(List<T> all) {
        return oneIn(2) ? all.getLast() : of(all);
    }

    Duration ms(String what, Integer... all) {
        int ms = of(List.of(all));
        note(what + "=" + ms);
        return Duration.ofMillis(ms);
    }

    String name(String prefix) {
        return prefix + "-" + names++;
    }

    /** Returns a name in one of four cases, and otherwise null. */
    String nameOrNull(String prefix) {
        return oneIn(4) ? name(prefix) : null;
    }

    void note(String text) {
        notes.add(text);
    }

    List<String> notes() {
        return notes;
    }
}
