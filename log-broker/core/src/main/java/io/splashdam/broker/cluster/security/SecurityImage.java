package io.splashdam.broker.cluster.security;

import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the users, ACLs and quotas at one point in time. The collections must not be changed. Successive images share those that are
 * unchanged.
 *
 * @param users the credentials by user name; each user has at least one
 * @param quotas the values by entity and key; each entity has at least one
 */
public record SecurityImage(
        Map<String, Map<ScramMechanism, ScramCredential>> users,
        Set<Acl> acls,
        Map<QuotaEntity, Map<String, Double>> quotas) {
    /** The image of a new cluster. */
    public static final SecurityImage EMPTY = new SecurityImage(Map.of(), Set.of(), Map.of());

    /** Returns a user's credential, or null if the user has none for this mechanism. */
    public @Nullable ScramCredential credential(String user, ScramMechanism mechanism) {
        return users.getOrDefault(user, Map.of()).get(mechanism);
    }

    /** Returns the quotas that are set for exactly this entity. */
    public Map<String, Double> quotasOf(QuotaEntity entity) {
        return quotas.getOrDefault(entity, Map.of());
    }
}
