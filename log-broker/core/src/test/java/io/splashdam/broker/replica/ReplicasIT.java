package io.splashdam.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.metrics.TopicMetrics;
import io.splashdam.broker.ring.DelegatingDisk;
import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ReplicasIT {
    private final Random random = new Random(1);

    /** A broker that returns to a cluster gets all changes at once, such as a deleted topic and a new one of its name. */
    @Test
    void partitionsMatchEachImageHoweverManyChangesItContains() throws IOException {
        try (Broker broker = start(new MemoryDisk())) {
            ClusterImage image = broker.image();
            AtomicReference<ClusterImage> published = new AtomicReference<>(image);
            Replicas replicas = replicasOf(broker, published::set);
            for (int round = 0; round < 200; round++) {
                for (int i = random.nextInt(8); i >= 0; i--) {
                    image = changed(image);
                }

                replicas.onImage(image);

                assertThat(published).hasValue(image);
                assertThat(broker.partitions().all())
                        .hasSize(image.topics().stream()
                                .mapToInt(TopicImage::partitions)
                                .sum());
                for (TopicImage topic : image.topics()) {
                    var expected =
                            TopicConfig.of(broker.config(), topic.configs()).toLogConfig();
                    assertThat(broker.partitions().of(topic.id()))
                            .hasSize(topic.partitions())
                            .allSatisfy(partition ->
                                    assertThat(partition.log().config()).isEqualTo(expected));
                }
            }
        }
    }

    @Test
    void logThatCannotBeCreatedDoesNotDelayOtherTopics() throws IOException {
        Set<String> unwritable = new HashSet<>();
        Disk disk = new DelegatingDisk(new MemoryDisk(), path -> {}, path -> {
            if (unwritable.stream().anyMatch(path::startsWith)) {
                throw new IOException("Permission denied");
            }
        });
        try (Broker broker = start(disk)) {
            Replicas replicas = replicasOf(broker, published -> {});
            ClusterImage image = broker.image();
            for (int i = 1; i <= 3; i++) {
                image = image.withTopic(new TopicImage(new UUID(1, i), "t" + i, 1, Map.of(), image.startCount()));
            }
            ClusterImage all = image;
            unwritable.add("logs/" + all.topics().iterator().next().name());

            assertThatThrownBy(() -> replicas.onImage(all)).isInstanceOf(IOException.class);

            assertThat(broker.partitions().all()).hasSize(2);
            unwritable.clear();
            replicas.onImage(all);
            assertThat(broker.partitions().all()).hasSize(3);
        }
    }

    private static Broker start(Disk disk) throws IOException {
        return Broker.start(
                BrokerConfig.defaults(), disk, Broker.Threads.CALLER, InstantSource.system(), new Random(1));
    }

    private static Replicas replicasOf(Broker broker, Consumer<ClusterImage> publisher) {
        var storage = new LocalStorage(
                broker.directory(), broker.partitions(), broker.ring(), broker.dynamicConfig(), new TopicMetrics());
        return Replicas.ofSingleNode(storage, broker.image(), publisher, name -> {});
    }

    private ClusterImage changed(ClusterImage image) {
        String name = "t" + random.nextInt(3);
        TopicImage topic = image.topic(name);
        if (topic == null) {
            UUID id = new UUID(random.nextLong(), random.nextLong());
            return image.withTopic(new TopicImage(id, name, 1, Map.of(), image.startCount()));
        }
        String ms = String.valueOf(100_000 + random.nextInt(1000));
        return switch (random.nextInt(4)) {
            case 0 -> image.withoutTopic(topic.id());
            case 1 -> image.withPartitions(topic.id(), topic.partitions() + 1);
            case 2 -> image.withConfigs(topic.id(), Map.of("retention.ms", ms));
            default -> image.withBrokerConfigs("", Map.of("log.retention.ms", ms));
        };
    }
}
