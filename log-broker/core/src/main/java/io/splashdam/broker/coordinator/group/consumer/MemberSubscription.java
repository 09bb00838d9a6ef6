package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.coordinator.GroupMemory;
import io.splashdam.broker.coordinator.group.classic.ClassicMember;
import io.splashdam.broker.coordinator.group.classic.MemberProtocol;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the metadata and subscription of a member, as stored in {@code ConsumerGroupMemberMetadata}. Immutable.
 *
 * @param instanceId the instance id of a static member, otherwise null
 * @param topicNames the topics that are subscribed by name; they may not exist
 * @param topicRegex a regular expression for topic names; empty if there is none; null only in records of other brokers
 * @param rebalanceTimeoutMs how long the member may take to revoke partitions
 * @param assignor the requested assignor; null for the broker's default
 * @param classic the data of a member with the classic protocol, otherwise null
 */
public record MemberSubscription(
        @Nullable String instanceId,
        @Nullable String rackId,
        String clientId,
        String clientHost,
        SortedSet<String> topicNames,
        @Nullable String topicRegex,
        int rebalanceTimeoutMs,
        @Nullable String assignor,
        @Nullable Classic classic) {
    static final MemberSubscription NONE =
            new MemberSubscription(null, null, "", "", Collections.emptySortedSet(), "", -1, null, null);

    /** Copies the topic names, so that they cannot be changed. */
    public MemberSubscription {
        topicNames = Collections.unmodifiableSortedSet(new TreeSet<>(topicNames));
    }

    /** Holds additional data of a member that uses the classic protocol. */
    public record Classic(int sessionTimeoutMs, List<MemberProtocol> protocols) {
        @Override
        public boolean equals(@Nullable Object other) {
            if (!(other instanceof Classic that)
                    || sessionTimeoutMs != that.sessionTimeoutMs
                    || protocols.size() != that.protocols.size()) {
                return false;
            }
            for (int i = 0; i < protocols.size(); i++) {
                MemberProtocol mine = protocols.get(i);
                MemberProtocol other2 = that.protocols.get(i);
                if (!mine.name().equals(other2.name()) || !Arrays.equals(mine.metadata(), other2.metadata())) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public int hashCode() {
            return 31 * sessionTimeoutMs + protocols.size();
        }
    }

    /** Returns the memory in bytes that the subscription needs; see {@link GroupMemory}. */
    long sizeBytes() {
        long bytes = ClassicMember.sizeBytes(
                clientId, clientHost, instanceId, classic == null ? List.of() : classic.protocols());
        bytes += GroupMemory.bytesOf(rackId) + GroupMemory.bytesOf(regexOrEmpty());
        for (String name : topicNames) {
            bytes += GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(name);
        }
        return bytes;
    }

    boolean hasRegex() {
        return topicRegex != null && !topicRegex.isEmpty();
    }

    /** Returns the regular expression; empty if there is none. */
    String regexOrEmpty() {
        return topicRegex == null ? "" : topicRegex;
    }
}
