package io.splashdam.broker.cluster;

import io.splashdam.perf.jmh.FirstCall;
import java.util.Map;
import java.util.UUID;
import org.openjdk.jmh.annotations.Benchmark;

/** Compares the first topic after a start. */
public class TopicChangesBenchmark extends FirstCall {
    private final TopicImage topic = new TopicImage(new UUID(1, 1), "orders", 6, Map.of(), 1);
    private final ClusterImage image = ClusterImage.empty("cluster", 1).withTopic(topic);

    @Benchmark
    public TopicChanges byFields() {
        return TopicChanges.between(image, image);
    }

    @Benchmark
    public boolean plainRecordEquals() {
        return topic.equals(image.topic(topic.id()));
    }
}
