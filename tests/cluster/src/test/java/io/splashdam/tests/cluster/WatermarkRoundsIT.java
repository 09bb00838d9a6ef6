package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;

/**
 * Random topologies with watermarks give the same results embedded and on 1, 2 and 4 instances. A round is one topology,
 * and the rounds of a wave run at the same time. Each loses a broker, an instance under load, and one during endInput.
 *
 * <p>The option is {@code -Dwatermarks.rounds}.
 */
class WatermarkRoundsIT extends ClusterFixture {
    private static final int TOPOLOGIES = Integer.getInteger("watermarks.rounds", Soak.size(100));
    private static final int WAVE = Integer.getInteger("watermarks.wave", 5);

    private final List<WatermarkInstance> instances = new ArrayList<>();

    @Test
    void onOurCluster() throws Exception {
        run(Product.SPLASHDAM);
    }

    @Test
    void onApacheKafka() throws Exception {
        run(Product.KAFKA);
    }

    private void run(Product product) throws Exception {
        cluster.add(
                        3,
                        product,
                        NodeProcess.Roles.BOTH,
                        "offsets.topic.num.partitions=4",
                        "transaction.state.log.num.partitions=4",
                        "min.insync.replicas=2",
                        "auto.create.topics.enable=false")
                .start();
        for (long first = SEED; first < SEED + TOPOLOGIES; first += WAVE) {
            List<Long> seeds = LongStream.range(first, first + WAVE).boxed().toList();
            int size = 1 << Math.floorMod(first / WAVE, 3);
            System.out.printf(
                    "%tT -Dcluster.seed=%d: %d topologies on %d instances%n",
                    Instant.now().toEpochMilli(), first, WAVE, size);
            try (Splashdam single = Splashdam.inMemory();
                    var expected = new WatermarkTopics(single.listen(0), 1, seeds);
                    var actual = new WatermarkTopics(cluster.bootstrap(), 3, seeds)) {
                cluster.awaitSettled();
                wave(seeds, size, single, expected, actual);
            } finally {
                while (!instances.isEmpty()) {
                    instances.remove(0).kill();
                }
            }
            cluster.start();
            cluster.admin()
                    .deleteTopics(cluster.admin().listTopics().names().get())
                    .all()
                    .get();
        }
    }

    private void wave(List<Long> seeds, int size, Splashdam single, WatermarkTopics expected, WatermarkTopics actual)
            throws Exception {
        Random random = new Random(new SplittableRandom(seeds.get(0)).nextLong());
        Path files = Files.createDirectory(directory.resolve("wave-" + seeds.get(0)));
        Path endSignal = files.resolve("end");
        List<KafkaStreams> embedded = seeds.stream()
                .map(seed -> new KafkaStreams(
                        WatermarkTopology.of(seed), WatermarkTopology.config(seed, files), Embedded.on(single)))
                .toList();
        List<Integer> parts = List.of(15, 5, 5, 5, 5);
        for (int chunks : parts) {
            expected.write(chunks);
        }
        embedded.forEach(KafkaStreams::start);

        Iterator<Integer> part = parts.iterator();
        actual.write(part.next());
        for (int i = 0; i < size; i++) {
            instances.add(new WatermarkInstance(
                    cluster.bootstrap(), files.resolve("instance-" + i), endSignal, seeds.get(0), WAVE));
            instances.get(i).start();
        }
        eventually(
                "there are results", () -> assertThat(actual.results().values()).anyMatch(each -> !each.isEmpty()));
        actual.write(part.next());
        NodeProcess broker = cluster.node(1 + random.nextInt(3));
        broker.kill().join();
        broker.launch();
        actual.write(part.next());
        WatermarkInstance victim = instances.get(random.nextInt(size));
        victim.kill();
        actual.write(part.next());
        if (size < 4 || random.nextBoolean()) {
            victim.start();
        }
        actual.write(part.next());
        for (KafkaStreams app : embedded) {
            assertThat(app.awaitCaughtUp(Eventually.LIMIT)).isTrue();
        }
        eventually("watermarks have closed the same windows", () -> actual.expectResultsOf(expected));

        int before = count(actual);
        Files.createFile(endSignal);
        for (KafkaStreams app : embedded) {
            assertThat(app.endInput(Eventually.LIMIT)).isTrue();
            assertThat(app.droppedRecords()).isEmpty();
        }
        eventually(
                "the last windows begin to close",
                () -> assertThat(count(actual)).isGreaterThan(before));
        victim = instances.get(random.nextInt(size));
        victim.kill();
        victim.start();
        eventually("all instances have ended", () -> assertThat(instances).allMatch(WatermarkInstance::hasEnded));
        eventually("the results are the same", () -> actual.expectResultsOf(expected));
        assertThat(actual.results().values()).noneMatch(List::isEmpty);
    }

    private static int count(WatermarkTopics topics) {
        return topics.results().values().stream().mapToInt(List::size).sum();
    }

    private void eventually(String what, ThrowingRunnable assertion) {
        Eventually.holds(what, () -> {
            instances.forEach(WatermarkInstance::hasEnded);
            assertion.run();
        });
    }
}
