package io.splashdam.pipeline.internal.reset;

import io.splashdam.streams.engine.pipeline.StoredApplication;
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
 * @param doubtful the topics that may also belong to something else
 */
public record InternalTopics(Set<String> own, Set<String> doubtful) {
    /** The names after the application id that users do not choose for their own topics. */
    private static final Pattern GENERATED = Pattern.compile("(KSTREAM|KTABLE|COGROUPKSTREAM)-.*"
            + "|.*-(rehash|forward-\\d+|planned-(left|right|copy-\\d+))-repartition"
            + "|[^-]+-(repartition|subscription-(registration|response)-topic)");

    /** A name after the application id that cannot contain the rest of a longer id. */
    private static final Pattern OF_NAMED_STORE = Pattern.compile("[^-]+-changelog");

    /**
     * Sorts the topics whose names begin with {@code id}.
     *
     * @param hasTopology true if the claims of {@code id} include the names of its topology
     * @param applications the ids of all applications and groups that are known
     * @param claims returns the topics that an application is known to own
     */
    static InternalTopics of(
            String id,
            boolean hasTopology,
            Set<String> topics,
            Set<String> applications,
            Function<String, Set<String>> claims) {
        var found = new InternalTopics(new TreeSet<>(), new TreeSet<>());
        // If the stores are known, a further changelog may be an ordinary topic, such as the changes of a database.
        boolean areStoresKnown = hasTopology || topics.contains(id + StoredApplication.DEFINITIONS);
        for (String topic : topics) {
            if (StoredApplication.hasFixedName(id, topic) || claims.apply(id).contains(topic)) {
                found.own.add(topic);
            } else if (StoredApplication.hasInternalName(id, topic)) {
                List<String> others = applications.stream()
                        .filter(other -> !other.equals(id) && StoredApplication.hasInternalName(other, topic))
                        .toList();
                if (others.stream().noneMatch(other -> claims.apply(other).contains(topic))) {
                    String name = topic.substring(id.length() + 1);
                    boolean isCertain = others.isEmpty()
                            && (GENERATED.matcher(name).matches()
                                    || (!areStoresKnown
                                            && OF_NAMED_STORE.matcher(name).matches()));
                    (isCertain ? found.own : found.doubtful).add(topic);
                }
            }
        }
        return found;
    }
}
