package io.splashdam.broker.local;

/**
 * Identifies the member of a consumer group that commits offsets within a transaction.
 *
 * @param generation the generation of the classic protocol, or the member epoch of the consumer protocol. It is -1 if
 *     {@code memberId} is empty: then only the transactional id protects against outdated commits.
 * @param memberId the id that the group coordinator assigned, or an empty string
 */
public record LocalGroupMember(String group, int generation, String memberId) {
    /**
     * Returns a member without an id, for a group whose partitions are assigned manually. The group coordinator then does
     * not check the member or its generation.
     */
    public static LocalGroupMember of(String group) {
        return new LocalGroupMember(group, -1, "");
    }
}
