package io.splashdam.console.read;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.config.NetworkConfig.Limits;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.log.Durability;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Accesses the topics through the broker of this process. */
public record BrokerTopics(Broker broker) implements Topics {
    @Override
    public @Nullable TopicImage find(String name) {
        return broker.image().topic(name);
    }

    @Override
    public TopicReader open(TopicImage topic, IntConsumer rest) {
        return new BatchReader(broker, topic, rest);
    }

    @Override
    public Limits limits(TopicImage topic) {
        return new Limits(
                broker.client().isCompacted(topic.name()),
                broker.client().maxMessageBytes(topic.name()),
                TopicConfig.ofExisting(broker.config(), topic).toLogConfig().durability() == Durability.OS);
    }

    @Override
    public void createIfAbsent(String name, Map<String, String> settings) {
        broker.client().createTopicIfAbsent(name, 1, settings);
    }

    @Override
    public long nowMs() {
        return broker.clock().millis();
    }
}
