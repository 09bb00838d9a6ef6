package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.replication.AsideChannel;
import io.splashdam.broker.replication.IsrChannel;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** Represents the control plane of a simulated cluster. Administrative requests may get lost. */
public interface Controllers {
    String CLUSTER_ID = "c2ltdWxhdGVkLWNsdXN0ZQ";
    int SESSION_TIMEOUT_MS = 900;
    int HEARTBEAT_INTERVAL_MS = 200;
    long NO_EPOCH = -1;

    /** Controllers have this and the following host numbers. */
    int FIRST_HOST = 100;

    /** Starts the controllers of a new cluster. */
    interface Factory {
        /** Starts controllers that report each committed change in order, before any broker learns of it. */
        Controllers start(Timeline time, Network network, Consumer<ClusterImage> committed);
    }

    /** Connects one process of a broker to the controllers. */
    interface Session extends IsrChannel, AsideChannel {
        /** Returns the epoch of the registration, or {@link #NO_EPOCH} until the controller has responded. */
        long brokerEpoch();

        /** Returns whether a delayed request of an earlier process has replaced the registration. */
        default boolean isReplaced() {
            return false;
        }

        /** Reports that the broker has recovered its logs and applied an image, so that it may be unfenced. */
        void onApplied(ClusterImage image);

        /** Starts a controlled shutdown, and runs the callback when the broker may stop. */
        void shutDown(Runnable whenDone);
    }

    /**
     * Registers a broker and sends its heartbeats.
     *
     * @param cleanEpoch the epoch of the previous process if all its records still exist, otherwise {@link #NO_EPOCH}
     */
    Session register(SimulatedProcess broker, long cleanEpoch);

    /** Fences a broker before its session expires, as when its peers report that it refuses connections. */
    void fence(int brokerId);

    /** Returns the hosts from which brokers get the metadata. */
    List<Integer> hosts();

    void createTopic(String name, Map<String, String> configs, List<List<Integer>> assignment);

    void deleteTopic(UUID id);

    void reassign(TopicIdPartition partition, List<Integer> replicas);

    void electPreferredLeader(TopicIdPartition partition);

    void electUncleanLeader(TopicIdPartition partition);

    /** Pauses or restarts a controller. The fault ends by itself. */
    void injectFault();
}
