package io.splashdam.server.api.record;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;

/** Lists the APIs for the logs of partitions, except for {@link Produce} and {@link Fetch}, which have their own codecs. */
public final class RecordApis {
    private RecordApis() {}

    public static void addTo(Routes routes, Broker broker, PartitionLookup lookup) {
        Supplier<ClusterImage> images = broker::image;
        var pages =
                broker.controlPlane() == null ? null : new StateChangePages(broker.directory(), broker.maintenance());
        routes.add(2, ListOffsetsRequestData.class, new ListOffsets(lookup));
        routes.add(
                21,
                DeleteRecordsRequestData.class,
                new DeleteRecords(
                        lookup, broker.ring(), broker.directory(), broker.maintenance(), broker.dynamicConfig()));
        routes.add(23, OffsetForLeaderEpochRequestData.class, new OffsetForLeaderEpoch(lookup));
        if (broker.controlPlane() != null) {
            var moves = new AlterReplicaLogDirs(images, broker.partitions(), broker.directory());
            routes.add(34, AlterReplicaLogDirsRequestData.class, moves);
        }
        routes.add(
                35,
                DescribeLogDirsRequestData.class,
                new DescribeLogDirs(
                        images, broker.partitions(), broker.directory(), pages, broker.site(), broker.backups()));
        routes.add(
                61,
                DescribeProducersRequestData.class,
                new DescribeProducers(images, broker.partitions(), broker.ring()));
    }
}
