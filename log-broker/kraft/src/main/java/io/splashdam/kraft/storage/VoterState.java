package io.splashdam.kraft.storage;

import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a node has promised to the quorum. An observer has it too, because it may become a voter.
 *
 * @param voterId the directory id with which the node votes (KIP-853). A node that has lost metadata takes a new one
 * @param election the epoch, its leader and the vote
 * @param end the log is on the disk up to this offset. The epoch is that of the last batch before it
 * @param rebuild null if the quorum has never been rebuilt
 * @param rebuiltEpoch an epoch of a quorum that has replaced the one in this log, or 0 if the node has seen none
 */
public record VoterState(
        Uuid voterId,
        ElectionState election,
        OffsetAndEpoch end,
        @Nullable Rebuild rebuild,
        int rebuiltEpoch) {
    /** The end of an empty log. */
    public static final OffsetAndEpoch EMPTY = new OffsetAndEpoch(0, 0);

    /** The epoch of {@link #end} while the log is being truncated. */
    static final int UNKNOWN_EPOCH = -1;

    /** Returns the state of a node that has not voted yet. */
    public static VoterState first(Uuid voterId, OffsetAndEpoch end, @Nullable Rebuild rebuild) {
        int epoch = rebuild == null ? 0 : rebuild.epoch();
        return new VoterState(voterId, ElectionState.withUnknownLeader(epoch, Set.of()), end, rebuild, 0);
    }

    static VoterState of(Fields fields) {
        int epoch = fields.int32("epoch");
        Optional<ReplicaKey> vote = Optional.ofNullable(fields.optional("voted.directory.id"))
                .map(directory -> ReplicaKey.of(fields.int32("voted.id"), Uuid.fromString(directory)));
        ElectionState election = fields.optional("leader.id") != null
                ? ElectionState.withElectedLeader(epoch, fields.int32("leader.id"), vote, Set.of())
                : vote.map(key -> ElectionState.withVotedCandidate(epoch, key, Set.of()))
                        .orElse(ElectionState.withUnknownLeader(epoch, Set.of()));
        return new VoterState(
                Uuid.fromString(fields.required("voter.id")),
                election,
                fields.position("end"),
                Rebuild.of(fields),
                fields.int32("rebuilt.epoch"));
    }

    Fields toFields() {
        Fields fields = new Fields()
                .with("voter.id", voterId)
                .with("epoch", election.epoch())
                .withPosition("end", end)
                .with("rebuilt.epoch", rebuiltEpoch);
        election.optionalLeaderId().ifPresent(leader -> fields.with("leader.id", leader));
        election.optionalVotedKey()
                .ifPresent(vote -> fields.with("voted.id", vote.id())
                        .with("voted.directory.id", vote.directoryId().orElse(ReplicaKey.NO_DIRECTORY_ID)));
        return rebuild == null ? fields : rebuild.addTo(fields);
    }

    /** Returns the highest epoch that the node has seen. */
    public int highestEpoch() {
        return Math.max(election.epoch(), rebuiltEpoch);
    }

    VoterState withElection(ElectionState next) {
        return new VoterState(voterId, next, end, rebuild, rebuiltEpoch);
    }

    VoterState withEnd(OffsetAndEpoch next) {
        return new VoterState(voterId, election, next, rebuild, rebuiltEpoch);
    }

    VoterState withRebuiltEpoch(int epoch) {
        return new VoterState(voterId, election, end, rebuild, epoch);
    }
}
