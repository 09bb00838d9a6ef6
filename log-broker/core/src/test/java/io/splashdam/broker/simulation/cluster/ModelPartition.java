package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Applies the rules of Kafka's controller to one partition: elections, reassignments and eligible leaders (KIP-966). */
final class ModelPartition {
    private static final int NONE = PartitionImage.NO_LEADER;

    private final int minIsr;
    private final boolean allowsUncleanElection;
    private final IntPredicate isActive;
    private final Set<Integer> eligible = new TreeSet<>();
    private final Set<Integer> aside = new TreeSet<>();
    private PartitionImage state;
    private List<Integer> target;
    private List<Integer> adding = List.of();
    private int lastLeader;
    private boolean isRecovering;
    private boolean isUncleanRequested;

    ModelPartition(List<Integer> replicas, Map<String, String> configs, IntPredicate isActive) {
        this.minIsr = Integer.parseInt(configs.get("min.insync.replicas"));
        this.allowsUncleanElection = Boolean.parseBoolean(configs.get("unclean.leader.election.enable"));
        this.isActive = isActive;
        List<Integer> isr = replicas.stream().filter(isActive::test).toList();
        target = replicas;
        lastLeader = isr.get(0);
        state = new PartitionImage(replicas, isr, lastLeader, 0, 0);
    }

    PartitionImage state() {
        return state;
    }

    /** Applies the proposal of a leader, which ends its recovery (KIP-704). */
    void alter(List<Integer> isr) {
        isRecovering = false;
        setIsr(isr);
    }

    void setIsr(List<Integer> isr) {
        change(isr, state.leader(), NONE);
    }

    /** Removes a broker from the ISR. After an unclean shutdown it is not an eligible leader either. */
    void remove(int broker, boolean isUnclean) {
        change(state.isr().stream().filter(id -> id != broker).toList(), state.leader(), isUnclean ? broker : NONE);
    }

    /** Assigns a replica to a lost directory, or back (KIP-858). An election still sees the former directory. */
    void setAside(int broker, boolean isAside) {
        if (!state.replicas().contains(broker)) {
            return;
        }
        setIsr(state.isr());
        if (isAside) {
            aside.add(broker);
            remove(broker, false);
        } else {
            aside.remove(broker);
            commit(state.replicas(), state.isr(), state.leader());
        }
    }

    void reassign(List<Integer> replicas) {
        adding = replicas.stream().filter(id -> !state.replicas().contains(id)).toList();
        target = replicas;
        setIsr(state.isr());
    }

    /** Elects the given broker if it qualifies. */
    void elect(int preferred) {
        change(state.isr(), preferred, NONE);
    }

    /** Elects the first replica that is active and has not stepped aside, if there is no leader. */
    void electUnclean() {
        isUncleanRequested = true;
        elect(state.leader());
        isUncleanRequested = false;
    }

    private void change(List<Integer> proposedIsr, int preferred, int unclean) {
        List<Integer> replicas = isReassigned(proposedIsr)
                ? target
                : Stream.concat(target.stream(), state.replicas().stream())
                        .distinct()
                        .toList();
        adding = isReassigned(proposedIsr) ? List.of() : adding;
        List<Integer> isr = proposedIsr.stream().filter(replicas::contains).toList();
        int required = Math.min(minIsr, state.replicas().size());
        eligible.addAll(state.isr());
        eligible.removeIf(id -> id == unclean || isr.contains(id) || isr.size() >= required);
        int leader = chooseLeader(replicas, isr, preferred);
        if (leader == NONE || isr.contains(leader)) {
            commit(replicas, isr, leader);
        } else {
            isRecovering |= !eligible.contains(leader);
            if (!eligible.remove(leader) || minIsr == 1) {
                eligible.clear();
            }
            commit(replicas, List.of(leader), leader);
        }
    }

    private boolean isReassigned(List<Integer> isr) {
        boolean isShrinking = adding.isEmpty()
                || adding.size()
                        < state.replicas().stream()
                                .filter(id -> !target.contains(id))
                                .count();
        return isr.containsAll(isShrinking ? target : adding);
    }

    private int chooseLeader(List<Integer> replicas, List<Integer> isr, int preferred) {
        List<Integer> candidates = new ArrayList<>(List.of(preferred, state.leader()));
        candidates.addAll(replicas);
        candidates.retainAll(isr.isEmpty() ? eligible : isr);
        if (isr.isEmpty() && eligible.isEmpty()) {
            candidates.add(lastLeader);
        }
        if (allowsUncleanElection || isUncleanRequested) {
            candidates.addAll(replicas);
        }
        return candidates.stream()
                .filter(replicas::contains)
                .filter(id -> isActive.test(id) && !aside.contains(id))
                .findFirst()
                .orElse(NONE);
    }

    private void commit(List<Integer> replicas, List<Integer> isr, int leader) {
        boolean isNewEpoch = leader != state.leader() || !replicas.containsAll(state.replicas());
        List<Integer> eligibleLeaders = List.copyOf(eligible);
        lastLeader = leader == NONE ? lastLeader : leader;
        aside.retainAll(replicas);
        if (isNewEpoch
                || isRecovering != state.isRecovering()
                || !List.copyOf(aside).equals(state.asideReplicas())
                || !isr.equals(state.isr())
                || !replicas.equals(state.replicas())
                || !eligibleLeaders.equals(state.eligibleLeaders())) {
            int leaderEpoch = state.leaderEpoch() + (isNewEpoch ? 1 : 0);
            state = new PartitionImage(
                    replicas,
                    isr,
                    leader,
                    leaderEpoch,
                    state.partitionEpoch() + 1,
                    eligibleLeaders,
                    leader == NONE ? List.of(lastLeader) : List.of(),
                    List.copyOf(aside),
                    adding,
                    isRecovering);
        }
    }
}
