package io.splashdam.streams.engine.log;

import java.util.Set;

/**
 * Describes the present members of a consumer group.
 *
 * @param protocol empty during a rebalance, because brokers do not report it then
 * @param instanceIds those of the static members
 */
public record GroupMembers(String protocol, Set<String> clientIds, Set<String> instanceIds) {
    public static final GroupMembers NONE = new GroupMembers("", Set.of(), Set.of());

    /** Our broker reports this client id for the work that {@linkplain LogClient#showPresence runs in its process}. */
    private static final String EMBEDDED = "embedded";

    public boolean isEmpty() {
        return clientIds.isEmpty();
    }

    /** Returns true if the work runs in the process of a single broker, where it takes part in no group and no election. */
    public boolean isEmbedded() {
        return clientIds.equals(Set.of(EMBEDDED));
    }
}
