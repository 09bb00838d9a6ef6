package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.Soak;
import io.splashdam.streams.engine.matcher.Automaton;
import io.splashdam.streams.engine.matcher.Event;
import io.splashdam.streams.engine.matcher.Finding;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import io.splashdam.streams.engine.matcher.Move;
import io.splashdam.streams.engine.simulation.PatternDriver.Report;
import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.pattern.Pattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the matcher and the operator with the model, on random patterns and events. */
class PatternModelTest {
    @Test
    void theMatcherFindsTheMatchesOfTheModel() {
        compareMatcher(600);
    }

    @Test
    void theOperatorReportsThemAtTheirTimesWithAndWithoutItsCache() {
        compareOperator(10);
    }

    @Test
    void theResultsOfLateEventsDoNotDependOnTheCache() {
        compareLateEvents(4);
    }

    @Test
    void noEventThatHasBeenReadRefutesAReportedAbsence() {
        checkAbsences(20);
    }

    @Test
    @Tag("soak")
    void noEventThatHasBeenReadRefutesOneOfManyReportedAbsences() {
        checkAbsences(Soak.size(2_000));
    }

    @Test
    @Tag("soak")
    void manyPatternsHaveTheMatchesOfTheModel() {
        compareMatcher(Soak.size(300_000));
        compareOperator(Soak.size(5_000));
    }

    @Test
    @Tag("soak")
    void theResultsOfManyLateEventsDoNotDependOnTheCache() {
        compareLateEvents(Soak.size(2_000));
    }

    private static void checkAbsences(int seeds) {
        int absences = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            RandomPatterns patterns = RandomPatterns.of(random);
            Pattern<String> pattern = patterns.pattern(random.nextInt(random.nextBoolean() ? 14 : 30));
            List<List<Timed>> ofKeys = Stream.generate(() -> patterns.events(40))
                    .limit(1 + random.nextInt(2))
                    .toList();
            ToLongFunction<Timed> arrivalMs = event -> {
                SplittableRandom delays = new SplittableRandom(event.hashCode());
                return event.timeMs() + (delays.nextInt(4) == 0 ? delays.nextInt(12) : 0);
            };

            for (Report report : PatternDriver.reports(pattern, ofKeys, true, seed % 2 == 0, arrivalMs)) {
                if (PatternModel.claimsAbsence(pattern, report.result().value())) {
                    assertThat(PatternModel.unrefuted(pattern, report.read()))
                            .as("seed %d: %s in %s", seed, pattern, report.read())
                            .contains(report.result().value());
                    absences++;
                }
            }
        }
        assertThat(absences).isGreaterThan(seeds);
    }

    private static void compareLateEvents(int seeds) {
        int results = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            RandomPatterns patterns = RandomPatterns.of(random);
            Pattern<String> pattern = patterns.pattern(random.nextInt(60));
            List<List<Timed>> ofKeys =
                    Stream.generate(() -> patterns.events(50)).limit(3).toList();
            boolean withIncomplete = random.nextBoolean();
            ToLongFunction<Timed> arrivalMs =
                    event -> event.timeMs() + new SplittableRandom(event.hashCode()).nextInt(20);

            List<List<Timed>> cached = PatternDriver.results(pattern, ofKeys, withIncomplete, true, arrivalMs);

            assertThat(PatternDriver.results(pattern, ofKeys, withIncomplete, false, arrivalMs))
                    .as("seed %d: %s", seed, pattern)
                    .isEqualTo(cached);
            results += cached.stream().mapToInt(List::size).sum();
        }
        assertThat(results).isGreaterThan(seeds);
    }

    private static void compareMatcher(int seeds) {
        int results = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            RandomPatterns patterns = RandomPatterns.of(random);
            Pattern<String> pattern = patterns.pattern(random.nextInt(14));
            List<Timed> events = patterns.events(30);
            List<String> expected = PatternModel.results(pattern, events).stream()
                    .map(Timed::value)
                    .sorted()
                    .toList();

            assertThat(findings(pattern, events))
                    .as("seed %d: %s in %s", seed, pattern, events)
                    .isEqualTo(expected);
            results += expected.size();
        }
        assertThat(results).isGreaterThan(seeds);
    }

    @SuppressWarnings("unchecked")
    private static List<String> findings(Pattern<?> pattern, List<Timed> events) {
        List<String> texts = new ArrayList<>();
        Consumer<Finding> findings =
                each -> texts.add((each.isComplete() ? "" : PatternModel.INCOMPLETE) + each.match());
        KeyMatcher matcher = new KeyMatcher(new Automaton((Pattern<Object>) pattern), true, KeyMatcher.NONE);
        long number = 0;
        for (Timed event : events) {
            if (matcher.plan(new Event(number, event.timeMs(), false, event.value()), true) instanceof Move move) {
                matcher.apply(move, findings);
                number++;
            }
            matcher.report(event.timeMs() - 1, findings);
        }
        matcher.report(Long.MAX_VALUE, findings);
        assertThat(matcher.firstNeeded()).isEqualTo(KeyMatcher.NONE);
        return texts.stream().sorted().toList();
    }

    private static void compareOperator(int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            RandomPatterns patterns = RandomPatterns.of(random);
            Pattern<String> pattern = patterns.pattern(random.nextInt(random.nextBoolean() ? 14 : 40));
            List<List<Timed>> ofKeys =
                    Stream.generate(() -> patterns.events(50)).limit(4).toList();
            boolean withIncomplete = random.nextBoolean();

            List<List<Timed>> results = PatternDriver.results(pattern, ofKeys, withIncomplete, seed % 2 == 0);

            for (int key = 0; key < ofKeys.size(); key++) {
                assertThat(results.get(key))
                        .as("seed %d: %s in %s", seed, pattern, ofKeys.get(key))
                        .containsExactlyInAnyOrderElementsOf(PatternModel.results(pattern, ofKeys.get(key)).stream()
                                .filter(each -> withIncomplete || !each.value().startsWith(PatternModel.INCOMPLETE))
                                .toList());
            }
        }
    }
}
