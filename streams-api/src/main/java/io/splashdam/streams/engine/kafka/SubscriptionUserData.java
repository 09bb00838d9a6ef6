package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The user data that a member sends to the group leader when it joins. {@link UserData} describes the fields.
 *
 * <pre>
 *   version (3) │ process │ positions │ server │ join id │ requests shutdown
 *               │ standby tasks │ count │ (tag │ value)…
 * </pre>
 *
 * @param process id of the process, which can have several members
 * @param storedPositions for each task with local stores: the changelog position that these have reached
 * @param server the address {@code host:port} at which the stores of the process can be queried; empty if there is none
 * @param joinId differs for each join. The coordinator ignores the join of a follower whose user data has not changed
 * @param requestsShutdown true if all members are to stop
 * @param standby the present standby tasks of the member
 */
record SubscriptionUserData(
        String process,
        Map<TaskId, Long> storedPositions,
        String server,
        long joinId,
        boolean requestsShutdown,
        Set<TaskId> standby,
        Map<String, String> tags) {
    private static final short VERSION = 3;

    ByteBuffer encode() {
        UserData userData = new UserData(VERSION)
                .text(process)
                .positions(storedPositions)
                .text(server)
                .int64(joinId)
                .flag(requestsShutdown)
                .tasks(standby)
                .int32(tags.size());
        tags.forEach((key, value) -> userData.text(key).text(value));
        return userData.buffer();
    }

    /** Decodes the user data. Missing data results in empty values. Additional fields of newer versions are ignored. */
    static SubscriptionUserData decode(@Nullable ByteBuffer encoded) {
        if (encoded == null || encoded.remaining() < 2) {
            return new SubscriptionUserData("", Map.of(), "", 0, false, Set.of(), Map.of());
        }
        ByteBuffer from = UserData.fieldsOf(encoded, VERSION);
        return new SubscriptionUserData(
                UserData.readText(from),
                UserData.readPositions(from),
                UserData.readText(from),
                from.getLong(),
                from.get() != 0,
                UserData.readTasks(from),
                readTags(from));
    }

    private static Map<String, String> readTags(ByteBuffer from) {
        Map<String, String> tags = new TreeMap<>();
        for (int left = from.getInt(); left > 0; left--) {
            tags.put(UserData.readText(from), UserData.readText(from));
        }
        return tags;
    }
}
