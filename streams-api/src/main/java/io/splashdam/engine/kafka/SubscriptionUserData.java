package io.splashdam.engine.kafka;

import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The user data that a member sends to the group leader when it joins.
 *
 * <pre>
 *   version (3) │ bytes of process │ process │ count │ (sub-topology │ partition │ position)… │ bytes of server │ server
 *   │ join id │ requests shutdown (0, 1)
 * </pre>
 *
 * @param process id of the process, which can have several members
 * @param storedPositions for each task with local stores: the changelog position that these have reached
 * @param server the address {@code host:port} at which the stores of the process can be queried; empty if there is none
 * @param joinId differs for each join. The coordinator ignores the join of a follower whose user data has not changed
 * @param requestsShutdown true if all members are to stop
 */
record SubscriptionUserData(
        String process, Map<TaskId, Long> storedPositions, String server, long joinId, boolean requestsShutdown) {
    private static final short VERSION = 3;
    private static final short FIRST_WITH_SERVER = 2;
    private static final short FIRST_WITH_JOIN_ID = 3;

    ByteBuffer encode() {
        byte[] name = process.getBytes(StandardCharsets.UTF_8);
        byte[] address = server.getBytes(StandardCharsets.UTF_8);
        ByteBuffer userData =
                ByteBuffer.allocate(2 + 4 + name.length + 4 + storedPositions.size() * 16 + 4 + address.length + 8 + 1);
        userData.putShort(VERSION).putInt(name.length).put(name).putInt(storedPositions.size());
        storedPositions.forEach((task, position) ->
                userData.putInt(task.subtopology()).putInt(task.partition()).putLong(position));
        return userData.putInt(address.length)
                .put(address)
                .putLong(joinId)
                .put((byte) (requestsShutdown ? 1 : 0))
                .flip();
    }

    /** Decodes the user data. Missing data results in empty values. Additional fields of newer versions are ignored. */
    static SubscriptionUserData decode(@Nullable ByteBuffer encoded) {
        if (encoded == null || encoded.remaining() < 2) {
            return new SubscriptionUserData("", Map.of(), "", 0, false);
        }
        ByteBuffer userData = encoded.duplicate();
        short version = userData.getShort();
        String process = text(userData);
        Map<TaskId, Long> storedPositions = new HashMap<>();
        for (int left = userData.getInt(); left > 0; left--) {
            storedPositions.put(new TaskId(userData.getInt(), userData.getInt()), userData.getLong());
        }
        String server = version < FIRST_WITH_SERVER ? "" : text(userData);
        return version < FIRST_WITH_JOIN_ID
                ? new SubscriptionUserData(process, storedPositions, server, 0, false)
                : new SubscriptionUserData(process, storedPositions, server, userData.getLong(), userData.get() != 0);
    }

    /** Reads a string that is preceded by its length in bytes. */
    static String text(ByteBuffer userData) {
        byte[] bytes = new byte[userData.getInt()];
        userData.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
