package io.splashdam.console.errors;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.limit.Owner;
import io.splashdam.console.http.User;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the dead letter topics that are examined if there are too many. Topics have no lasting owner, so the users who
 * have asked recently take turns with the topics that they may read. Thread-safe.
 */
final class Interests {
    private static final int MAX_USERS = 20;

    /** The latest last. Guarded by this object. */
    private final Map<Owner, User> users = new LinkedHashMap<>();

    synchronized void add(User user) {
        users.remove(user.caller().owner());
        users.put(user.caller().owner(), user);
        if (users.size() > MAX_USERS) {
            users.remove(users.keySet().iterator().next());
        }
    }

    private synchronized List<User> users() {
        return List.copyOf(users.values());
    }

    List<LetterLog.Found> choose(List<LetterLog.Found> topics, int max) {
        if (topics.size() <= max) {
            return topics;
        }
        // The rank of a topic is its best position in the list of any user.
        Map<String, Integer> ranks = new HashMap<>();
        for (User user : users()) {
            int rank = 0;
            for (LetterLog.Found topic : topics) {
                if (rank < max
                        && user.allows(
                                AclOperation.READ,
                                ResourceType.TOPIC,
                                topic.image().name())) {
                    ranks.merge(topic.image().name(), rank++, Math::min);
                }
            }
        }
        return topics.stream()
                .sorted(Comparator.comparingInt(
                        topic -> ranks.getOrDefault(topic.image().name(), max)))
                .limit(max)
                .toList();
    }
}
