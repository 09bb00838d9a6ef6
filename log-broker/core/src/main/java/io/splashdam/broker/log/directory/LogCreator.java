package io.splashdam.broker.log.directory;

import io.splashdam.broker.log.LeaderEpochs;
import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.journal.ForceExecutor;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.supervision.Progress;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Creates the directories of new logs and opens these logs. Used under the lock of its {@link LogDirectory}. */
record LogCreator(Disk disk, LogServices services, LogRemoval removal, InstantSource clock, int forceThreads) {
    /** The forces of new directories are small, so a disk can combine many of them (docs/internals/performance-notes.md). */
    private static final int CREATORS_PER_FORCE_THREAD = 4;

    /** Returns empty logs whose directories are on the disk. If this fails, none of the directories remains. */
    List<PartitionLog> create(List<TopicIdPartition> ids, LogConfig logConfig) throws IOException {
        Queue<String> directories = new ConcurrentLinkedQueue<>();
        List<PartitionLog> created = new ArrayList<>();
        try {
            createDirectories(ids, directories::add);
            for (TopicIdPartition id : ids) {
                Progress.advance();
                created.add(openEmpty(id, logConfig));
            }
        } catch (IOException | RuntimeException e) {
            directories.forEach(each -> discard(each, e));
            throw e;
        }
        return created;
    }

    private void createDirectories(List<TopicIdPartition> ids, Consumer<String> onCreated) throws IOException {
        List<ForceExecutor.Force> creations = new ArrayList<>();
        for (TopicIdPartition id : ids) {
            creations.add(() -> {
                PartitionMetadata.requireOwned(disk, services.directoryOf(id), id);
                onCreated.accept(services.directoryOf(id));
            });
        }
        try (var executor = new ForceExecutor(disk.isDurable() ? CREATORS_PER_FORCE_THREAD * forceThreads : 0)) {
            executor.run(creations);
        }
        disk.forceDirectory(LogFiles.LOGS);
    }

    private void discard(String directory, Exception cause) {
        try {
            Progress.advance();
            removal.delete(directory, directory, LogRemoval.Reason.CREATION_FAILED);
        } catch (IOException e) {
            // The directory stays on disk. The next start reports it.
            cause.addSuppressed(e);
        }
    }

    private PartitionLog openEmpty(TopicIdPartition id, LogConfig config) throws IOException {
        Segment first =
                Segment.empty(services.files(), services.directoryOf(id), 0, clock.millis(), services.jitterMs(config));
        return new PartitionLog(
                id,
                config,
                services,
                new Segment[] {first},
                LogEnd.atStartOf(first),
                0,
                LeaderEpochs.NONE,
                0,
                List.of());
    }
}
