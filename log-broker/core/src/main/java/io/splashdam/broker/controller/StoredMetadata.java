package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.quorum.LocalQuorum;
import java.io.IOException;
import java.util.Map;

/** Writes and reads the metadata log of a single node that does not run, for backups. */
public final class StoredMetadata {
    private StoredMetadata() {}

    /** Writes a new log. The image of a cluster loses its assignments, and the settings of single brokers. */
    public static void write(Disk disk, ClusterImage image, long nextProducerId) throws IOException {
        try (LocalQuorum quorum = LocalQuorum.open(disk)) {
            quorum.append(
                    MetadataShard.snapshot(image.isCluster() ? ofOneNode(image) : image, nextProducerId, 0).stream()

                            // The other features of a single node are fixed.
                            .filter(each -> !(each instanceof MetadataCommand.FeatureSet set)
                                    || set.name().equals(TransactionVersion.FEATURE))
                            .map(MetadataCommand::encode)
                            .toList());
        }
    }

    private static ClusterImage ofOneNode(ClusterImage cluster) {
        // The leader epoch of a single node counts its starts (docs/internals/design/journal.md), and must exceed those
        // in the logs.
        ClusterImage single = cluster.withStartCount(cluster.topics().stream()
                .flatMap(topic -> topic.assignment().stream())
                .mapToInt(PartitionImage::leaderEpoch)
                .max()
                .orElse(0));
        for (String broker : cluster.configuredBrokers()) {
            single = broker.isEmpty() ? single : single.withBrokerConfigs(broker, Map.of());
        }
        return single;
    }

    /** Returns the image of a log, without the ids of the cluster and the node. */
    public static ClusterImage read(Disk disk) throws IOException {
        var shard = new MetadataShard("", 0);
        try (LocalQuorum quorum = LocalQuorum.open(disk)) {
            quorum.replay(bytes -> shard.replay(MetadataCommand.decode(bytes)));
        }
        return shard.image();
    }
}
