package io.splashdam.broker.replica;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.peer.ControlPlane;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.replication.AsideRules;
import io.splashdam.broker.replication.AsideRules.Condition;
import io.splashdam.broker.replication.Reachability;
import io.splashdam.broker.supervision.Supervisor;
import io.splashdam.broker.supervision.Supervisor.Findings;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a broker step aside while a thread is dead or stuck, or while its followers cannot reach it
 * (docs/internals/design/cluster.md). Owned by the supervisor's thread. It takes no lock that a stuck thread could
 * hold.
 */
public final class Handover implements Supervisor.Listener {
    public static final String UNREACHABLE_REMEDY =
            "no other broker reaches this one, so it hands over its partitions; check advertised.listeners, the firewall and"
                    + " the logs of the others";

    private static final Logger log = LoggerFactory.getLogger(Handover.class);

    private static final int PINGS_PER_TIMEOUT = 10;

    private final Parts broker;
    private final Reachability reachability;
    private final long timeoutMs;
    private final long maxLagMs;
    private Condition condition = Condition.SOUND;
    private StepAside.@Nullable Cause cause;
    private boolean wasUnreachable;
    private long sincePingMs;

    /** @param image returns the published metadata, which is outdated if the disk hangs */
    public record Parts(
            Partitions partitions,
            Supplier<ClusterImage> image,
            ControlPlane controlPlane,
            Peers peers,
            StepAside stepAside,
            Replication replication) {}

    public Handover(BrokerConfig config, Reachability reachability, Parts broker) {
        this.broker = broker;
        this.reachability = reachability;
        timeoutMs = config.stallTimeoutMs();
        maxLagMs = config.replication().maxLagMs();
    }

    @Override
    public void onCheck(Findings findings, long intervalMs) {
        reachability.onInterval(intervalMs, () -> findings.isSound() && expectsFetches());
        broker.replication().setMayRemoveFollowers(reachability.mayRemoveFollowers(maxLagMs));
        if (!findings.canFollow()) {
            change(Condition.HINDERED);
        } else {
            change(findings.isSound() && !reachability.isUnreachable() ? Condition.SOUND : Condition.FOLLOWING);
        }
        // A hindered broker may miss all later metadata. Once it is fenced, it gets neither clients nor new
        // leaderships.
        broker.controlPlane().setFenced(condition == Condition.HINDERED && isReplaceable());
        broker.partitions().setHandedOver(condition == Condition.HINDERED ? replaceableLeaders() : Set.of());
        pingIfDue(intervalMs);
        logReachability();
    }

    private void change(Condition next) {
        if (next != condition) {
            StepAside.Cause previous = cause;
            condition = next;
            cause = switch (next) {
                case HINDERED -> broker.stepAside().withdraw();
                case FOLLOWING -> broker.stepAside().resign();
                default -> null;
            };
            if (previous != null) {
                previous.end();
            }
        }
    }

    private boolean expectsFetches() {
        return broker.controlPlane().hasSession()
                && replicas()
                        .anyMatch(each -> isLeader(each) && each.state().isr().size() > 1);
    }

    /** Returns whether no partition would be offline if this broker were fenced. */
    private boolean isReplaceable() {
        return replicas().allMatch(Handover::hasReplacement);
    }

    private static boolean hasReplacement(AsideRules replica) {
        return replica.hasOtherLeader() || (isLeader(replica) && replica.hasSuccessor());
    }

    private Set<Partition> replaceableLeaders() {
        ClusterImage image = broker.image().get();
        return broker.partitions().all().stream()
                .filter(replica -> replica.isLeader() && rulesOf(replica, image).anyMatch(Handover::hasReplacement))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isLeader(AsideRules replica) {
        return replica.state().leader() == replica.self();
    }

    private Stream<AsideRules> replicas() {
        ClusterImage image = broker.image().get();
        return broker.partitions().all().stream().flatMap(replica -> rulesOf(replica, image));
    }

    private static Stream<AsideRules> rulesOf(Partition replica, ClusterImage image) {
        return Stream.ofNullable(Replicas.assignmentOf(replica.log().id(), image))
                .map(state -> new AsideRules(image.nodeId(), state, image::broker));
    }

    private void pingIfDue(long intervalMs) {
        sincePingMs += intervalMs;
        if (sincePingMs >= timeoutMs / PINGS_PER_TIMEOUT) {
            sincePingMs = 0;
            ClusterImage image = broker.image().get();
            Objects.requireNonNull(image.membership()).brokers().values().stream()
                    .filter(other -> other.isActive() && other.id() != image.nodeId())
                    .map(BrokerImage::id)
                    .forEach(broker.peers()::ping);
        }
    }

    private void logReachability() {
        if (wasUnreachable == reachability.isUnreachable()) {
            return;
        }
        wasUnreachable = !wasUnreachable;
        if (wasUnreachable) {
            log.error(EventLine.of("leader.unreachable")
                    .with("remedy", UNREACHABLE_REMEDY)
                    .toString());
        } else {
            log.info(EventLine.of("leader.returning").toString());
        }
    }
}
