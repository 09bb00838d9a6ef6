package io.splashdam.console.watch;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.splashdam.console.http.Permission;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Describes something that needs attention. Subject and kind identify it over time.
 *
 * @param kind a constant such as {@code group.lagging}
 * @param text sentences with numbers
 * @param sinceMs when it began, if the check knows that; otherwise the time at which it was first found is used
 * @param patienceMs for how long it must last before it is shown
 * @param count what it adds to the number beside its screen in the navigation
 * @param topics the topics from which its numbers come, if the permission of the subject does not include them
 */
public record Finding(
        Level level,
        Subject subject,
        String kind,
        String text,
        long sinceMs,
        @JsonIgnore long patienceMs,
        long count,
        @JsonIgnore Set<String> topics) {
    /** Lists the levels, the most urgent first. */
    public enum Level {
        /** A failure that needs an action. */
        BAD,
        /** Something is slow or at risk. */
        SLOW
    }

    public static Finding bad(Subject subject, String kind, String text) {
        return new Finding(Level.BAD, subject, kind, text, Long.MAX_VALUE, 0, 1, Set.of());
    }

    public static Finding slow(Subject subject, String kind, String text) {
        return new Finding(Level.SLOW, subject, kind, text, Long.MAX_VALUE, 0, 1, Set.of());
    }

    public Finding since(long timeMs) {
        return new Finding(level, subject, kind, text, timeMs, patienceMs, count, topics);
    }

    public Finding withPatience(long durationMs) {
        return new Finding(level, subject, kind, text, sinceMs, durationMs, count, topics);
    }

    public Finding withTopics(Set<String> names) {
        return new Finding(level, subject, kind, text, sinceMs, patienceMs, count, names);
    }

    /** Returns true if a user with these permissions may see the finding. */
    public boolean isVisible(Predicate<Permission> isAllowed) {
        return isAllowed.test(subject.permission())
                && topics.stream().map(Permission::ofTopic).allMatch(isAllowed);
    }

    public Finding withCount(long number) {
        return new Finding(level, subject, kind, text, sinceMs, patienceMs, number, topics);
    }
}
