package io.splashdam.streams.engine.time;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.time.Frontier.Promise;
import io.splashdam.streams.engine.time.PipelineGraph.Part;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Derives the frontiers of writers from what they have committed. A writer sends no messages for that, and one that has
 * nothing to do need not run.
 *
 * <p>A task promises the position of the last record that it has committed. If it has committed all records of its
 * inputs, it also promises what their writers promise. Producers outside of the pipeline promise everything.
 *
 * <pre>
 *   orders-0  committed 70 of 900, last at 12:03 ─► task 0_0 promises 12:03 ─┐
 *   orders-1  committed 50 of 50                 ─► task 0_1 promises all   ─┴─► an idle task behind both: 12:03
 * </pre>
 *
 * <p>Pure. Owned by one thread at a time.
 */
public final class UpstreamProgress {
    private final PipelineGraph graph;
    private final Set<Part> parts;
    private final ToIntFunction<Part> taskCount;

    /** For each input of an upstream task, what its writers have promised. */
    private final Map<Input, Frontier> frontiers = new HashMap<>();

    private final Map<Part, Promise[]> promises = new HashMap<>();
    private Round round = new Round(0, Map.of(), Map.of());

    /** A partition that an application reads. */
    public record Input(String applicationId, TopicPartition partition) {}

    /** A committed offset, and the position that its task had reached. */
    public record Committed(long offset, Position frontier) {}

    /**
     * What the log has answered. The ends must have been read after the commits, so that they include all results of
     * these commits.
     *
     * @param ends has no entries for topics that do not exist, such as those of an exchange in memory
     */
    public record Round(long number, Map<Input, Committed> commits, Map<TopicPartition, Long> ends) {}

    public UpstreamProgress(PipelineGraph graph, Collection<Part> writers, ToIntFunction<Part> taskCount) {
        this.graph = graph;
        this.taskCount = taskCount;
        this.parts =
                writers.stream().flatMap(part -> graph.upstream(part).stream()).collect(Collectors.toSet());
    }

    /** Returns the topics whose commits and ends a round needs, by the id of the application that reads them. */
    public Map<String, Set<String>> topics() {
        return parts.stream()
                .collect(Collectors.groupingBy(
                        part -> part.application().id(),
                        Collectors.flatMapping(part -> part.inputs().stream(), Collectors.toSet())));
    }

    /** Returns the promises of all upstream tasks, by {@link Part#writer}. */
    public Map<Long, Promise> advance(Round next) {
        round = next;
        promises.clear();
        Map<Long, Promise> byWriter = new HashMap<>();
        for (Part part : parts) {
            Promise[] ofTasks = ofTasks(part);
            for (int partition = 0; partition < ofTasks.length; partition++) {
                byWriter.put(part.writer(partition), ofTasks[partition]);
            }
        }
        return byWriter;
    }

    private Promise[] ofTasks(Part part) {
        Promise[] known = promises.get(part);
        if (known != null) {
            return known;
        }
        List<Part> cycle = graph.cycle(part);
        Map<Part, Promise[]> found = new HashMap<>();
        cycle.forEach(member -> found.put(member, ofInputs(member, cycle)));
        if (cycle.size() > 1 || part.inputs().stream().anyMatch(part.outputs()::contains)) {
            // Each task of a cycle may get records from all others.
            Promise common = all(found.values());
            found.values().forEach(ofTasks -> Arrays.fill(ofTasks, common));
        }
        promises.putAll(found);
        return ofTasks(part);
    }

    private Promise all(Collection<Promise[]> ofParts) {
        return ofParts.stream().flatMap(Arrays::stream).reduce(Promise.ofProducers(round.number), Promise::and);
    }

    private Promise[] ofInputs(Part part, List<Part> cycle) {
        Promise[] ofTasks = new Promise[taskCount.applyAsInt(part)];
        Position[] committed = new Position[ofTasks.length];
        Arrays.fill(ofTasks, Promise.ofProducers(round.number));
        Arrays.fill(committed, Position.FIRST);
        for (String topic : part.inputs()) {
            Promise ofWriters = all(graph.writers(topic).stream()
                    .filter(writer -> !cycle.contains(writer))
                    .map(this::ofTasks)
                    .toList());
            ofWriters = part.extractsTimestamps(topic) ? ofWriters.withoutPosition() : ofWriters;
            for (int number = 0; number < ofTasks.length; number++) {
                Input input = new Input(part.application().id(), new TopicPartition(topic, number));
                Committed commit = round.commits.getOrDefault(input, new Committed(0, Position.FIRST));
                ofTasks[number] = ofTasks[number].and(ofInput(input, commit.offset, ofWriters));
                committed[number] = Position.max(committed[number], commit.frontier);
            }
        }
        Arrays.setAll(
                ofTasks,
                number -> new Promise(
                        round.number,
                        Position.max(ofTasks[number].position(), committed[number]),
                        ofTasks[number].completedRound()));
        return ofTasks;
    }

    /** Returns what is known about the records of a partition from its committed offset on. */
    private Promise ofInput(Input input, long offset, Promise ofWriters) {
        Frontier frontier = frontiers.computeIfAbsent(input, any -> new Frontier());
        frontier.add(round.ends.getOrDefault(input.partition, 0L), ofWriters);
        Promise reached = frontier.at(offset);
        return reached.round() == round.number
                ? reached
                : new Promise(round.number, Position.FIRST, reached.completedRound());
    }
}
