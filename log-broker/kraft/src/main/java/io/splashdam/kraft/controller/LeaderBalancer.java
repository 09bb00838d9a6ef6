package io.splashdam.kraft.controller;

import io.splashdam.broker.config.ClusterConfig;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.kraft.concurrent.TaskThread;
import io.splashdam.kraft.raft.LatestImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.metadata.Replicas;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly moves leaderships back to the preferred replicas. It replaces the task of Kafka's controller, which has no
 * threshold. The controller checks each election, so an outdated image is harmless. Runs on a thread of its own.
 */
public final class LeaderBalancer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LeaderBalancer.class);

    /** Lets the controller handle heartbeats between two parts of a large election. */
    private static final int MAX_ELECTIONS_PER_REQUEST = 1_000;

    private final TaskThread thread = new TaskThread("splashdam-leader-balancer");
    private final Controller controller;
    private final LatestImage image;
    private final int percentage;

    /** Starts the checks, if they are enabled. They do nothing while the controller is a standby. */
    public LeaderBalancer(ClusterConfig config, Controller controller, LatestImage image) {
        this.controller = controller;
        this.image = image;
        percentage = config.leaderImbalancePercentage();
        config.leaderImbalanceCheckIntervalNs()
                .ifPresent(ns -> thread.every(TimeUnit.NANOSECONDS.toMillis(ns), this::check));
    }

    private void check() {
        if (!controller.isActive()) {
            return;
        }
        var imbalance = new LeaderImbalance();
        for (var topic : image.get().topics().topicsById().values()) {
            topic.partitions()
                    .forEach((number, state) -> imbalance.add(
                            new TopicPartition(topic.name(), number),
                            state.preferredReplica(),
                            state.leader,
                            Replicas.contains(state.isr, state.preferredReplica())));
        }
        List<TopicPartition> due = imbalance.above(percentage);
        if (!due.isEmpty()) {
            log.info(EventLine.of("leaders.rebalancing")
                    .with("partitions", due.size())
                    .toString());
            elect(due);
        }
    }

    /** Stops at a failure. The next check finds the remaining partitions, possibly on another controller. */
    private void elect(List<TopicPartition> due) {
        int count = Math.min(due.size(), MAX_ELECTIONS_PER_REQUEST);
        var request = new ElectLeadersRequestData().setElectionType(ElectionType.PREFERRED.value);
        due.subList(0, count).stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((topic, numbers) -> request.topicPartitions()
                        .add(new TopicPartitions().setTopic(topic).setPartitions(numbers)));
        var reply = CompletableFuture.completedFuture(Controllers.context(new RequestHeaderData()))
                .thenCompose(context -> controller.electLeaders(context, request));
        thread.whenComplete(reply, (response, failure) -> {
            if (failure == null && count < due.size()) {
                elect(due.subList(count, due.size()));
            }
        });
    }

    @Override
    public void close() {
        thread.close();
    }
}
