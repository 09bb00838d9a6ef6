package io.splashdam.kraft.storage;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Stores the epoch and the vote of the Raft client, and stops a node whose quorum has been rebuilt without it. With an
 * epoch of the new quorum, the former voters could elect each other and overrule it. Owned by the client's thread.
 */
final class Votes implements QuorumStateStore {
    private final VoterStateFile file;
    private final Path directory;
    private final Consumer<String> stop;

    Votes(VoterStateFile file, Path directory, Consumer<String> stop) {
        this.file = file;
        this.directory = directory;
        this.stop = stop;
    }

    @Override
    public Optional<ElectionState> readElectionState() {
        return Optional.of(file.required().election());
    }

    @Override
    public void writeElectionState(ElectionState next, KRaftVersion version) {
        VoterState state = file.required();
        int epoch = state.election().epoch();
        if (epoch > 0 && Rebuild.isBetween(epoch, next.epoch())) {
            file.write(state.withRebuiltEpoch(next.epoch()));
            String reason = "the quorum has been rebuilt without this node: start the node again, so that it joins";
            stop.accept(reason);
            throw new IllegalStateException(reason);
        }
        if (epoch != next.epoch()
                || !state.election().optionalLeaderId().equals(next.optionalLeaderId())
                || !state.election().optionalVotedKey().equals(next.optionalVotedKey())) {
            file.write(state.withElection(next));
        }
    }

    @Override
    public Path path() {
        return directory.resolve(VoterStateFile.NAME);
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException("Expected a voter to keep its vote, but it was cleared");
    }
}
