package io.splashdam.broker.backup.remote;

import io.splashdam.broker.backup.BackupException;
import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.Manifest;
import io.splashdam.broker.backup.Progress;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.backup.Summary;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.controller.StoredMetadata;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Describes one topic of a backup.
 *
 * @param startOffsets the log start offsets by partition; a missing one is 0
 * @param offsetLogs the logs with the offsets of groups. They are not verified, because the records do not depend on them
 * @param verified the files that a restore of the topic needs
 */
public record BackedUpTopic(
        TopicImage topic,
        Map<Integer, Long> startOffsets,
        List<Path> logs,
        List<Path> transactionLogs,
        List<Path> offsetLogs,
        Summary verified) {
    /**
     * Verifies the files of the topic, the transactions and the metadata. Damage in other topics does not matter.
     *
     * @param scratch an empty directory, which gets the logs of a backup in a bucket
     */
    public static BackedUpTopic read(Location backup, String name, Path scratch, Progress progress) throws IOException {
        Pattern needed = Pattern.compile(
                "(?!logs/).*|logs/(" + Pattern.quote(name) + "|" + ClusterImage.TRANSACTIONS_TOPIC + ")-\\d+/.*");
        Summary verified = Restore.verify(backup, needed.asMatchPredicate(), progress);
        // The readers of these files may also repair them, and a backup must not change.
        var disk = new MemoryDisk();
        LocalQuorum.open(disk).close();
        load(backup, List.of(LocalQuorum.FILES.get(0), LocalQuorum.FILES.get(1), CheckpointFile.PATH), disk);
        ClusterImage image = StoredMetadata.read(disk);
        TopicImage topic = image.topic(name);
        if (topic == null) {
            throw new BackupException(
                    Reason.NOT_FOUND, backup + " has no topic '" + name + "': its folder 'logs' shows the names");
        }
        Map<Integer, Long> starts = CheckpointFile.read(disk).entries().stream()
                .filter(each -> each.topicId().equals(topic.id()))
                .collect(Collectors.toMap(CheckpointEntry::partition, CheckpointEntry::startOffset));
        Path directory = backup instanceof DiskLocation onDisk ? onDisk.path() : download(backup, name, scratch);
        return new BackedUpTopic(
                topic,
                starts,
                logs(directory, topic),
                logs(directory, image.topic(ClusterImage.TRANSACTIONS_TOPIC)),
                logs(directory, image.topic(ClusterImage.OFFSETS_TOPIC)),
                verified);
    }

    /** Copies small files of a backup to a disk in memory, and returns that disk. */
    public static MemoryDisk load(Location backup, List<String> paths, MemoryDisk disk) throws IOException {
        for (String path : paths) {
            byte[] content = backup.resolve(path).read();
            if (content != null) {
                LogFiles.writeAt(disk, path, 0, ByteBuffer.wrap(content), false);
            }
        }
        return disk;
    }

    private static Path download(Location backup, String name, Path scratch) throws IOException {
        Pattern needed = Pattern.compile("logs/(" + Pattern.quote(name) + "|" + ClusterImage.TRANSACTIONS_TOPIC + "|"
                + ClusterImage.OFFSETS_TOPIC + ")-\\d+/.*");
        for (BackupFile file : Manifest.read(backup).files()) {
            if (needed.matcher(file.path()).matches()) {
                backup.resolve(file.path()).copyTo(new DiskLocation(scratch.resolve(file.path())));
            }
        }
        return scratch;
    }

    private static List<Path> logs(Path backup, @Nullable TopicImage topic) {
        if (topic == null) {
            return List.of();
        }
        return IntStream.range(0, topic.partitions())
                .mapToObj(number -> backup.resolve(LogFiles.LOGS).resolve(topic.name() + "-" + number))
                .toList();
    }
}
