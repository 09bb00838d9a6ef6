package io.splashdam.broker.coordinator.group.classic;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the protocols that all members of a classic group support. Owned by its {@link ClassicGroup}. */
final class ProtocolSupport {
    /** The number of members that support each protocol. */
    private final Map<String, Integer> memberCounts = new HashMap<>();

    /** Counts the protocols of a member: {@code by} is 1 when it is added, and -1 when it is removed. */
    void count(ClassicMember classicMember, int by) {
        for (MemberProtocol each : classicMember.protocols()) {
            memberCounts.merge(each.name(), by, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    /** Returns whether all members support one of these protocols. */
    boolean isAnyShared(List<MemberProtocol> protocols, int memberCount) {
        for (MemberProtocol each : protocols) {
            if (memberCounts.getOrDefault(each.name(), 0) == memberCount) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the protocol with the most votes. Each member votes for the first of its protocols that all members
     * support. Returns null if there are no members.
     */
    @Nullable
    String choose(Collection<ClassicMember> members) {
        Set<String> candidates = new HashSet<>();
        memberCounts.forEach((name, count) -> {
            if (count == members.size()) {
                candidates.add(name);
            }
        });
        Map<String, Integer> votes = new LinkedHashMap<>();
        String chosen = null;
        for (ClassicMember classicMember : members) {
            votes.merge(classicMember.vote(candidates), 1, Integer::sum);
        }
        for (Map.Entry<String, Integer> each : votes.entrySet()) {
            if (chosen == null || each.getValue() > votes.getOrDefault(chosen, 0)) {
                chosen = each.getKey();
            }
        }
        return chosen;
    }
}
