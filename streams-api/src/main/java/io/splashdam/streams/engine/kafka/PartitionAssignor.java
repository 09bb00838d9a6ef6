package io.splashdam.streams.engine.kafka;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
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
        var subscribed = new Assignment(group.groupSubscription().values().stream()
                .flatMap(each -> each.topics().stream())
                .map(topic -> new TopicPartition(topic, 0))
                .toList());
        // A topic has no owner while all its tasks move (KIP-429). The consumer warns of that for all assignors but
        // its own. It uses the values of the map only for this warning, and sends the entries.
        return new GroupAssignment(new HashMap<>(member().lead(group).groupAssignment()) {
            @Override
            public Collection<Assignment> values() {
                return Stream.concat(super.values().stream(), Stream.of(subscribed))
                        .toList();
            }
        });
    }

    @Override
    public void onAssignment(@Nullable Assignment assignment, @Nullable ConsumerGroupMetadata metadata) {
        if (assignment != null) {
            member().onAssignment(assignment.userData());
        }
    }
}
