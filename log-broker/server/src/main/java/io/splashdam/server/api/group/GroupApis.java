package io.splashdam.server.api.group;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.coordinator.group.GroupCoordinator;
import io.splashdam.broker.telemetry.RemoteReports;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;

/** Lists the APIs for groups and their offsets. */
public final class GroupApis {
    private GroupApis() {}

    public static void addTo(Routes routes, Broker broker, AdvertisedListener listener, PartitionLookup lookup) {
        Supplier<ClusterImage> images = broker::image;
        RemoteReports reports = broker.remoteReports();
        GroupCoordinator groups = broker.groups();
        GroupAdmin admin = broker.groups().admin();
        Topics topics = broker.topics();
        var topicCreation = new StreamsTopicCreation(topics);
        routes.add(8, OffsetCommitRequestData.class, new OffsetCommit(images, groups));
        routes.add(9, OffsetFetchRequestData.class, new OffsetFetch(lookup, groups));
        routes.add(
                10,
                FindCoordinatorRequestData.class,
                new FindCoordinator(
                        listener, images, topics, groups, broker.transactions(), broker.shareCoordinator()));
        routes.add(11, JoinGroupRequestData.class, new JoinGroup(groups));
        routes.add(12, HeartbeatRequestData.class, new Heartbeat(groups));
        routes.add(13, LeaveGroupRequestData.class, new LeaveGroup(groups));
        routes.add(14, SyncGroupRequestData.class, new SyncGroup(groups));
        routes.add(15, DescribeGroupsRequestData.class, new DescribeGroups(admin));
        routes.add(16, ListGroupsRequestData.class, new ListGroups(admin));
        routes.add(42, DeleteGroupsRequestData.class, new DeleteGroups(admin));
        routes.add(47, OffsetDeleteRequestData.class, new OffsetDelete(images, groups));
        routes.add(68, ConsumerGroupHeartbeatRequestData.class, new ConsumerGroupHeartbeat(groups));
        routes.add(69, ConsumerGroupDescribeRequestData.class, new ConsumerGroupDescribe(images, admin));
        routes.add(76, ShareGroupHeartbeatRequestData.class, new ShareGroupHeartbeat(broker.shareActivation(), groups));
        routes.add(77, ShareGroupDescribeRequestData.class, new ShareGroupDescribe(images, groups.shares()));
        routes.add(
                88,
                StreamsGroupHeartbeatRequestData.class,
                new StreamsGroupHeartbeat(images, groups, topicCreation, reports));
        routes.add(
                89,
                StreamsGroupDescribeRequestData.class,
                new StreamsGroupDescribe(images, admin, reports.descriptions()));
        routes.add(
                90,
                DescribeShareGroupOffsetsRequestData.class,
                new DescribeShareGroupOffsets(images, groups.shares(), broker.shareOffsets()));
        routes.add(
                91,
                AlterShareGroupOffsetsRequestData.class,
                new AlterShareGroupOffsets(images, broker.shareActivation(), groups));
        routes.add(92, DeleteShareGroupOffsetsRequestData.class, new DeleteShareGroupOffsets(images, groups.shares()));
        routes.add(
                93,
                StreamsGroupTopologyDescriptionUpdateRequestData.class,
                new StreamsGroupTopologyDescriptionUpdate(admin, reports));
    }
}
