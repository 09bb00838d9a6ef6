package io.splashdam.broker.coordinator.group;

import io.splashdam.broker.coordinator.group.streams.StreamsGroupState;
import io.splashdam.broker.limit.Owner;
import java.util.Locale;

/**
 * Describes a group in the response to ListGroups.
 *
 * @param protocolType for example {@code consumer} or {@code connect}; empty for a group that only has committed
 *     offsets
 * @param state Kafka's name of the state
 * @param type {@link #CLASSIC}, {@link #CONSUMER}, {@link #STREAMS} or {@link #SHARE}
 * @param owner the user for whom the group is counted
 */
public record ListedGroup(String groupId, String protocolType, String state, String type, Owner owner) {
    /** The type of groups with the classic protocol. */
    public static final String CLASSIC = "classic";
    /** The type of groups with the consumer protocol (KIP-848). */
    public static final String CONSUMER = "consumer";
    /** The type, and also the protocol type, of groups with the streams protocol (KIP-1071). */
    public static final String STREAMS = "streams";

    /** The type, and also the protocol type, of share groups (KIP-932). */
    public static final String SHARE = "share";

    /** The state of a group without members, in all protocols. */
    static final String EMPTY = "Empty";

    /** Returns the name of the state in the filter of ListGroups, in lower case. */
    String stateInFilter() {
        return state.equals(StreamsGroupState.NOT_READY.kafkaName()) ? "not_ready" : state.toLowerCase(Locale.ROOT);
    }
}
