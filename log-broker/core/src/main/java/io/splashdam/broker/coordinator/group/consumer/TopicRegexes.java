package io.splashdam.broker.coordinator.group.consumer;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Matches regular expressions against topic names. The syntax is that of RE2, which needs only linear time for any
 * expression. An expression must match the whole name. Internal topics never match.
 */
public final class TopicRegexes {
    /** The maximum length of an expression. */
    static final int MAX_CHARS = 10_000;

    /**
     * The maximum product of all repetition counts. An expression such as {@code (a{1000}){1000}} would use up the
     * heap.
     */
    private static final long MAX_REPETITIONS = 10_000;

    /** The maximum length of an expression after its repeated groups have been copied, which the compiler does. */
    private static final long MAX_EXPANDED_CHARS = 200_000;

    private TopicRegexes() {}

    /** Returns whether an expression is valid, and small enough to be compiled. */
    public static boolean isValid(String regex) {
        return check(regex) == null;
    }

    /** Returns null if the expression is valid, otherwise the error. */
    static @Nullable GroupError check(String regex) {
        if (regex.length() > MAX_CHARS) {
            return invalid(regex.substring(0, 100) + "…", "it is longer than " + MAX_CHARS + " characters");
        }
        if (repetitions(regex) > MAX_REPETITIONS) {
            return invalid(regex, "its repetitions multiply to more than " + MAX_REPETITIONS);
        }
        // An empty quotation, \Q\E, may stand between a group and its count.
        boolean repeatsGroup = regex.contains("){") || regex.contains("\\E{");
        if (repeatsGroup && repetitions(regex) * regex.length() > MAX_EXPANDED_CHARS) {
            return invalid(regex, "its length times its repetitions is more than " + MAX_EXPANDED_CHARS);
        }
        try {
            Pattern.compile(regex);
            return null;
        } catch (PatternSyntaxException e) {
            return invalid(regex, e.getDescription());
        }
    }

    private static GroupError invalid(String regex, String reason) {
        return new GroupError(
                ErrorCode.INVALID_REGULAR_EXPRESSION,
                "The subscription's pattern `" + regex + "` cannot be compiled: " + reason + ".");
    }

    /**
     * Returns the product of all repetition counts, as if they were nested. This can reject a valid expression, but
     * never accepts one that is too large.
     */
    private static long repetitions(String regex) {
        long product = 1;
        for (int open = regex.indexOf('{'); open >= 0; open = regex.indexOf('{', open + 1)) {
            int close = regex.indexOf('}', open);
            String counts = close < 0 ? "" : regex.substring(open + 1, close);
            if (counts.matches("\\d{1,9}(,\\d{0,9})?")) {
                for (String count : counts.split(",")) {
                    product = Math.min(
                            Integer.MAX_VALUE, product * Math.max(1, count.isEmpty() ? 1 : Long.parseLong(count)));
                }
            }
        }
        return product;
    }

    /**
     * Returns the names of the matching topics that are visible. Returns none if the expression is invalid, which is possible if another
     * broker has accepted it.
     */
    static SortedSet<String> resolve(String regex, ClusterImage image, Predicate<String> isVisible) {
        if (check(regex) != null) {
            return Collections.emptySortedSet();
        }
        Pattern pattern = Pattern.compile(regex);
        SortedSet<String> names = new TreeSet<>();
        for (TopicImage topic : image.topics()) {
            if (!topic.isInternal() && pattern.matches(topic.name()) && isVisible.test(topic.name())) {
                names.add(topic.name());
            }
        }
        return names;
    }
}
