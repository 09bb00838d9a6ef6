package io.splashdam.streams.engine.kafka;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Connects the classic group protocol with a {@link ClassicMember}. The consumer creates the instance by class name, so
 * the class is public, and calls it on its own thread.
 */
public final class PartitionAssignor implements ConsumerPartitionAssignor, Configurable {
    static final String MEMBER = "splashdam.internal.member";

    private @Nullable ClassicMember member;

    /** Creates an assignor. {@link #configure} must be called before it is used. */
    public PartitionAssignor() {}

    @Override
    public void configure(Map<String, ?> configs) {
        if (configs.get(MEMBER) instanceof ClassicMember given) {
            member = given;
        }
    }

    private ClassicMember member() {
        ClassicMember given = member;
        if (given == null) {
            throw new IllegalStateException("Expected the setting " + MEMBER + ", but it is missing");
        }
        return given;
    }

    @Override
    public String name() {
        return "splashdam";
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.COOPERATIVE, RebalanceProtocol.EAGER);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        return member().onJoining().encode();
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
        return member().lead(group);
    }

    @Override
    public void onAssignment(@Nullable Assignment assignment, @Nullable ConsumerGroupMetadata metadata) {
        if (assignment != null) {
            member().onAssignment(assignment.userData());
        }
    }
}
