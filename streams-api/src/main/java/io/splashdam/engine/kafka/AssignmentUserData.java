package io.splashdam.engine.kafka;

import io.splashdam.engine.runtime.HostTasks;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The user data that the group leader sends to a member together with its partitions.
 *
 * <pre>
 *   version (2) │ has more (0, 1) │ standby │ count │ (bytes of server │ server │ active │ standby)…
 *   │ join id │ requests shutdown (0, 1)
 *   standby, active: count │ (sub-topology │ partition)…
 * </pre>
 *
 * @param hasFollowUpRebalance true if tasks are moving between members; they are assigned by the next rebalance
 * @param standby the standby tasks of the member
 * @param hosts the tasks of each instance that accepts queries
 * @param joinId that of the subscription for which the assignment was made. A static member that restarts gets the
 *     assignment of its predecessor
 * @param requestsShutdown true if all members are to stop
 */
record AssignmentUserData(
        boolean hasFollowUpRebalance,
        Set<TaskId> standby,
        List<HostTasks> hosts,
        long joinId,
        boolean requestsShutdown) {
    private static final short VERSION = 2;

    ByteBuffer encode() {
        int bytes = 2 + 1 + bytes(standby) + 4 + 8 + 1;
        for (HostTasks host : hosts) {
            bytes += 4 + host.server().getBytes(StandardCharsets.UTF_8).length;
            bytes += bytes(host.active()) + bytes(host.standby());
        }
        ByteBuffer userData = ByteBuffer.allocate(bytes);
        userData.putShort(VERSION).put((byte) (hasFollowUpRebalance ? 1 : 0));
        put(userData, standby);
        userData.putInt(hosts.size());
        for (HostTasks host : hosts) {
            byte[] server = host.server().getBytes(StandardCharsets.UTF_8);
            userData.putInt(server.length).put(server);
            put(userData, host.active());
            put(userData, host.standby());
        }
        return userData.putLong(joinId).put((byte) (requestsShutdown ? 1 : 0)).flip();
    }

    private static int bytes(Set<TaskId> tasks) {
        return 4 + tasks.size() * 8;
    }

    private static void put(ByteBuffer userData, Set<TaskId> tasks) {
        userData.putInt(tasks.size());
        tasks.forEach(task -> userData.putInt(task.subtopology()).putInt(task.partition()));
    }

    /**
     * Decodes the user data. Missing data results in an empty assignment. Additional fields of newer versions are
     * ignored.
     */
    static AssignmentUserData decode(@Nullable ByteBuffer encoded) {
        if (encoded == null || encoded.remaining() < 2) {
            return new AssignmentUserData(false, Set.of(), List.of(), 0, false);
        }
        ByteBuffer userData = encoded.duplicate();
        userData.getShort();
        boolean hasFollowUpRebalance = userData.get() != 0;
        Set<TaskId> standby = tasks(userData);
        List<HostTasks> hosts = new ArrayList<>();
        // Older versions do not contain the hosts.
        for (int left = userData.remaining() < 4 ? 0 : userData.getInt(); left > 0; left--) {
            byte[] server = new byte[userData.getInt()];
            userData.get(server);
            hosts.add(new HostTasks(new String(server, StandardCharsets.UTF_8), tasks(userData), tasks(userData)));
        }
        return userData.hasRemaining()
                ? new AssignmentUserData(hasFollowUpRebalance, standby, hosts, userData.getLong(), userData.get() != 0)
                : new AssignmentUserData(hasFollowUpRebalance, standby, hosts, 0, false);
    }

    private static Set<TaskId> tasks(ByteBuffer userData) {
        Set<TaskId> tasks = new TreeSet<>();
        for (int left = userData.getInt(); left > 0; left--) {
            tasks.add(new TaskId(userData.getInt(), userData.getInt()));
        }
        return tasks;
    }
}
