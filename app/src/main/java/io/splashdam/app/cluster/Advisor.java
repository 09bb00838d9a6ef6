package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.ThrottledReplicas;
import io.splashdam.shell.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Finds what an operator should know about a cluster, and what to do about it. Pure. */
final class Advisor {
    /** Two brokers are uneven if one has this share less than the other. */
    private static final double UNEVEN_SHARE = 0.25;

    private static final long UNEVEN_BYTES = 128L << 20;
    private static final int SAFE_COUNT = 3;
    private static final String BALANCE = "`splashdam reassign --balance --dry-run` shows the moves that help";

    private final Observation cluster;
    private final List<Advice> advice = new ArrayList<>();

    /** A finding. {@code kind} is a stable name for programs. */
    record Advice(String kind, String finding, String remedy) {}

    private Advisor(Observation cluster) {
        this.cluster = cluster;
    }

    /** Returns the findings, the most urgent first. */
    static List<Advice> of(Observation cluster) {
        var advisor = new Advisor(cluster);
        advisor.checkAvailability();
        advisor.checkReassignments();
        // Failures and moves cause a skew that ends with them.
        boolean isStable = advisor.advice.isEmpty();
        advisor.checkRedundancy();
        if (isStable) {
            advisor.checkBalance();
        }
        return advisor.advice;
    }

    private void checkAvailability() {
        cluster.quorum()
                .problems()
                .forEach(
                        problem -> add("quorum", problem, "start the controllers that are down, and check their logs"));
        if (!cluster.offline().isEmpty()) {
            add(
                    "offline",
                    "no leader for " + names(cluster.offline()),
                    "start the last in-sync or eligible replicas. If they run, follow the event leader.undecided in their logs."
                            + " If they are lost, `splashdam elect-leaders --election-type unclean --topic NAME` gives up their latest records");
        }
        if (!cluster.damaged().isEmpty()) {
            add(
                    "damaged",
                    "records of " + Words.examples(cluster.damaged()) + " cannot be read on a broker",
                    "a cluster copies them from another replica. If there is none, restore a backup (later writes are lost), or stop the broker and run `splashdam repair --data DIR`");
        }
        if (!cluster.underMinInSync().isEmpty()) {
            add(
                    "under-min-isr",
                    "fewer replicas than min.insync.replicas are in sync for " + names(cluster.underMinInSync())
                            + ", so writes with acks=all fail and consumers get nothing new",
                    "bring the other replicas back; lowering min.insync.replicas with `splashdam configs` resumes writes with fewer copies");
        }
        cluster.brokers().stream()
                .filter(broker -> !broker.online())
                .forEach(broker -> add(
                        "broker-down",
                        "broker " + broker.id() + " is " + broker.state(),
                        "start it; if it runs, its log and /health say why it is out. Or remove it with `splashdam "
                                + (broker.replicas() > 0 ? "reassign --away-from " : "cluster --unregister ")
                                + broker.id() + "`"));
        new TreeSet<>(cluster.online()).forEach(this::checkLag);
        Set<Integer> unregistered = new TreeSet<>();
        cluster.partitions().forEach(p -> unregistered.addAll(p.replicas()));
        cluster.brokers().forEach(broker -> unregistered.remove(broker.id()));
        if (!unregistered.isEmpty()) {
            add(
                    "unknown-broker",
                    "replicas are assigned to the unknown brokers " + unregistered,
                    "start them, or run `splashdam reassign --away-from " + Words.ids(unregistered) + "`");
        }
    }

    private void checkLag(int broker) {
        List<PartitionState> lagging = cluster.laggingOn(broker);
        if (lagging.isEmpty()) {
            return;
        }
        String finding = "broker " + broker + " is behind with " + names(lagging);
        if (cluster.quorum().state().equals(QuorumStatus.UNAVAILABLE)) {
            add("lagging", finding, "it can only rejoin the in-sync replicas when there is a controller");
        } else if (cluster.stalled().contains(broker)) {
            add(
                    "stalled",
                    finding + ", and makes no progress",
                    "read its log and `splashdam state-changes`; check its disk, its connections to the leaders, and throttles");
        } else {
            add("lagging", finding, "it is catching up; `splashdam verify-replicas` shows the lag");
        }
    }

    private void checkReassignments() {
        Set<TopicPartition> running = cluster.reassignments().keySet();
        if (!running.isEmpty()) {
            add(
                    "reassigning",
                    "replicas of " + Words.examples(running) + " are moving",
                    "`splashdam reassign --verify --wait` shows the progress");
        }
        List<String> throttled = cluster.throttles().stream()
                .filter(list -> !list.entriesOf(id -> !running.contains(id)).isEmpty())
                .map(ThrottledReplicas::topic)
                .distinct()
                .toList();
        if (running.isEmpty() && !throttled.isEmpty()) {
            add(
                    "throttled",
                    "the replication of " + Words.examples(throttled) + " is still throttled",
                    "`splashdam reassign --verify` removes the throttles");
        }
    }

    private void checkRedundancy() {
        int brokers = cluster.brokers().size();
        List<String> single = cluster.partitions().stream()
                .filter(p -> p.replicas().size() == 1)
                .map(PartitionState::topic)
                .distinct()
                .toList();
        if (brokers > 1 && !single.isEmpty()) {
            add(
                    "one-replica",
                    "there is only one replica of " + Words.examples(single),
                    "run `splashdam reassign --replication-factor " + Math.min(brokers, SAFE_COUNT) + "`");
        }
        long voters = cluster.quorum().voterCount();
        if (brokers >= SAFE_COUNT && voters > 0 && voters < SAFE_COUNT) {
            add(
                    "few-voters",
                    "the quorum has " + Words.count(voters, "voter") + ", so it tolerates no failure",
                    "restart brokers with --join and their own address in --quorum, until three nodes vote");
        }
    }

    private void checkBalance() {
        List<PartitionState> displaced = cluster.partitions().stream()
                .filter(p -> p.leader() != p.preferredLeader())
                .toList();
        if (displaced.isEmpty()) {
            checkEven("leader-skew", BrokerRow::leaders, 2, count -> Words.count(count, "leader"));
        } else {
            add(
                    "not-preferred",
                    "the preferred replica does not lead " + names(displaced),
                    "run `splashdam elect-leaders`");
        }
        checkEven("replica-skew", BrokerRow::replicas, 2, count -> Words.count(count, "replica"));
        checkEven("byte-skew", BrokerRow::bytes, UNEVEN_BYTES, Words::bytes);
    }

    private void checkEven(
            String kind, Function<BrokerRow, @Nullable Long> value, long minGap, LongFunction<String> text) {
        var values = Skew.over(cluster.brokers(), value);
        if (values.getCount() > 1
                && values.getMax() - values.getMin() >= Math.max((double) minGap, UNEVEN_SHARE * values.getMax())) {
            add(
                    kind,
                    "the brokers have between " + text.apply(values.getMin()) + " and " + text.apply(values.getMax()),
                    BALANCE);
        }
    }

    private static String names(List<PartitionState> partitions) {
        return Words.examples(partitions.stream().map(PartitionState::id).toList());
    }

    private void add(String kind, String finding, String remedy) {
        advice.add(new Advice(kind, finding, remedy));
    }
}
