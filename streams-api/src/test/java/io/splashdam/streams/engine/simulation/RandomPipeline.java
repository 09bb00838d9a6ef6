package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.engine.runtime.TaskPlan;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Generates a chain of up to three applications. The same seed gives the same pipeline. */
final class RandomPipeline {
    /**
     * Adds topics that lead back to the sub-topology from which their records come, and operators behind foreign-key
     * joins. The engine does not order these yet.
     */
    static final boolean HAS_CYCLES = Boolean.getBoolean("simulation.cycles");

    private RandomPipeline() {}

    /** @param calls null for the reference, which calls the function of {@code mapAsync} directly */
    static Pipeline of(long seed, OpenCalls calls) {
        Random random = new Random(seed);
        while (true) {
            try {
                Pipeline pipeline = generate(random, calls);
                pipeline.applications().values().forEach(topology -> TaskPlan.of(topology, pipeline::partitionCount));
                if (HAS_CYCLES || pipeline.applications().values().stream().noneMatch(RandomPipeline::hasCycle)) {
                    return pipeline;
                }
            } catch (TopologyException | StartFailure refused) {
                // For example, joined topics have different numbers of partitions. The next attempt is another
                // pipeline.
            }
        }
    }

    private static Pipeline generate(Random random, OpenCalls calls) {
        Pipeline pipeline = new Pipeline();
        int partitions = 1 + random.nextInt(5);
        boolean hasLoader = random.nextInt(8) == 0;
        if (hasLoader) {
            addLoader(pipeline, random, partitions);
        }
        int applications = 1 + random.nextInt(2) * random.nextInt(hasLoader ? 2 : 3);
        List<Flows.OwnTopic> unread = new ArrayList<>();
        for (int number = 1; number <= applications; number++) {
            pipeline.description().add("app" + number);
            Flows flows = new Flows(pipeline, random, partitions);
            if (hasLoader && number == 1) {
                TimestampExtractor times = (record, partitionTimeMs) -> Long.parseLong((String) record.value());
                flows.add(
                        "stream timed, with extractor",
                        flows.builder.<String, String>stream(Pipeline.TIMED, Consumed.with(times)));
            }
            while (!unread.isEmpty()) {
                flows.read(unread.remove(0));
                if (number < applications && random.nextBoolean()) {
                    break;
                }
            }
            RandomOperators operators = new RandomOperators(flows, calls);
            for (int count = 1 + random.nextInt(7 / applications + 1); count > 0; count--) {
                operators.addOne();
            }
            for (int count = number < applications ? 1 + random.nextInt(2) : 0; count > 0; count--) {
                unread.add(flows.write());
            }
            pipeline.applications().put("app" + number, flows.finish());
        }
        return pipeline;
    }

    private static void addLoader(Pipeline pipeline, Random random, int partitions) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(Pipeline.RAW)
                .selectKey((key, value) -> Values.key(value, 0))
                .to(Pipeline.TIMED);
        pipeline.applications().put(Pipeline.LOADER, builder.build().snapshot());
        pipeline.inputs().put(Pipeline.RAW, Pipeline.Kind.STREAM);
        pipeline.partitions().put(Pipeline.RAW, 1 + random.nextInt(5));
        pipeline.partitions().put(Pipeline.TIMED, partitions);
        pipeline.description().add("loader: raw, selectKey, to timed");
    }

    /** Returns true if a topology can have {@code exchange=local}, with which sub-topologies advance in groups. */
    static boolean allowsLocalExchange(ProcessorTopology topology, Pipeline pipeline) {
        return HAS_CYCLES
                || !hasCycle(TaskPlan.of(topology, pipeline::partitionCount).groups(), topology::isRepartition);
    }

    /** Ignores the responses of foreign-key joins if nothing observes their order. A topic never leads to an earlier application. */
    private static boolean hasCycle(ProcessorTopology topology) {
        return topology.subTopologies().stream().anyMatch(RandomPipeline::hasProcessorAndResponses)
                || hasCycle(topology.subTopologies().stream().map(List::of).toList(), RandomPipeline::hasResponses);
    }

    /** The responses of a foreign-key join advance the stream time of the processors in their task. */
    private static boolean hasProcessorAndResponses(SubTopology part) {
        return part.sources().stream()
                        .flatMap(source -> source.topics().stream())
                        .anyMatch(RandomPipeline::hasResponses)
                && part.nodes().stream()
                        .anyMatch(node -> node instanceof ProcessorNode processor
                                && processor.operator().isCustom());
    }

    private static boolean hasResponses(String topic) {
        return topic.contains("SUBSCRIPTION-RESPONSE");
    }

    private static boolean hasCycle(List<List<SubTopology>> groups, Predicate<String> isIgnored) {
        List<List<SubTopology>> left = new ArrayList<>(groups);
        while (!left.isEmpty()) {
            Set<String> written = left.stream()
                    .flatMap(List::stream)
                    .flatMap(part -> part.sinks().stream())
                    .map(SinkNode::topic)
                    .filter(isIgnored.negate())
                    .collect(Collectors.toSet());
            if (!left.removeIf(group -> group.stream()
                    .flatMap(part -> part.sources().stream())
                    .allMatch(source -> Collections.disjoint(source.topics(), written)))) {
                return true;
            }
        }
        return false;
    }
}
