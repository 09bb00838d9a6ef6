package io.splashdam.kraft.formation;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.storage.MetadataFiles;
import io.splashdam.kraft.storage.Rebuild;
import io.splashdam.kraft.storage.VoterState;
import java.io.IOException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a member continues with its metadata log, or copies that of the active controller. In the second case
 * it takes a new voter id, so that it counts as a voter only after it has caught up.
 */
final class Rejoining {
    private static final Logger log = LoggerFactory.getLogger(Rejoining.class);

    private final MetadataFiles files;

    Rejoining(MetadataFiles files) {
        this.files = files;
    }

    /** Returns whether the node must not start its Raft client before it has found the active controller. */
    boolean isRequired() {
        return files.damage() != null || files.isSuperseded();
    }

    /** Returns whether a quorum with this rebuild has replaced the one that the node knows. */
    boolean isRequiredBy(@Nullable Rebuild rebuild) {
        return rebuild != null && rebuild.replaces(files.rebuild());
    }

    /** Returns what the node waits for, with the remedy if that never happens. */
    String reason() {
        return (files.damage() != null ? "the metadata is damaged" : "the quorum has been rebuilt")
                + ", and no other controller is active (start them; if most are lost, run splashdam rebuild-quorum)";
    }

    /** Returns the refusal for a damaged voter without which there is no majority. */
    JoinRefusedException withoutMajority() {
        return new JoinRefusedException("the metadata in " + files.path() + " is damaged (" + files.damage()
                + "), and the quorum has no majority without this node: stop all nodes, and run splashdam rebuild-quorum"
                + " on the one with the latest metadata");
    }

    /** Replaces the log by an empty one if it cannot be continued in the quorum. Fails if that would lose metadata. */
    void join(QuorumView quorum) throws IOException {
        VoterState state = files.state();
        if (state != null && Rebuild.isBetween(quorum.leaderEpoch(), state.highestEpoch())) {
            throw new JoinRefusedException("node " + quorum.leaderId() + " still leads a quorum that has been replaced"
                    + " by splashdam rebuild-quorum: stop the former controllers, and start this node again");
        }
        Rebuild rebuild = quorum.rebuild();
        boolean isRebuilt = isRequiredBy(rebuild);
        if (isRebuilt && rebuild != null && files.end().compareTo(rebuild.source()) > 0) {
            throw new JoinRefusedException("this node has metadata up to " + text(files.end())
                    + ", but the quorum was rebuilt from " + text(rebuild.source())
                    + ": stop all nodes and run splashdam rebuild-quorum here, or delete " + files.path()
                    + " to give up the later metadata and the records that depend on it");
        }
        if (isRebuilt || isRequired()) {
            String reason = isRebuilt ? "the quorum has been rebuilt" : "the metadata was damaged";
            files.replace(VoterState.first(Uuid.randomUuid(), VoterState.EMPTY, rebuild), directory -> {});
            log.warn(EventLine.of("metadata.replaced")
                    .with("reason", reason)
                    .with("kept", MetadataFiles.REPLACED)
                    .toString());
        }
    }

    private static String text(OffsetAndEpoch position) {
        return "epoch " + position.epoch() + ", offset " + position.offset();
    }
}
