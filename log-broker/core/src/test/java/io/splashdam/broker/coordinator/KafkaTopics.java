package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;

/** Adapts our cluster metadata for Kafka's coordinator. */
public record KafkaTopics(ClusterImage image) implements CoordinatorMetadataImage {
    private record Topic(TopicImage topic) implements TopicMetadata {
        @Override
        public String name() {
            return topic.name();
        }

        @Override
        public Uuid id() {
            return new Uuid(topic.id().getMostSignificantBits(), topic.id().getLeastSignificantBits());
        }

        @Override
        public int partitionCount() {
            return topic.partitions();
        }

        @Override
        public List<String> partitionRacks(int partition) {
            return new ArrayList<>();
        }
    }

    @Override
    public Set<Uuid> topicIds() {
        return image.topics().stream().map(topic -> new Topic(topic).id()).collect(Collectors.toSet());
    }

    @Override
    public Set<String> topicNames() {
        return image.topics().stream().map(TopicImage::name).collect(Collectors.toSet());
    }

    @Override
    public Optional<TopicMetadata> topicMetadata(String name) {
        return Optional.ofNullable(image.topic(name)).map(Topic::new);
    }

    @Override
    public Optional<TopicMetadata> topicMetadata(Uuid id) {
        return Optional.ofNullable(image.topic(new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits())))
                .map(Topic::new);
    }

    @Override
    public CoordinatorMetadataDelta emptyDelta() {
        return CoordinatorMetadataDelta.EMPTY;
    }

    @Override
    public long version() {
        return 1;
    }

    @Override
    public boolean isEmpty() {
        return image.topics().isEmpty();
    }
}
