package io.splashdam.kraft.controller;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.kraft.metadata.FeatureLevels;
import io.splashdam.kraft.metadata.SettingRules;
import io.splashdam.kraft.metadata.SettingSchema;
import io.splashdam.kraft.raft.NodeLogContext;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.controller.metrics.QuorumControllerMetrics;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.fault.LoggingFaultHandler;

/** Configures Kafka's controller for a node. */
public final class Controllers {
    /** Kafka's default for the periodic tasks that have no setting here. */
    private static final long CHECK_INTERVAL_MS = 300_000;

    /** Only applies to requests from brokers of Apache Kafka. Splashdam's brokers choose the factor themselves. */
    private static final int DEFAULT_FACTOR = 3;

    private Controllers() {}

    /**
     * Returns a builder with all settings. Unlike Kafka's default, an idle controller writes no records, because each would
     * force the disks of all voters.
     *
     * @param faults is called if the controller cannot continue
     */
    public static QuorumController.Builder builder(
            BrokerConfig config,
            String clusterId,
            RaftClient<ApiMessageAndVersion> raft,
            Time time,
            FaultHandler faults) {
        ClusterConfig cluster = Objects.requireNonNull(config.cluster());
        int factor = config.replicationDefaults().factor();
        return new QuorumController.Builder(config.nodeId(), clusterId)
                .setTime(time)
                .setLogContext(new NodeLogContext(config.nodeId()))
                .setThreadNamePrefix("splashdam-controller-")
                .setRaftClient(raft)
                .setQuorumFeatures(new QuorumFeatures(
                        config.nodeId(),
                        FeatureLevels.ofController(),
                        List.copyOf(cluster.voters().keySet())))
                .setBootstrapMetadata(FeatureLevels.ofNewCluster())
                .setConfigSchema(SettingSchema.create())
                .setStaticConfig(SettingSchema.topicDefaults(config))
                .setConfigurationValidator(new SettingRules(config))
                .setDefaultNumPartitions(config.numPartitions())
                .setDefaultReplicationFactor((short)
                        (factor > 0
                                ? factor
                                : Math.min(DEFAULT_FACTOR, cluster.voters().size())))
                .setSessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(cluster.sessionTimeoutMs()))
                // LeaderBalancer elects the preferred leaders.
                .setLeaderImbalanceCheckIntervalNs(OptionalLong.empty())
                .setMaxIdleIntervalNs(OptionalLong.empty())
                .setUncleanLeaderElectionCheckIntervalMs(CHECK_INTERVAL_MS)
                .setDelegationTokenExpiryCheckIntervalMs(CHECK_INTERVAL_MS)
                .setMetrics(new QuorumControllerMetrics(Optional.empty(), time, cluster.sessionTimeoutMs()))
                .setNonFatalFaultHandler(new LoggingFaultHandler("controller", () -> {}))
                .setFatalFaultHandler(faults);
    }

    /** Returns the context for an operation of the controller. It only uses the principal for delegation tokens. */
    public static ControllerRequestContext context(RequestHeaderData header) {
        return new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
    }
}
