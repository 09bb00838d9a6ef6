package io.splashdam.broker.coordinator.assignor;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Distributes the partitions of subscribed topics among the members of a group. Stateless and thread-safe. */
public interface PartitionAssignor {
    /** Returns the name by which clients select this assignor with {@code group.remote.assignor}. */
    String name();

    /**
     * Returns one assignment for each member id. Each partition of a subscribed topic is assigned to exactly one member
     * that subscribes to the topic.
     */
    Map<String, Assignment> assign(GroupSpec group);

    /** All assignors. The first one is the default, as in Kafka. */
    List<PartitionAssignor> ALL = List.of(new UniformAssignor(), new RangeAssignor());

    /** Returns the assignor with this name, or null if there is none. */
    static @Nullable PartitionAssignor named(String name) {
        for (PartitionAssignor assignor : ALL) {
            if (assignor.name().equals(name)) {
                return assignor;
            }
        }
        return null;
    }
}
