package io.splashdam.kraft.raft;

import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.Supervisor;
import org.apache.kafka.raft.LeaderAndEpoch;

/**
 * Lets another voter become the active controller when a thread of this node is dead or stuck. If it is a thread of the
 * broker, this happens once: the controller still works, and the other nodes may have the same fault. If the Raft
 * client itself is stuck, the other voters elect a leader anyway. Owned by the supervisor's thread.
 */
public final class Resignation implements Supervisor.Listener {
    private static final long INTERVAL_MS = 5_000;

    private final RaftNode raft;
    private final Supervised controller;
    private boolean wasSound = true;
    private long sinceResignationMs;

    /** Creates the listener of a node whose controller needs the given threads. */
    public Resignation(RaftNode raft, Supervised controller) {
        this.raft = raft;
        this.controller = controller;
    }

    @Override
    public void onCheck(Supervisor.Findings findings, long intervalMs) {
        sinceResignationMs += intervalMs;
        if (!findings.isSound() && (wasSound || isDueAgain())) {
            resign();
        }
        wasSound = findings.isSound();
    }

    private boolean isDueAgain() {
        return sinceResignationMs >= INTERVAL_MS
                && controller.threads().stream().anyMatch(Progress::isTroubled);
    }

    private void resign() {
        LeaderAndEpoch leader = raft.client().leaderAndEpoch();
        if (leader.isLeader(raft.identity().nodeId()) && raft.voters().size() > 1) {
            sinceResignationMs = 0;
            raft.client().resign(leader.epoch());
        }
    }
}
