package io.splashdam.server.api.topic;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.controller.Topics;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;

/** Lists the APIs for topics. */
public final class TopicApis {
    private TopicApis() {}

    public static void addTo(Routes routes, Broker broker, AdvertisedListener listener) {
        Supplier<ClusterImage> images = broker::image;
        Topics topics = broker.topics();
        DynamicBrokerConfig config = broker.dynamicConfig();
        routes.add(19, CreateTopicsRequestData.class, new CreateTopics(images, topics, config));
        routes.add(20, DeleteTopicsRequestData.class, new DeleteTopics(images, topics, config));
        routes.add(37, CreatePartitionsRequestData.class, new CreatePartitions(images, topics));
        routes.add(75, DescribeTopicPartitionsRequestData.class, new DescribeTopicPartitions(listener, config));
    }
}
