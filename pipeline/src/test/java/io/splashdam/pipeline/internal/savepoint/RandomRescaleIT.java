package io.splashdam.pipeline.internal.savepoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RescaleOptions;
import io.splashdam.pipeline.RollbackOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.simulation.ScalablePipeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops random pipelines while records are on their way, saves them, lets them go on, returns, rescales and continues.
 *
 * <p>The option is {@code -Drescale.seed}.
 */
@Tag("scaled")
class RandomRescaleIT {
    private static final Serde<String> TEXT = Serdes.String();

    @TempDir
    Path temp;

    private final AtomicInteger withUnread = new AtomicInteger();
    private final AtomicInteger kills = new AtomicInteger();

    @Test
    void resultsEqualThoseOfAnUninterruptedRun() {
        long first = Long.getLong("rescale.seed", 0);
        int seeds = Integer.getInteger("rescale.seeds", Soak.size(500, 3));
        // A run mostly waits for commits.
        ExecutorService threads = Executors.newFixedThreadPool(6);
        var runs = LongStream.range(first, first + seeds)
                .mapToObj(seed -> CompletableFuture.supplyAsync(() -> check(seed), threads))
                .toList();
        threads.shutdown();
        List<String> failures = runs.stream()
                .map(CompletableFuture::join)
                .filter(text -> !text.isEmpty())
                .toList();
        System.out.println(seeds + " seeds from " + first + ", " + withUnread + " with unread records between tasks, "
                + kills + " kills, CPU "
                + ProcessHandle.current().info().totalCpuDuration().orElseThrow());
        assertThat(failures).isEmpty();
    }

    /** The end of a pipeline has missed the operators that the planner had moved behind a cut. */
    @Test
    void seedThatHasFailedInTheSoak() {
        assertThat(check(24)).isEmpty();
    }

    /** Returns an empty text, or how to repeat a failure. */
    private String check(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        int partitions = 1 + (int) (seed % 2);
        ScalablePipeline program = ScalablePipeline.of(random, partitions);
        try {
            Path directory = temp.resolve("" + seed);
            Map<String, List<String>> expected = run(program, partitions, null, directory);
            run(program, partitions, random, directory)
                    .forEach((topic, lines) ->
                            assertThat(lines).as(topic).containsExactlyElementsOf(expected.get(topic)));
            return "";
        } catch (Exception | AssertionError e) {
            new AssertionError("Seed " + seed + " has failed:\n" + program, e).printStackTrace();
            return "-Drescale.seeds=1 -Drescale.seed=" + seed;
        }
    }

    /** @param random null for the uninterrupted run */
    private Map<String, List<String>> run(ScalablePipeline program, int partitions, Random random, Path directory)
            throws InterruptedException {
        try (Splashdam broker = Splashdam.inMemory()) {
            PipelineBuilder definition = Pipeline.builder("p")
                    .set("default.key.serde", TEXT)
                    .set("default.value.serde", TEXT)
                    .set("default.dsl.store", "in_memory")
                    .set("state.dir", directory.resolve("state"));
            program.applications.forEach(definition::application);
            program.topics()
                    .forEach(topic -> broker.client().createTopic(topic, partitions, Map.of("retention.ms", "-1")));
            Set<String> undone = new HashSet<>();
            if (random == null) {
                write(broker, program.input);
            } else {
                interrupt(program, broker, definition, random, directory.resolve("saved"), undone);
                RescaleOptions options = new RescaleOptions();
                program.storesOfProcessors.forEach(options::keyedStore);
                int tasks = 2 + 2 * partitions;
                repeat(definition, broker, random, pipeline -> pipeline.rescale(tasks, options));
                assertThat(broker.client().listTopics())
                        .filteredOn(topic -> topic.endsWith("-changelog"))
                        .allMatch(topic -> broker.client().partitionCount(topic) == tasks);
            }
            try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
                pipeline.run(new RunOptions().closeWindows());
            }
            return program.results(topic -> read(broker, topic).filter(each -> !undone.contains(place(each))));
        }
    }

    private void interrupt(
            ScalablePipeline program,
            Splashdam broker,
            PipelineBuilder definition,
            Random random,
            Path saved,
            Set<String> undone)
            throws InterruptedException {
        if (random.nextBoolean()) {
            definition.set("exchange", "packed");
        }
        int second = 2 + random.nextInt(program.input.size() - 2);
        int first = 1 + random.nextInt(second - 1);
        write(broker, program.input.subList(0, first));
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
            write(broker, program.input.subList(first, second));
        }
        write(broker, program.input.subList(second, program.input.size()));
        repeat(definition, broker, random, pipeline -> {
            boolean hasUnread = pipeline.savepoint(saved).steps().stream()
                    .anyMatch(step -> step.action().equals("save unread")
                            && !step.detail().startsWith("0 "));
            withUnread.addAndGet(hasUnread ? 1 : 0);
        });
        Supplier<List<String>> places = () -> program.topics().stream()
                .flatMap(topic -> read(broker, topic))
                .map(RandomRescaleIT::place)
                .toList();
        List<String> before = places.get();
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
        undone.addAll(places.get());
        before.forEach(undone::remove);
        RollbackOptions back = new RollbackOptions();
        program.topics().stream().filter(topic -> topic.startsWith("own")).forEach(back::skipTopic);
        repeat(definition, broker, random, pipeline -> pipeline.rollback(saved, back));
    }

    /** Kills a command again and again, each time some steps later, until it finishes. */
    private void repeat(PipelineBuilder definition, Splashdam broker, Random random, Consumer<Pipeline> command) {
        for (int steps = random.nextInt(20);
                Kill.after(steps, definition, Embedded.on(broker), command);
                steps += 1 + random.nextInt(2 * steps + 20)) {
            kills.incrementAndGet();
        }
    }

    private static void write(Splashdam broker, List<ProducerRecord<String, String>> records) {
        Map<String, TopicWriter<String, String>> writers = new HashMap<>();
        records.forEach(
                each -> writers.computeIfAbsent(each.topic(), topic -> TopicWriter.of(broker, topic, TEXT, TEXT))
                        .write(each)
                        .join());
        writers.values().forEach(TopicWriter::close);
    }

    private static String place(ConsumerRecord<?, ?> record) {
        return record.topic() + "-" + record.partition() + "@" + record.offset();
    }

    private static Stream<ConsumerRecord<String, String>> read(Splashdam broker, String topic) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        try (var reader = TopicReader.of(broker, topic, TEXT, TEXT)) {
            while (!reader.isAtEnd()) {
                all.addAll(reader.poll(Duration.ZERO));
            }
        }
        return all.stream();
    }
}
