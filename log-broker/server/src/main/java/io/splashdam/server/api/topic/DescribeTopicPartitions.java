package io.splashdam.server.api.topic;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.AuthorizedOperations;
import io.splashdam.server.api.request.Futures;
import io.splashdam.server.api.request.ListenerView;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestHandler;
import io.splashdam.server.api.request.TopicIds;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * DescribeTopicPartitions (key 75), version 0: describes topics in the order of their names, in pages (KIP-966).
 *
 * <p>A page contains at most as many partitions as the client requests, and at most {@code
 * max.request.partition.size.limit}. Its cursor tells where the next page begins. If the cursor's topic has been
 * deleted, the page begins with the topic after it.
 *
 * <p>Requires DESCRIBE on each topic. A request for all topics returns only these.
 */
record DescribeTopicPartitions(AdvertisedListener listener, DynamicBrokerConfig config)
        implements RequestHandler<DescribeTopicPartitionsRequestData> {

    @Override
    public CompletionStage<? extends ApiMessage> handle(
            DescribeTopicPartitionsRequestData request, RequestContext requestContext) {
        DescribeTopicPartitionsRequestData.Cursor from = request.cursor();
        if (from != null && (from.partitionIndex() < 0 || !mayBeginAt(from.topicName(), request))) {
            return Futures.completed(refused(request));
        }
        int limit = Math.max(
                1, Math.min(request.responsePartitionLimit(), config.current().maxPartitionsPerResponse()));
        ListenerView view = listener.view();
        TopicPage page = new TopicPage(view, limit, request.topics().isEmpty(), requestContext.permissions());
        for (String name : names(view.image(), request)) {
            boolean isAtCursor = from != null && name.equals(from.topicName());
            if (from != null && name.compareTo(from.topicName()) < 0) {
                continue;
            }
            if (!page.add(name, isAtCursor ? from.partitionIndex() : 0)) {
                break;
            }
        }
        return Futures.completed(page.response);
    }

    /** Returns whether the cursor is valid: a client that lists topics must include the cursor's topic. */
    private static boolean mayBeginAt(String topic, DescribeTopicPartitionsRequestData request) {
        return request.topics().isEmpty()
                || request.topics().stream().anyMatch(each -> each.name().equals(topic));
    }

    /** Returns an error for each topic, because the response has no common error code. */
    private static DescribeTopicPartitionsResponseData refused(DescribeTopicPartitionsRequestData request) {
        DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        for (TopicRequest topic : request.topics()) {
            response.topics()
                    .add(new DescribeTopicPartitionsResponseTopic()
                            .setName(topic.name())
                            .setErrorCode(ErrorCode.INVALID_REQUEST.code()));
        }
        return response;
    }

    private static TreeSet<String> names(ClusterImage image, DescribeTopicPartitionsRequestData request) {
        TreeSet<String> names = new TreeSet<>();
        if (request.topics().isEmpty()) {
            image.topics().forEach(topic -> names.add(topic.name()));
        }
        for (TopicRequest topic : request.topics()) {
            names.add(topic.name());
        }
        return names;
    }

    /** The topics of one response. */
    private static final class TopicPage {
        final DescribeTopicPartitionsResponseData response = new DescribeTopicPartitionsResponseData();
        private final ListenerView view;
        private final boolean isOfAllTopics;
        private final Permissions permissions;
        private int left;

        TopicPage(ListenerView view, int limit, boolean isOfAllTopics, Permissions permissions) {
            this.permissions = permissions;
            this.view = view;
            this.left = limit;
            this.isOfAllTopics = isOfAllTopics;
        }

        /** Adds a topic, starting with {@code firstPartition}. Returns false if the page is full. */
        boolean add(String name, int firstPartition) {
            TopicImage topic = view.image().topic(name);
            if (isOfAllTopics && (topic == null || !permissions.allowsDescribing(name))) {
                return true;
            }
            if (!isOfAllTopics && !permissions.authorizeTopic(AclOperation.DESCRIBE, name)) {
                response.topics()
                        .add(new DescribeTopicPartitionsResponseTopic()
                                .setName(name)
                                .setErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()));
                return true;
            }
            if (left == 0) {
                return end(name, firstPartition);
            }
            if (topic == null) {
                response.topics().add(unknown(name));
                return true;
            }
            int end = (int) Math.min(topic.partitions(), (long) firstPartition + left);
            response.topics().add(described(topic, firstPartition, end));
            left -= Math.max(0, end - firstPartition);
            return end >= topic.partitions() || end(name, end);
        }

        private boolean end(String name, int partition) {
            response.setNextCursor(new Cursor().setTopicName(name).setPartitionIndex(partition));
            return false;
        }

        private DescribeTopicPartitionsResponseTopic unknown(String name) {
            @Nullable String badName = TopicNames.check(name);
            ErrorCode error =
                    badName == null ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : ErrorCode.INVALID_TOPIC_EXCEPTION;
            return new DescribeTopicPartitionsResponseTopic()
                    .setName(name)
                    .setErrorCode(error.code())
                    .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(permissions, name));
        }

        private DescribeTopicPartitionsResponseTopic described(TopicImage topic, int first, int end) {
            DescribeTopicPartitionsResponseTopic described = new DescribeTopicPartitionsResponseTopic()
                    .setName(topic.name())
                    .setTopicId(TopicIds.toWire(topic.id()))
                    .setIsInternal(topic.isInternal())
                    .setTopicAuthorizedOperations(AuthorizedOperations.ofTopic(permissions, topic.name()));
            for (int number = first; number < end; number++) {
                PartitionImage partition = view.image().partition(topic, number);
                described
                        .partitions()
                        .add(new DescribeTopicPartitionsResponsePartition()
                                .setPartitionIndex(number)
                                .setLeaderId(view.leaderOf(partition))
                                .setLeaderEpoch(partition.leaderEpoch())
                                .setReplicaNodes(partition.replicas())
                                .setIsrNodes(partition.isr())
                                .setEligibleLeaderReplicas(partition.eligibleLeaders())
                                .setLastKnownElr(partition.lastKnownEligibleLeaders())
                                .setOfflineReplicas(view.offline(partition)));
            }
            return described;
        }
    }
}
