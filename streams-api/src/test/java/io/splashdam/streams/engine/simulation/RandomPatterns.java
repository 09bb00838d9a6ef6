package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.pattern.Match;
import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.pattern.PatternBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Generates patterns and their events. An event such as {@code b4-17} has a kind, a digit that conditions compare, and an id. */
public final class RandomPatterns {
    private static final String KINDS = "aaabbccn";

    private final Random random;
    private final boolean hasChoices;
    private final boolean seesMatch;
    private final boolean mayForbidAnyKind;

    /**
     * @param hasChoices true to allow optional steps and ranges, with which one event can begin several matches
     * @param seesMatch true to allow conditions that see earlier events
     * @param mayForbidAnyKind false to forbid only the kind n, which no step then takes
     */
    public RandomPatterns(Random random, boolean hasChoices, boolean seesMatch, boolean mayForbidAnyKind) {
        this.random = random;
        this.hasChoices = hasChoices;
        this.seesMatch = seesMatch;
        this.mayForbidAnyKind = mayForbidAnyKind;
    }

    /** Returns a generator that may use all features. */
    public static RandomPatterns of(Random random) {
        return new RandomPatterns(random, random.nextInt(4) > 0, random.nextInt(3) == 0, random.nextBoolean());
    }

    public Pattern<String> pattern(long withinMs) {
        int steps = 1 + random.nextInt(4);
        int required = random.nextInt(steps);
        PatternBuilder<String> builder = repeated(Pattern.<String>begin("s0", ofKinds()), required > 0);
        for (int step = 1; step < steps; step++) {
            builder = repeated(further(forbidding(builder, step), "s" + step), step != required);
        }
        Pattern<String> pattern = forbidding(builder, steps).within(Duration.ofMillis(withinMs));
        return random.nextInt(3) == 0 ? pattern.overlapping() : pattern;
    }

    private PatternBuilder<String> further(PatternBuilder<String> builder, String name) {
        boolean isStrict = random.nextInt(4) == 0;
        if (seesMatch && random.nextBoolean()) {
            return isStrict ? builder.next(name, compared(ofKinds())) : builder.followedBy(name, compared(ofKinds()));
        }
        return isStrict ? builder.next(name, ofKinds()) : builder.followedBy(name, ofKinds());
    }

    private PatternBuilder<String> forbidding(PatternBuilder<String> builder, int step) {
        if (random.nextInt(4) > 0) {
            return builder;
        }
        Predicate<String> kinds = mayForbidAnyKind ? ofKinds() : event -> event.startsWith("n");
        return seesMatch && random.nextBoolean()
                ? builder.notFollowedBy("n" + step, compared(kinds))
                : builder.notFollowedBy("n" + step, kinds);
    }

    private PatternBuilder<String> repeated(PatternBuilder<String> builder, boolean mayBeOptional) {
        int count = 1 + random.nextInt(2);
        PatternBuilder<String> repeated = switch (random.nextInt(hasChoices ? 6 : 4)) {
            case 3 -> builder.times(count + 1);
            case 4 -> builder.atLeast(count);
            case 5 -> builder.times(count, count + 1 + random.nextInt(2));
            default -> null;
        };
        PatternBuilder<String> step =
                repeated == null ? builder : random.nextInt(4) == 0 ? repeated.consecutive() : repeated;
        return hasChoices && mayBeOptional && random.nextInt(4) == 0 ? step.optional() : step;
    }

    private Predicate<String> ofKinds() {
        List<String> choices = List.of("a", "a", "b", "b", "c", "ab", "bc", "abc");
        String kinds = choices.get(random.nextInt(choices.size()));
        return event -> kinds.indexOf(event.charAt(0)) >= 0;
    }

    private BiPredicate<String, Match<String>> compared(Predicate<String> kinds) {
        boolean isWithFirst = random.nextBoolean();
        return (event, match) -> kinds.test(event)
                && (match.all().isEmpty() || event.charAt(1) >= (isWithFirst ? match.first() : match.last()).charAt(1));
    }

    /** Returns events in the order of their times, which begin at 1. Some have the same time. */
    public List<Timed> events(int count) {
        List<Timed> events = new ArrayList<>();
        long timeMs = 1;
        for (int id = 0; id < count; id++) {
            timeMs += random.nextInt(3);
            events.add(new Timed(timeMs, event(random, id)));
        }
        return events;
    }

    static String event(Random random, long id) {
        return "" + KINDS.charAt(random.nextInt(KINDS.length())) + random.nextInt(5) + "-" + id;
    }
}
