package io.splashdam.app.reset;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Finds the changelogs and repartition topics of an application. A name alone does not show the owner:
 * {@code a-b-counts-changelog} is the store {@code counts} of {@code a-b}, or {@code b-counts} of {@code a}. Pure.
 *
 * @param own the topics that belong to the application
 * @param doubtful the topics that may also belong to another one
 */
record InternalTopics(Set<String> own, Set<String> doubtful) {
    static final String DEFINITIONS = "-store-definitions";
    static final String CHANGELOG = "-changelog";

    private static final Pattern INTERNAL = Pattern.compile(".*-(changelog|repartition"
            + "|subscription-(registration|response)-topic|SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic)");

    /** A name after the application id that cannot contain the rest of a longer id. */
    private static final Pattern UNAMBIGUOUS = Pattern.compile(
            "(KSTREAM|KTABLE|COGROUPKSTREAM)-.*|[^-]+-(changelog|repartition|subscription-(registration|response)-topic)");

    /**
     * Sorts the topics whose names begin with {@code id}.
     *
     * @param applications the ids of all applications and groups that are known
     * @param claims returns the topics that an application is known to own
     */
    static InternalTopics of(
            String id, Set<String> topics, Set<String> applications, Function<String, Set<String>> claims) {
        var found = new InternalTopics(new TreeSet<>(), new TreeSet<>());
        for (String topic : topics) {
            if (topic.equals(id + DEFINITIONS) || claims.apply(id).contains(topic)) {
                found.own.add(topic);
            } else if (hasInternalName(id, topic)) {
                List<String> others = applications.stream()
                        .filter(other -> !other.equals(id) && hasInternalName(other, topic))
                        .toList();
                if (others.stream().noneMatch(other -> claims.apply(other).contains(topic))) {
                    boolean isCertain = others.isEmpty()
                            && UNAMBIGUOUS
                                    .matcher(topic.substring(id.length() + 1))
                                    .matches();
                    (isCertain ? found.own : found.doubtful).add(topic);
                }
            }
        }
        return found;
    }

    static boolean isRepartition(String id, String topic) {
        return hasInternalName(id, topic) && !topic.endsWith(CHANGELOG);
    }

    static boolean hasInternalName(String id, String topic) {
        return topic.startsWith(id + "-")
                && INTERNAL.matcher(topic.substring(id.length() + 1)).matches();
    }
}
