package io.splashdam.app.groups;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of {@code groups}. {@code -o json} prints exactly these fields. */
final class GroupRows {
    private GroupRows() {}

    /**
     * A group in {@code --list}. The protocol is {@code consumer} for consumer groups of both types, {@code connect}
     * for Kafka Connect, and so on.
     */
    record Listed(String group, String type, String protocol, String state) {}

    /** A partition that has an assigned member, or whose topic has offsets of the group. Without an offset, all its records are lag. Unknown values are null. */
    record Offset(
            String group,
            String topic,
            int partition,
            @Nullable Long currentOffset,
            @Nullable Long logEndOffset,
            @Nullable Long lag,
            @Nullable String memberId,
            @Nullable String clientId,
            @Nullable String host,
            @Nullable Sharing share) {}

    /**
     * What only a partition of a share group has. Its current offset is the start offset, and it has no single member.
     *
     * @param exhausted the records that have used up their deliveries
     */
    record Sharing(int members, @Nullable Long exhausted) {}

    /**
     * A member and its assigned partitions. Epoch and target assignment are only known for groups of type consumer
     * (KIP-848).
     */
    record Member(
            String group,
            String memberId,
            @Nullable String instanceId,
            String clientId,
            String host,
            List<String> partitions,
            @Nullable Integer memberEpoch,
            @Nullable List<String> targetPartitions) {}

    /** The state of a group. The epochs are only known for groups of type consumer. */
    record State(
            String group,
            String type,
            String coordinator,
            String assignor,
            String state,
            int members,
            @Nullable Integer groupEpoch,
            @Nullable Integer targetAssignmentEpoch) {}

    /** The new offset of a partition in a reset, which may only be planned. */
    record Reset(String group, String topic, int partition, long newOffset) {}
}
