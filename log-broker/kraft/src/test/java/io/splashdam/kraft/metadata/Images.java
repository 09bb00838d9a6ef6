package io.splashdam.kraft.metadata;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;

/** Builds images of Kafka's metadata from records. */
public final class Images {
    private Images() {}

    public static MetadataImage after(MetadataImage image, ApiMessage... records) {
        var delta = new MetadataDelta.Builder().setImage(image).build();
        Stream.of(records).forEach(delta::replay);
        return delta.apply(new MetadataProvenance(image.offset() + records.length, 1, 0, true));
    }

    /** Returns an image with topics that have one partition on the brokers 1 and 2. */
    public static MetadataImage withTopics(String... names) {
        MetadataImage image = MetadataImage.EMPTY;
        for (String name : names) {
            image = after(
                    image,
                    new TopicRecord().setName(name).setTopicId(id(name)),
                    new PartitionRecord()
                            .setTopicId(id(name))
                            .setPartitionId(0)
                            .setReplicas(List.of(1, 2))
                            .setIsr(List.of(1, 2))
                            .setLeader(1)
                            .setLeaderEpoch(0)
                            .setPartitionEpoch(0));
        }
        return image;
    }

    public static Uuid id(String topic) {
        return new Uuid(1, topic.hashCode());
    }

    public static ConfigRecord setting(ConfigResource.Type type, String name, String key, String value) {
        return new ConfigRecord()
                .setResourceType(type.id())
                .setResourceName(name)
                .setName(key)
                .setValue(value);
    }
}
