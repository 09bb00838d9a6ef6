package io.splashdam.app.records;

import io.splashdam.app.share.ExhaustedRecords;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.KafkaFailures;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.jspecify.annotations.Nullable;

/** Prepares and watches the share group of {@code consume --share}. Used by the command's thread. */
final class ShareGroup implements AutoCloseable {
    private static final int TIMEOUT_MS = 15_000;
    private static final String ISOLATION_LEVEL = "share.isolation.level";
    private static final String OFFSET_RESET = "share.auto.offset.reset";

    private final ConnectOptions connect;
    private final String id;
    private final Admin admin;
    private final ConfigResource resource;

    ShareGroup(ConnectOptions connect, String id) {
        this.connect = connect;
        this.id = id;
        admin = connect.admin(TIMEOUT_MS);
        resource = new ConfigResource(ConfigResource.Type.GROUP, id);
    }

    /**
     * Gives a new group its settings, because a member cannot choose them. The settings of an existing group stay, since
     * they apply to its other members too.
     *
     * @param isolationLevel the level that the user has asked for, or null if any level will do
     */
    void prepare(boolean isFromBeginning, @Nullable String isolationLevel, PrintStream err) {
        if (exists()) {
            if (isolationLevel != null) {
                requireLevel(isolationLevel);
            }
            if (isFromBeginning) {
                err.println(
                        "note: the group exists, so --from-beginning has no effect; `splashdam groups --reset-offsets` moves the group");
            }
            return;
        }
        try {
            configure(isFromBeginning, isolationLevel);
        } catch (CommandFailure failure) {
            if (isFromBeginning || isolationLevel != null) {
                throw failure;
            }
            err.println("warning: the group may receive aborted records, unless it has " + ISOLATION_LEVEL
                    + "=read_committed: " + failure.getMessage());
        }
    }

    private boolean exists() {
        KafkaFuture<?> description = admin.describeShareGroups(List.of(id)).all();
        if (KafkaFailures.failureOf(description) instanceof GroupIdNotFoundException missing) {
            // Only the message distinguishes a group of another type from one that does not exist.
            if (String.valueOf(missing.getMessage()).contains("not a share group")) {
                throw CommandFailure.usage("'" + id + "' is not a share group", "choose another id, or use --group");
            }
            return false;
        }
        await(description, "describing");
        return true;
    }

    private void requireLevel(String wanted) {
        String actual = settings().get(ISOLATION_LEVEL).value();
        if (!actual.equals(wanted)) {
            throw CommandFailure.usage(
                    "the share group '" + id + "' has " + ISOLATION_LEVEL + "=" + actual,
                    "remove --isolation-level, or run `splashdam configs --alter --group " + id + " --add-config "
                            + ISOLATION_LEVEL + "=" + wanted + "`");
        }
    }

    private void configure(boolean isFromBeginning, @Nullable String isolationLevel) {
        List<AlterConfigOp> changes = new ArrayList<>();
        boolean hasOwnLevel = settings().get(ISOLATION_LEVEL).source() == ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG;
        if (isolationLevel != null || !hasOwnLevel) {
            changes.add(set(ISOLATION_LEVEL, Objects.requireNonNullElse(isolationLevel, "read_committed")));
        }
        if (isFromBeginning) {
            changes.add(set(OFFSET_RESET, "earliest"));
        }
        if (!changes.isEmpty()) {
            await(admin.incrementalAlterConfigs(Map.of(resource, changes)).all(), "changing the settings of");
        }
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    private Config settings() {
        return await(admin.describeConfigs(List.of(resource)).all(), "reading the settings of")
                .values()
                .iterator()
                .next();
    }

    /** Returns the partitions of a topic, and fails if it does not exist. */
    List<TopicPartition> partitionsOf(String topic) {
        TopicDescription description = KafkaFailures.await(
                        admin.describeTopics(List.of(topic)).allTopicNames(),
                        "describing '" + topic + "'",
                        connect.bootstrap())
                .values()
                .iterator()
                .next();
        return description.partitions().stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /** Returns a check whether the group has completed all committed records that the partitions have now. */
    BooleanSupplier reachesPresentEnd(List<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        var options = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        var ends = await(admin.listOffsets(latest, options).all(), "reading the end offsets for");
        return () -> {
            var starts = positions(partitions);
            return ends.entrySet().stream().allMatch(end -> {
                SharePartitionOffsetInfo start = starts.get(end.getKey());
                return start != null && start.startOffset() >= end.getValue().offset();
            });
        };
    }

    /** Prints the group's members, and its lag and exhausted records in these partitions. */
    void printStatus(List<TopicPartition> partitions, PrintStream err) {
        try {
            err.println(status(partitions));
        } catch (CommandFailure unknown) {
            // The records have been printed, so the command has succeeded.
            err.println("warning: " + unknown.getMessage());
        }
    }

    private String status(List<TopicPartition> partitions) {
        ShareGroupDescription group = await(
                        admin.describeShareGroups(List.of(id)).all(), "describing")
                .values()
                .iterator()
                .next();
        long lag = positions(partitions).values().stream()
                .mapToLong(position -> position == null ? 0 : position.lag().orElse(0L))
                .sum();
        Map<TopicPartition, Long> counts = ExhaustedRecords.of(id, group.coordinator(), connect, TIMEOUT_MS);
        long exhausted = partitions.stream()
                .mapToLong(partition -> counts.getOrDefault(partition, 0L))
                .sum();
        return "share group " + id + ": other members " + group.members().size() + ", lag " + lag
                + (counts.isEmpty() ? "" : ", records that have used up their deliveries " + exhausted);
    }

    /** The value is null for a partition without a start offset. */
    private Map<TopicPartition, SharePartitionOffsetInfo> positions(List<TopicPartition> partitions) {
        var spec = new ListShareGroupOffsetsSpec().topicPartitions(partitions);
        return await(
                admin.listShareGroupOffsets(Map.of(id, spec)).partitionsToOffsetInfo(id), "reading the offsets of");
    }

    private <T> T await(KafkaFuture<T> future, String operation) {
        return KafkaFailures.await(future, operation + " group '" + id + "'", connect.bootstrap());
    }

    @Override
    public void close() {
        admin.close();
    }
}
