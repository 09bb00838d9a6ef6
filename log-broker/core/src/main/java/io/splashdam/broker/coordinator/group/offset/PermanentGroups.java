package io.splashdam.broker.coordinator.group.offset;

import java.util.regex.Pattern;

/**
 * Recognizes the groups of stream applications and sink connectors. Their stores and targets do not expire, so their
 * offsets must not expire either (docs/internals/design/retention.md).
 */
public final class PermanentGroups {
    /** The metadata that a {@code TopicReader} commits, whose positions last too. */
    public static final String READER_METADATA = "splashdam-reader";

    /** Kafka Connect names the group of a sink with this prefix. */
    private static final String CONNECT_PREFIX = "connect-";

    /**
     * The beginning of the metadata that Kafka Streams, our applications and our sinks commit: Base64 of the version 2 and
     * a time, which is -1 or has a first byte of 0.
     */
    private static final Pattern STREAMS_METADATA = Pattern.compile("Av/{10}|Ag[A-D][A-Za-z0-9+/]{9}");

    private PermanentGroups() {}

    static boolean contains(GroupStore store, String groupId) {
        return store.allOffsets(groupId)
                .anyMatch(each -> groupId.startsWith(CONNECT_PREFIX)
                        || each.offset().metadata().equals(READER_METADATA)
                        || STREAMS_METADATA.matcher(each.offset().metadata()).lookingAt());
    }

    /** Returns the lowest offset that a permanent group has committed for a partition, or {@link Long#MAX_VALUE}. */
    public static long lowestOffset(GroupStore store, String topic, int partition) {
        long lowest = Long.MAX_VALUE;
        for (String groupId : store.groupsWithOffsets()) {
            GroupStore.StoredOffset stored = store.offset(groupId, topic, partition);
            if (stored != null && contains(store, groupId)) {
                lowest = Math.min(lowest, stored.offset().offset());
            }
        }
        return lowest;
    }
}
