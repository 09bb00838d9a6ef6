package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates a chain of up to three applications. The same seed gives the same pipeline. */
final class RandomPipeline {

    private RandomPipeline() {}

    static Scenario scenario(Random random, OpenCalls calls) {
        long seed = findSeed(random, calls);
        Pipeline pipeline = of(seed, calls);
        boolean isLive = random.nextBoolean();
        List<SourceRecord> input = RandomInput.of(pipeline, random, isLive, random.nextInt(3) * 1_000);

        return new Scenario(pipeline, input, isLive, false, Reference.run(of(seed, null), input));
    }

    static Scenario scenarioWithMovedKeys(Random random, OpenCalls calls) {
        while (true) {
            long seed = findSeed(random, calls);
            Pipeline pipeline = of(seed, calls);
            List<SourceRecord> input = pipeline.moved()
                    .choose(pipeline, RandomInput.of(pipeline, random, true, random.nextInt(3) * 1_000), random);
            if (!pipeline.moved().isEmpty() && !pipeline.inputs().containsKey(Pipeline.RAW)) {
                return new Scenario(pipeline, input, true, false, Reference.runByKey(of(seed, null), input));
            }
        }
    }

    /** Returns the seed of a pipeline that can start. */
    private static long findSeed(Random random, OpenCalls calls) {
        while (true) {
            long seed = random.nextLong();
            try {
                if (canStart(of(seed, calls))) {
                    return seed;
                }
            } catch (TopologyException | StartFailure refused) {
                // For example, joined topics have different numbers of partitions.
            }
        }
    }

    /** Returns false also for pipelines in which time waits for held records, which are left to {@link RandomHolds}. */
    static boolean canStart(Pipeline pipeline) {
        return pipeline.canStart() && pipeline.applications().keySet().stream().noneMatch(pipeline::hasHolds);
    }

    /** @param calls null for the reference, which calls the function of {@code mapAsync} directly */
    private static Pipeline of(long seed, OpenCalls calls) {
        Random random = new Random(seed);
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
        pipeline.applications()
                .put(
                        Pipeline.LOADER,
                        builder.build().unwrap(ProcessorTopology.class).immutableCopy());
        pipeline.inputs().put(Pipeline.RAW, Pipeline.Kind.STREAM);
        pipeline.partitions().put(Pipeline.RAW, 1 + random.nextInt(5));
        pipeline.partitions().put(Pipeline.TIMED, partitions);
        pipeline.description().add("loader: raw, selectKey, to timed");
    }
}
