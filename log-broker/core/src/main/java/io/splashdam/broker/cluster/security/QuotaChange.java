package io.splashdam.broker.cluster.security;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Describes a change of the quotas of one entity. Other quotas stay as they are.
 *
 * @param values the new values by key, such as {@code producer_byte_rate}
 * @param removed the keys to remove
 */
public record QuotaChange(QuotaEntity entity, Map<String, Double> values, Set<String> removed) {
    /** Returns the quotas of the entity after this change. */
    public Map<String, Double> applyTo(Map<String, Double> quotas) {
        Map<String, Double> changed = new HashMap<>(quotas);
        changed.keySet().removeAll(removed);
        changed.putAll(values);
        return Map.copyOf(changed);
    }
}
