package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.Election;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Elects one member of a consumer group. The member that was elected last keeps its role.
 * The subscription of a member contains the generation in which it was elected, or -1, and its announcement.
 * All assignments contain the announcement of the elected member. That member gets the
 * first partition of the topic to which it has subscribed, and never reads it.
 *
 * <p>The consumer creates the instance by class name, so the class is public, and calls it on its own thread.
 */
public final class ElectionAssignor implements ConsumerPartitionAssignor, Configurable {
    static final String ELECTION = "splashdam.internal.election";

    private static final int NOT_ELECTED = -1;

    private @Nullable KafkaElection election;
    private int electedGeneration = NOT_ELECTED;

    /** Creates an assignor. {@link #configure} must be called before it is used. */
    public ElectionAssignor() {}

    @Override
    public void configure(Map<String, ?> configs) {
        election = (KafkaElection) configs.get(ELECTION);
    }

    /** The user data has no version, so another layout requires another name. */
    @Override
    public String name() {
        return "splashdam-election";
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        byte[] announcement = Objects.requireNonNull(election).announcement().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Integer.BYTES + announcement.length)
                .putInt(electedGeneration)
                .put(announcement)
                .flip();
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
        Map<String, Integer> generations = new TreeMap<>();
        group.groupSubscription()
                .forEach((member, subscription) -> generations.put(
                        member, subscription.userData().duplicate().getInt()));
        String elected = Collections.max(generations.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        var token = new TopicPartition(
                Objects.requireNonNull(group.groupSubscription().get(elected))
                        .topics()
                        .get(0),
                0);
        ByteBuffer data =
                Objects.requireNonNull(group.groupSubscription().get(elected)).userData();
        ByteBuffer announcement = data.slice(data.position() + Integer.BYTES, data.remaining() - Integer.BYTES);
        Map<String, Assignment> assignments = new HashMap<>();
        for (String member : generations.keySet()) {
            assignments.put(
                    member,
                    new Assignment(member.equals(elected) ? List.of(token) : List.of(), announcement.duplicate()));
        }
        return new GroupAssignment(assignments);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        boolean isElected = !assignment.partitions().isEmpty();
        electedGeneration = isElected ? metadata.generationId() : NOT_ELECTED;
        ByteBuffer data = assignment.userData();
        String announcement = data == null
                ? ""
                : StandardCharsets.UTF_8.decode(data.duplicate()).toString();
        Objects.requireNonNull(election)
                .onResult(
                        isElected ? Election.Role.ACTIVE : Election.Role.STANDBY,
                        announcement,
                        metadata.generationId());
    }
}
