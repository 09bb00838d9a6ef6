package io.splashdam.tests.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.streams.engine.simulation.PatternDriver;
import io.splashdam.streams.engine.simulation.PatternModel;
import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.engine.simulation.PatternPath;
import io.splashdam.streams.engine.simulation.RandomPatterns;
import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.pattern.PatternStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.flink.cep.nfa.aftermatch.AfterMatchSkipStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random patterns in the test driver and in Flink's CEP library. */
@Tag("soak")
class SameMatchesAsFlinkIT {
    private static final int SEEDS = Soak.size(2_000);
    private static final int KEYS = 4;

    private interface Check {
        void run(Pattern<String> pattern, List<Timed> events, List<String> complete, List<String> incomplete)
                throws Exception;
    }

    /** Flink reports each partial match that times out, as an overlapping pattern does. */
    @Test
    void patternsWithFixedCountsHaveTheSameMatches() throws Exception {
        compare(
                random -> new RandomPatterns(random, false, random.nextBoolean(), false),
                (pattern, events, complete, incomplete) -> {
                    var skip = pattern.isOverlapping()
                            ? AfterMatchSkipStrategy.skipToNext()
                            : AfterMatchSkipStrategy.skipPastLastEvent();
                    FlinkMatches flink = new FlinkMatches(pattern, events, skip);
                    assertThat(complete).containsExactlyInAnyOrderElementsOf(texts(flink.complete));
                    if (pattern.isOverlapping()) {
                        assertThat(incomplete).containsExactlyInAnyOrderElementsOf(texts(flink.timedOut));
                    } else {
                        assertThat(texts(flink.timedOut)).containsAll(incomplete);
                    }
                });
    }

    /** Flink does not say which of the matches with the same first and last event it reports, so the test chooses among all of them. */
    @Test
    void patternsWithChoicesHaveThePreferredOnesOfFlinksMatches() throws Exception {
        compare(random -> new RandomPatterns(random, true, false, false), (pattern, events, complete, incomplete) -> {
            List<PatternPath> all = new FlinkMatches(pattern, events, AfterMatchSkipStrategy.noSkip()).complete;
            assertThat(complete).containsExactlyInAnyOrderElementsOf(texts(preferred(all, pattern)));
        });
    }

    /** Flink also tries each repetition without its last events. A condition that sees these events can tell the difference. */
    @Test
    void patternsWithChoicesAndConditionsOnEarlierEventsHaveOnlyMatchesOfFlink() throws Exception {
        compare(random -> new RandomPatterns(random, true, true, false), (pattern, events, complete, incomplete) -> {
            List<PatternPath> all = new FlinkMatches(pattern, events, AfterMatchSkipStrategy.noSkip()).complete;
            assertThat(texts(all)).containsAll(complete);
        });
    }

    private static void compare(Function<Random, RandomPatterns> generator, Check check) throws Exception {
        int matches = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            RandomPatterns patterns = generator.apply(random);
            Pattern<String> pattern = Stream.generate(() -> patterns.pattern(random.nextInt(14)))
                    .filter(SameMatchesAsFlinkIT::isSupportedByFlink)
                    .findFirst()
                    .orElseThrow();
            List<List<Timed>> ofKeys =
                    Stream.generate(() -> patterns.events(30)).limit(KEYS).toList();
            List<List<Timed>> results = PatternDriver.results(pattern, ofKeys, true, seed % 2 == 0);
            for (int key = 0; key < KEYS; key++) {
                List<String> complete = select(results.get(key), "");
                try {
                    check.run(pattern, ofKeys.get(key), complete, select(results.get(key), PatternModel.INCOMPLETE));
                } catch (AssertionError e) {
                    throw new AssertionError("seed " + seed + ": " + pattern + " in " + ofKeys.get(key), e);
                }
                matches += complete.size();
            }
        }
        assertThat(matches).isGreaterThan(SEEDS);
    }

    private static boolean isSupportedByFlink(Pattern<String> pattern) {
        List<PatternStep<String>> steps = pattern.steps();
        return IntStream.range(1, steps.size())
                .filter(index -> steps.get(index).isForbidden())
                .allMatch(index -> canForbidBetween(steps.get(index - 1), steps.subList(index + 1, steps.size())));
    }

    /**
     * Returns false for the places at which Flink has no forbidden events:
     *
     * <ul>
     *   <li>Behind an optional step, it refuses the pattern.
     *   <li>Before steps that are all optional, it reports the match at once.
     *   <li>Behind {@code times(2, 4)}, it overlooks a forbidden event after the second one, although it does not behind {@code times(4)}.
     *   <li>Behind {@code timesOrMore} at the end of a pattern, it loses the match unless another event follows in time.
     * </ul>
     */
    private static boolean canForbidBetween(PatternStep<String> previous, List<PatternStep<String>> later) {
        boolean hasRequiredLater = later.stream().anyMatch(step -> !step.isOptional() && !step.isForbidden());
        boolean isFixed = previous.min() == previous.max();
        return !previous.isOptional()
                && (later.isEmpty()
                        ? isFixed
                        : hasRequiredLater && (isFixed || previous.max() == PatternStep.UNLIMITED));
    }

    private static List<PatternPath> preferred(List<PatternPath> all, Pattern<String> pattern) {
        Comparator<PatternPath> order = Comparator.comparingInt(PatternPath::firstEvent)
                .thenComparingInt(path -> pattern.steps().getLast().isForbidden() ? 0 : path.lastEvent())
                .thenComparing(Comparator.naturalOrder());
        List<PatternPath> chosen = new ArrayList<>();
        int usedUpTo = -1;
        for (PatternPath path : all.stream().sorted(order).toList()) {
            if (path.firstEvent() > usedUpTo) {
                chosen.add(path);
                usedUpTo = pattern.isOverlapping() ? path.firstEvent() : path.lastEvent();
            }
        }
        return chosen;
    }

    private static List<String> select(List<Timed> results, String prefix) {
        return results.stream()
                .filter(result -> result.value().startsWith(prefix + "{"))
                .map(result -> result.value().substring(prefix.length()))
                .toList();
    }

    private static List<String> texts(List<PatternPath> paths) {
        return paths.stream().map(PatternPath::toString).toList();
    }
}
