package io.splashdam.streams.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.splashdam.broker.process.Soak;
import io.splashdam.broker.simulation.QuietLogging;
import io.splashdam.streams.Topology;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Async;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs random {@link Diamonds} in the simulation and in our test driver, and compares them with the {@link Reference}. */
@ExtendWith(QuietLogging.class)
class DiamondsTest {
    private static final int FIRST = Integer.getInteger("diamonds.first", 200);
    private static final int SEEDS = Integer.getInteger("diamonds.seeds", Soak.size(40, 4));

    @Test
    void everyDeploymentOrdersResultsByDepth() {
        simulate(SEEDS);
    }

    @Test
    @Tag("soak")
    void manyDeploymentsOrderResultsByDepth() {
        simulate(Soak.size(3_000));
    }

    private static void simulate(int seeds) {
        for (int seed = FIRST; seed < FIRST + seeds; seed++) {
            Simulation simulation = new Simulation(Simulation.FIRST_SEED_OF_DIAMONDS + seed);
            assertThatCode(simulation::run)
                    .as("-Ddiamonds.seeds=1 -Ddiamonds.first=%d%n%s", seed, simulation)
                    .doesNotThrowAnyException();
        }
    }

    static Scenario scenario(Random random, OpenCalls calls) {
        Async how = OpenCalls.withRetries(Async.unordered().withMaxInFlight(4 << random.nextInt(4)));
        int partitions = 1 + random.nextInt(3);
        while (true) {
            long seed = random.nextLong();
            Pipeline pipeline = pipeline(Diamonds.of(new Random(seed), in -> in.mapAsync(calls, how)), partitions);
            if (pipeline.canStart()) {
                boolean isLive = random.nextBoolean();
                List<SourceRecord> input = input(pipeline, random);
                return new Scenario(
                        pipeline, input, isLive, false, Reference.run(pipeline(plain(seed), partitions), input));
            }
        }
    }

    @Test
    @Tag("scaled")
    void driverOrdersResultsByDepth() {
        for (int seed = FIRST; seed < FIRST + 2 * SEEDS; seed++) {
            Topology topology = plain(new SplittableRandom(seed).nextLong());
            Pipeline pipeline = pipeline(topology, 1);
            if (!pipeline.canStart()) {
                continue;
            }
            List<SourceRecord> input = input(pipeline, new Random(seed));
            try (var driver = new TopologyTestDriver(topology, Serdes.String(), Serdes.String(), 0)) {
                var in = driver.createInputTopic("in", Serdes.String(), Serdes.String());
                input.stream()
                        .map(SourceRecord::message)
                        .forEach(each -> in.pipeInput(each.keyText(), each.valueText(), each.timestampMs()));
                List<Message> found =
                        driver.createOutputTopic("out", Serdes.String(), Serdes.String()).readRecordsToList().stream()
                                .map(record -> Message.of(record.timestamp(), record.key(), record.value()))
                                .toList();
                assertThat(Results.of(pipeline, topic -> found))
                        .as("-Ddiamonds.seeds=1 -Ddiamonds.first=%d", seed)
                        .isEqualTo(Reference.run(pipeline, input));
            }
        }
    }

    private static Topology plain(long seed) {
        return Diamonds.of(new Random(seed), in -> in.mapValues(OpenCalls::resultOf));
    }

    static List<SourceRecord> input(Pipeline pipeline, Random random) {
        return RandomInput.of(pipeline, random, true, 0).stream().limit(15).toList();
    }

    static Pipeline pipeline(Topology topology, int partitions) {
        ProcessorTopology nodes = topology.unwrap(ProcessorTopology.class).immutableCopy();
        Pipeline pipeline = new Pipeline();
        pipeline.applications().put("app", nodes);
        nodes.sourceTopics().forEach(topic -> pipeline.partitions().put(topic, partitions));
        pipeline.partitions().put("out", 1);
        pipeline.inputs().put("in", Pipeline.Kind.STREAM);
        pipeline.outputs().put("out", Pipeline.Kind.SEQUENCE);
        pipeline.description().add(topology.describe().toString());
        return pipeline;
    }
}
