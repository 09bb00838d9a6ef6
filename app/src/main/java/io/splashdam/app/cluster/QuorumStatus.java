package io.splashdam.app.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.QuorumInfo.ReplicaState;
import org.jspecify.annotations.Nullable;

/**
 * The state of the controller quorum, as its leader sees it.
 *
 * @param state {@link #AVAILABLE}, {@link #UNAVAILABLE} or {@link #UNKNOWN}
 * @param leader the id of the active controller. It is -1 unless the quorum is available, like the epoch and the high
 *     watermark
 */
record QuorumStatus(String state, int leader, long epoch, long highWatermark, List<Member> members) {
    /** The active controller has responded. */
    static final String AVAILABLE = "available";

    /** No controller has responded. */
    static final String UNAVAILABLE = "unavailable";

    /** The cluster does not describe its quorum to this client, for example because it uses ZooKeeper. */
    static final String UNKNOWN = "unknown";

    private static final String FOLLOWER = "follower";
    private static final String OBSERVER = "observer";

    /** A running voter fetches at least twice a second, also if nothing changes. */
    private static final long MAX_LAG_MS = 5_000;

    /**
     * A node that replicates the metadata log.
     *
     * @param role leader, follower or observer. Observers do not vote
     * @param lag the number of records that it lacks, or null if it has not fetched from this leader
     * @param lagMs the time since it last had all records, or null if that is not known
     */
    record Member(
            int id,
            String role,
            @Nullable Long lag,
            @Nullable Long lagMs) {
        private boolean isBehind() {
            return lag == null || (lagMs == null ? lag > 0 : lagMs > MAX_LAG_MS);
        }
    }

    static QuorumStatus withoutLeader(String state) {
        return new QuorumStatus(state, -1, -1, -1, List.of());
    }

    static QuorumStatus of(QuorumInfo quorum) {
        // While a voter is being replaced or removed, its id can occur twice, and the leader can be an observer.
        List<ReplicaState> all = Stream.concat(quorum.voters().stream(), quorum.observers().stream())
                .toList();
        ReplicaState leader = all.stream()
                .filter(replica -> replica.replicaId() == quorum.leaderId())
                .max(Comparator.comparingLong(ReplicaState::logEndOffset))
                .orElseThrow();
        List<Member> members = new ArrayList<>();
        for (ReplicaState replica : all) {
            String role = quorum.voters().contains(replica) ? FOLLOWER : OBSERVER;
            members.add(member(replica, replica.equals(leader) ? "leader" : role, leader));
        }
        members.sort(Comparator.comparingInt(Member::id));
        return new QuorumStatus(AVAILABLE, quorum.leaderId(), quorum.leaderEpoch(), quorum.highWatermark(), members);
    }

    /** Compares timestamps of the leader's clock only, so the clock of this machine does not matter. */
    private static Member member(ReplicaState replica, String role, ReplicaState leader) {
        long nowMs = leader.lastCaughtUpTimestamp().orElse(-1);
        long caughtUpMs = replica.lastCaughtUpTimestamp().orElse(-1);
        return new Member(
                replica.replicaId(),
                role,
                replica.logEndOffset() < 0 ? null : leader.logEndOffset() - replica.logEndOffset(),
                caughtUpMs < 0 ? null : Math.max(0, nowMs - caughtUpMs));
    }

    long voterCount() {
        return members.stream()
                .filter(member -> !member.role().equals(OBSERVER))
                .count();
    }

    List<String> problems() {
        if (state.equals(UNAVAILABLE)) {
            return List.of("no controller responds");
        }
        return members.stream()
                .filter(member -> member.role().equals(FOLLOWER) && member.isBehind())
                .map(member -> "voter " + member.id() + " is behind")
                .toList();
    }
}
