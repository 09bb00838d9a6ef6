package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.group.streams.GroupTopology.Subtopology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists the input partitions of one member, so that other instances can route interactive queries to it.
 *
 * @param active the partitions of its active tasks, by topic
 * @param standby the partitions of its standby and warm-up tasks, by topic
 */
public record EndpointPartitions(
        UserEndpoint endpoint, SortedMap<String, List<Integer>> active, SortedMap<String, List<Integer>> standby) {

    /** Returns one element for each member that has an endpoint. */
    static List<EndpointPartitions> of(StreamsGroup group, GroupTopology topology, ClusterImage image) {
        Map<String, Subtopology> subtopologies = topology.byId();
        List<EndpointPartitions> all = new ArrayList<>();
        for (StreamsMember member : group.members()) {
            UserEndpoint endpoint = member.metadata().endpoint();
            if (endpoint != null) {
                Tasks tasks = member.current().assigned();
                SortedSet<GroupTask> copies = new TreeSet<>(tasks.standby());
                copies.addAll(tasks.warmup());
                all.add(new EndpointPartitions(
                        endpoint,
                        partitions(tasks.active(), subtopologies, image),
                        partitions(copies, subtopologies, image)));
            }
        }
        return List.copyOf(all);
    }

    private static SortedMap<String, List<Integer>> partitions(
            SortedSet<GroupTask> tasks, Map<String, Subtopology> subtopologies, ClusterImage image) {
        // A topology may name a topic many times, which must not multiply the size of the result.
        Map<String, BitSet> byTopic = new HashMap<>();
        GroupTask.bySubtopology(tasks).forEach((id, numbers) -> {
            Subtopology subtopology = subtopologies.get(id);
            for (String name : subtopology == null ? Set.<String>of() : new HashSet<>(subtopology.inputTopics())) {
                TopicImage topic = image.topic(name);
                numbers.stream()
                        .filter(number -> topic != null && number < topic.partitions())
                        .forEach(number -> byTopic.computeIfAbsent(name, key -> new BitSet())
                                .set(number));
            }
        });
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        byTopic.forEach(
                (name, numbers) -> partitions.put(name, numbers.stream().boxed().toList()));
        return partitions;
    }
}
