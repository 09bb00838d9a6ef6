package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupVersion;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Offers the protocol of another assignor under the name that a {@link GroupVersion} gives it. The consumer creates the instance
 * by class name, so the class is public, and calls it on its own thread.
 */
public sealed class VersionedAssignor implements ConsumerPartitionAssignor, Configurable {
    private static final String OFFER = "splashdam.internal.offer";

    private @Nullable Offer offer;

    /** Is shared by both protocols of a member. */
    private static final class Offer {
        final ConsumerPartitionAssignor assignor;
        final GroupVersion version;

        @Nullable
        ByteBuffer userData;

        Offer(ConsumerPartitionAssignor assignor, GroupVersion version) {
            this.assignor = assignor;
            this.version = version;
        }
    }

    /** Creates an assignor. {@link #configure} must be called before it is used. */
    public VersionedAssignor() {}

    /** Makes a consumer with these settings use an assignor with the protocols of a version. Returns the settings. */
    static Map<String, Object> offer(
            Map<String, Object> config, ConsumerPartitionAssignor assignor, GroupVersion version) {
        if (version.digest().isEmpty()) {
            return config;
        }
        if (assignor instanceof Configurable configurable) {
            configurable.configure(config);
        }
        String versioned = VersionedAssignor.class.getName();
        config.put(OFFER, new Offer(assignor, version));
        config.put(
                ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
                version.joinsUnversioned() ? List.of(versioned, Unversioned.class.getName()) : List.of(versioned));
        return config;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        offer = (Offer) configs.get(OFFER);
    }

    private Offer offered() {
        return Objects.requireNonNull(offer);
    }

    @Override
    public String name() {
        return offered().version.protocol(offered().assignor.name());
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return offered().assignor.supportedProtocols();
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        ByteBuffer userData = offered().assignor.subscriptionUserData(topics);
        offered().userData = userData;
        return userData.duplicate();
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
        return offered().assignor.assign(metadata, group);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        offered().assignor.onAssignment(assignment, metadata);
    }

    /** Offers the protocol under its name without a digest. The group changes to the other name when all its members offer that. */
    public static final class Unversioned extends VersionedAssignor {
        /** Creates an assignor. {@link #configure} must be called before it is used. */
        public Unversioned() {}

        @Override
        public String name() {
            return super.offered().assignor.name();
        }

        /** The consumer has just asked the first assignor, and a second call would count as another join. */
        @Override
        public ByteBuffer subscriptionUserData(Set<String> topics) {
            return Objects.requireNonNull(super.offered().userData).duplicate();
        }
    }
}
