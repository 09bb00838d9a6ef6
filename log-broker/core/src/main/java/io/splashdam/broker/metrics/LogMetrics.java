package io.splashdam.broker.metrics;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.Partitions;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Provides metrics of topics and partitions, read from the logs when the page is requested. */
public record LogMetrics(
        LogDirectory directory, Partitions partitions, Supplier<ClusterImage> image, BooleanSupplier isActiveController)
        implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        Counts counts = partitionLines(page);
        page.gauge("kafka_server_replicamanager_partitioncount", "Partitions on this broker (PartitionCount).")
                .add(counts.partitions);
        page.gauge("kafka_server_replicamanager_leadercount", "Partitions that this node leads (LeaderCount).")
                .add(counts.leaders);
        page.gauge(
                        "kafka_server_replicamanager_underreplicatedpartitions",
                        "Partitions that this node leads with a replica out of sync (UnderReplicatedPartitions).")
                .add(counts.underReplicated);
        page.gauge(
                        "kafka_server_replicamanager_underminisrpartitioncount",
                        "Partitions that this node leads with fewer in-sync replicas than min.insync.replicas"
                                + " (UnderMinIsrPartitionCount).")
                .add(counts.underMinIsr);
        page.gauge("splashdam_replication_waiting_appends", "Flushed appends that wait for followers.")
                .add(counts.waitingAppends);
        page.gauge(
                        "kafka_server_replicamanager_offlinereplicacount",
                        "Partitions whose segments could not be forced to disk; a restart recovers them"
                                + " (OfflineReplicaCount).")
                .add(counts.offline);
        page.gauge("kafka_log_logmanager_offlinelogdirectorycount", "1 if forcing the journal to disk failed.")
                .add(directory.isFailed() ? 1 : 0);
        addActiveController(page, isActiveController.getAsBoolean());
        page.gauge("kafka_controller_kafkacontroller_globaltopiccount", "Topics (GlobalTopicCount).")
                .add(image.get().topics().size());
        page.gauge("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions (GlobalPartitionCount).")
                .add(globalPartitions());
        page.gauge("kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.")
                .add(image.get().isCluster() ? leaderless() : counts.offline);
        page.gauge("splashdam_log_set_aside_logs", "Logs in the directory set-aside, which the metadata does not know.")
                .add(directory.removal().setAsideCount());
        page.bound("log open files", directory.openFileCount(), directory.maxOpenFiles());
        page.counter(
                        "splashdam_log_forced_closes_total",
                        "Segment files closed to open others because of the limit on open files; raise ulimit -n if"
                                + " this grows.")
                .add(directory.forcedCloses());
    }

    /** Adds the one of these metrics that a controller without a broker has too. */
    public static void addActiveController(MetricPage page, boolean isActive) {
        page.gauge(
                        "kafka_controller_kafkacontroller_activecontrollercount",
                        "1 if this node is the active controller (ActiveControllerCount).")
                .add(isActive ? 1 : 0);
    }

    private static final class Counts {
        private long partitions;
        private long offline;
        private long leaders;
        private long underReplicated;
        private long underMinIsr;
        private long waitingAppends;

        void addLeader(@Nullable Leadership leadership) {
            leaders++;
            if (leadership != null) {
                PartitionImage state = leadership.state();
                underReplicated += state.isr().size() < state.replicas().size() ? 1 : 0;
                underMinIsr += leadership.isUnderMinIsr() ? 1 : 0;
                waitingAppends += leadership.waitingAppends();
            }
        }
    }

    private Counts partitionLines(MetricPage page) {
        Family size = page.gauge("kafka_log_log_size", "Size of a partition's segments in bytes (Size).");
        Family end = page.gauge(
                "kafka_log_log_logendoffset", "Log end offset: the offset of the next record (LogEndOffset).");
        Family start = page.gauge(
                "kafka_log_log_logstartoffset",
                "Log start offset: the first offset that can be read (LogStartOffset).");
        Family segments =
                page.gauge("kafka_log_log_numlogsegments", "Number of segments of a partition (NumLogSegments).");
        Counts counts = new Counts();
        for (Partition partition : partitions.all()) {
            String[] labels = {"topic", partition.topic(), "partition", String.valueOf(partition.number())};
            size.addDetail(partition.log().sizeBytes(), labels);
            end.addDetail(partition.endOffset(), labels);
            start.addDetail(partition.startOffset(), labels);
            segments.addDetail(partition.log().segments().all().length, labels);
            counts.partitions++;
            if (partition.isLeader()
                    && !partition.isClosed()
                    && !partition.log().isFailed()) {
                counts.addLeader(partition.leadership());
            }
            counts.offline += partition.log().isFailed() ? 1 : 0;
        }
        return counts;
    }

    private long leaderless() {
        return image.get().topics().stream()
                .flatMap(topic -> topic.assignment().stream())
                .filter(state -> !state.isOnline())
                .count();
    }

    private long globalPartitions() {
        long all = 0;
        for (TopicImage topic : image.get().topics()) {
            all += topic.partitions();
        }
        return all;
    }
}
