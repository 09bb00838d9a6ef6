package io.splashdam.broker.backup.remote;

import io.splashdam.broker.access.SecuredMarker;
import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.backup.BackupFile;
import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.backup.Manifest;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.controller.ImportedUsers;
import io.splashdam.broker.controller.StoredMetadata;
import io.splashdam.broker.log.directory.DirectorySnapshot;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.CleanerCheckpoint;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.quorum.LocalQuorum;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.supervision.Progress;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * One broker's part of a cut (docs/internals/design/backups.md). Owned by the maintenance thread, except for
 * {@link #resume}.
 */
final class BackupSession {
    private static final long MAX_PAUSE_MS = 2_000;
    private static final int MAX_READ_BYTES = 256 << 10;

    /** Other brokers may use blocks of producer ids that are not yet in the metadata of this one. */
    private static final long SKIPPED_PRODUCER_IDS = 1_000_000;

    private final BackupSessions.Source source;
    private final Path root;
    private final Path folder;
    private final DirectorySnapshot snapshot;
    private final Map<String, BackupFile> files = new TreeMap<>();
    private final CompletableFuture<Sample> sampled = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    volatile long usedNs = System.nanoTime();

    private record Sample(ClusterImage image, List<Partition> leaders) {}

    BackupSession(BackupSessions.Source source, Path root, Path folder) throws IOException {
        this.source = source;
        this.root = root;
        this.folder = folder;
        snapshot = source.directory().snapshot();
    }

    /** Returns as soon as the append thread waits. */
    ClusterView pause() throws IOException {
        source.ring().run(nowMs -> sampleAndWait());
        Sample sample = sample();
        ClusterImage image = sample.image();
        int led = 0;
        for (TopicImage topic : image.topics()) {
            for (int number = 0; number < topic.partitions(); number++) {
                led += image.partition(topic, number).leader() == image.nodeId() ? 1 : 0;
            }
        }
        if (led != sample.leaders().size() || !sample.leaders().stream().allMatch(each -> isLeader(each, image))) {
            throw new IOException("its topics or leaders are changing");
        }
        return ClusterView.of(image);
    }

    /** Runs on the append thread. */
    private void sampleAndWait() {
        if (sampled.isDone()) {
            return;
        }
        List<Partition> leaders =
                source.partitions().all().stream().filter(Partition::isLeader).toList();
        snapshot.take(leaders.stream().map(Partition::log).toList());
        sampled.complete(new Sample(source.image().get(), leaders));
        Progress.idle();
        resumed.completeOnTimeout(false, MAX_PAUSE_MS, TimeUnit.MILLISECONDS).join();
        Progress.advance();
    }

    private Sample sample() throws IOException {
        try {
            return sampled.orTimeout(MAX_PAUSE_MS, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            throw new IOException("it could not pause its writes within " + MAX_PAUSE_MS + " ms", e);
        }
    }

    private static boolean isLeader(Partition partition, ClusterImage image) {
        TopicImage topic = image.topic(partition.topicId());
        if (topic == null || partition.number() >= topic.partitions()) {
            return false;
        }
        PartitionImage state = image.partition(topic, partition.number());
        return state.leader() == image.nodeId() && state.leaderEpoch() == partition.leaderEpoch();
    }

    void resume() throws IOException {
        if (!resumed.complete(true)) {
            throw new IOException("the other brokers did not pause within " + MAX_PAUSE_MS + " ms");
        }
    }

    /** Makes a data directory of a single node, which lacks the logs that other brokers lead. */
    Manifest link() throws IOException {
        Sample sample = sample();
        try (snapshot) {
            source.ring().runAndWait(nowMs -> {});
            if (source.directory().isFailed()) {
                throw new IOException(
                        "its data directory has failed: " + source.directory().failureReason());
            }
            Files.createDirectories(folder);
            if (Files.exists(root.resolve(SecuredMarker.FILE))) {
                snapshot.link(SecuredMarker.FILE, 0, folder);
            }
            if (Files.exists(root.resolve(ImportedUsers.FILE))) {
                snapshot.link(ImportedUsers.FILE, Files.size(root.resolve(ImportedUsers.FILE)), folder);
            }
            snapshot.link(folder).forEach(file -> add(file.path(), file.bytes()));
        }
        // A log is only truncated or deleted after its partition has been closed.
        if (sample.leaders().stream().anyMatch(Partition::isClosed)) {
            throw new IOException("its topics or leaders are changing");
        }
        // It also describes followers, whose leaders may have been cleaned less far.
        files.remove(LogFiles.LOGS + '/' + CleanerCheckpoint.NAME);
        addMetadata(sample.image());
        return new Manifest(List.copyOf(files.values()));
    }

    private void addMetadata(ClusterImage image) throws IOException {
        Restore.copyIdentity(
                root,
                folder,
                text -> image.isCluster()
                        ? text.replace("replicated=true\n", "").replaceFirst("(?m)^node\\.id=.*", "node.id=1")
                        : text);
        try (var disk = new FileDisk(folder)) {
            StoredMetadata.write(disk, image, source.producerIdsEnd().getAsLong() + SKIPPED_PRODUCER_IDS);
            LocalQuorum.FILES.forEach(path -> add(path, disk.size(path)));
            add(Backup.IDENTITY, disk.size(Backup.IDENTITY));
        }
    }

    private void add(String path, long bytes) {
        files.put(path, new BackupFile(path, bytes, snapshot.digest(path)));
    }

    byte[] read(String path, long position) throws IOException {
        byte[] bytes = new byte[(int) Math.min(MAX_READ_BYTES, listed(path).bytes() - position)];
        try {
            new DiskLocation(folder.resolve(path)).readFully(position, bytes, bytes.length);
            return bytes;
        } catch (EOFException e) {
            throw new IOException(path + " has been truncated", e);
        }
    }

    byte[] checksum(String path) throws IOException {
        int crc = DurableFiles.crc(new DiskLocation(folder.resolve(listed(path).path())), bytes -> Progress.advance());
        return ByteBuffer.allocate(4).putInt(crc).array();
    }

    /** A client must not read any other file of the machine. */
    private BackupFile listed(String path) {
        return Objects.requireNonNull(files.get(path), "Expected a file of the backup, but found another path");
    }

    void close() throws IOException {
        resumed.complete(false);
        snapshot.close();
        DurableFiles.deleteTree(folder);
    }
}
