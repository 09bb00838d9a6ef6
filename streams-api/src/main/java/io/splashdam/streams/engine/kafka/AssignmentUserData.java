package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.processor.TaskId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The user data that the group leader sends to a member together with its partitions. {@link UserData} describes the
 * fields.
 *
 * <pre>
 *   version (2) │ has moving tasks │ standby tasks │ count │ (server │ active tasks │ standby tasks)…
 *               │ join id │ requests shutdown │ layout │ follow-up time │ warm-up positions
 * </pre>
 *
 * @param hasMovingTasks true if tasks are moving between members; they are assigned by the next rebalance
 * @param standby the standby tasks of the member
 * @param hosts the tasks of each instance that accepts queries
 * @param joinId that of the subscription for which the assignment was made. A static member that restarts gets the
 *     assignment of its predecessor
 * @param requestsShutdown true if all members are to stop
 * @param layout the fingerprint of the partitions that the leader knows
 * @param followUpMs the time at which the member begins another rebalance, or {@link #NEVER}
 * @param warmUps for standbys that are to become active: the position at which they have caught up
 */
record AssignmentUserData(
        boolean hasMovingTasks,
        Set<TaskId> standby,
        List<HostTasks> hosts,
        long joinId,
        boolean requestsShutdown,
        int layout,
        long followUpMs,
        Map<TaskId, Long> warmUps) {
    static final long NEVER = Long.MAX_VALUE;
    private static final short VERSION = 2;

    static AssignmentUserData shutdown(long joinId) {
        return new AssignmentUserData(false, Set.of(), List.of(), joinId, true, 0, NEVER, Map.of());
    }

    ByteBuffer encode() {
        UserData userData =
                new UserData(VERSION).flag(hasMovingTasks).tasks(standby).int32(hosts.size());
        hosts.forEach(host -> userData.text(host.server()).tasks(host.active()).tasks(host.standby()));
        return userData.int64(joinId)
                .flag(requestsShutdown)
                .int32(layout)
                .int64(followUpMs)
                .positions(warmUps)
                .buffer();
    }

    /**
     * Decodes the user data. Missing data results in an empty assignment. Additional fields of newer versions are
     * ignored.
     *
     * @param joinId is used if the data is missing
     */
    static AssignmentUserData decode(@Nullable ByteBuffer encoded, long joinId) {
        if (encoded == null || encoded.remaining() < 2) {
            return new AssignmentUserData(false, Set.of(), List.of(), joinId, false, 0, NEVER, Map.of());
        }
        ByteBuffer from = UserData.fieldsOf(encoded, VERSION);
        boolean hasMovingTasks = from.get() != 0;
        Set<TaskId> standby = UserData.readTasks(from);
        List<HostTasks> hosts = new ArrayList<>();
        for (int left = from.getInt(); left > 0; left--) {
            hosts.add(new HostTasks(UserData.readText(from), UserData.readTasks(from), UserData.readTasks(from)));
        }
        return new AssignmentUserData(
                hasMovingTasks,
                standby,
                hosts,
                from.getLong(),
                from.get() != 0,
                from.getInt(),
                from.getLong(),
                UserData.readPositions(from));
    }
}
