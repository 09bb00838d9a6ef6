package io.splashdam.broker.cluster;

import java.util.HashMap;
import java.util.Map;

/**
 * Holds the levels of Kafka's features (KIP-584). Features that were never changed have their default level. Immutable.
 *
 * @param levels the levels that were changed, by the name of the feature
 * @param changes the number of changes
 */
public record Features(Map<String, Integer> levels, int changes) {
    /** The name of the feature that enables share groups. */
    public static final String SHARE_VERSION = "share.version";

    static final Features DEFAULTS = new Features(Map.of(), 0);

    /** Returns the level of {@code transaction.version}. The default is 2. */
    public int transactionVersion() {
        return levels.getOrDefault(TransactionVersion.FEATURE, TransactionVersion.DEFAULT);
    }

    /**
     * Returns a copy in which a feature has another level.
     *
     * @param change the sequential number of this change
     */
    Features with(String name, int level, int change) {
        Map<String, Integer> changed = new HashMap<>(levels);
        changed.put(name, level);
        return new Features(Map.copyOf(changed), change);
    }
}
