package io.splashdam.broker.coordinator;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the regular expressions of clients, and bounds the work of matching them. The syntax is that of RE2. An
 * expression must match the whole name. Stateless.
 */
public final class ClientPattern {
    /** Expressions up to this size may take up to {@link #MAX_STEPS}. */
    private static final int ORDINARY_SIZE = 256;

    /** The further steps that larger expressions may take in the worst case. A step takes about 10 ns. */
    private static final long MAX_EXTRA_STEPS = 30_000_000;

    /** A larger heap holds more names, but the coordinator must not work for so long that it counts as stuck. */
    private static final long MAX_STEPS = 500_000_000;

    private static final int STEPS_TO_COMPILE_AN_INSTRUCTION = 100;

    private ClientPattern() {}

    /** Returns why an expression is not accepted, or null if it is. */
    public static @Nullable String flawOf(String regex) {
        String flaw = PatternShape.flawOf(regex);
        if (flaw != null) {
            return flaw;
        }
        try {
            Pattern.compile(regex);
            return null;
        } catch (PatternSyntaxException e) {
            return e.getDescription();
        }
    }

    /** Compiles an expression. It matches nothing if it has a flaw. */
    public static Predicate<String> compile(String regex) {
        return flawOf(regex) == null ? Pattern.compile(regex)::matches : name -> false;
    }

    /** Returns whether matching each of the expressions against each of the names is certain to end soon. */
    public static boolean isAffordable(Collection<String> regexes, List<String> names) {
        long chars = names.stream().mapToLong(name -> name.length() + 1).sum();
        long steps = 0;
        for (String regex : regexes) {
            steps += PatternShape.sizeOf(regex) * STEPS_TO_COMPILE_AN_INSTRUCTION
                    + PatternShape.stepsOf(regex, names.size(), chars);
            if (steps > Math.min(MAX_STEPS, MAX_EXTRA_STEPS + ORDINARY_SIZE * chars)) {
                return false;
            }
        }
        return true;
    }
}
