package io.splashdam.coordinator.group.streams;

import io.splashdam.cluster.ClusterImage;
import io.splashdam.cluster.TopicImage;
import io.splashdam.coordinator.group.streams.Topology.Subtopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    static List<EndpointPartitions> of(StreamsGroup group, Topology topology, ClusterImage image) {
        Map<String, Subtopology> subtopologies = topology.byId();
        List<EndpointPartitions> all = new ArrayList<>();
        for (StreamsMember member : group.members()) {
            UserEndpoint endpoint = member.metadata().endpoint();
            if (endpoint != null) {
                Tasks tasks = member.current().assigned();
                SortedSet<TaskId> copies = new TreeSet<>(tasks.standby());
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
            SortedSet<TaskId> tasks, Map<String, Subtopology> subtopologies, ClusterImage image) {
        SortedMap<String, List<Integer>> partitions = new TreeMap<>();
        TaskId.bySubtopology(tasks).forEach((id, numbers) -> {
            Subtopology subtopology = subtopologies.get(id);
            for (String name : subtopology == null ? List.<String>of() : subtopology.inputTopics()) {
                TopicImage topic = image.topic(name);
                List<Integer> existing = numbers.stream()
                        .filter(number -> topic != null && number < topic.partitions())
                        .toList();
                if (!existing.isEmpty()) {
                    partitions.computeIfAbsent(name, key -> new ArrayList<>()).addAll(existing);
                }
            }
        });
        return partitions;
    }
}
