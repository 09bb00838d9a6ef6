package io.splashdam.broker.log.directory;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.LogRemoval;
import io.splashdam.broker.log.LogServices;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.TopicIdPartition;
import io.splashdam.broker.log.cleaner.LogCleaner;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryInUseException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.OpenFiles;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.Checkpointer;
import io.splashdam.broker.log.journal.CleanerCheckpoint;
import io.splashdam.broker.log.journal.DirectoryFailure;
import io.splashdam.broker.log.journal.DurabilitySteps;
import io.splashdam.broker.log.journal.Headroom;
import io.splashdam.broker.log.journal.Journal;
import io.splashdam.broker.log.journal.JournalFiles;
import io.splashdam.broker.log.journal.WriteOutage;
import io.splashdam.broker.log.recovery.LastRun;
import io.splashdam.broker.log.recovery.Recovery;
import io.splashdam.broker.log.recovery.RecoveryReport;
import io.splashdam.broker.supervision.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a data directory with its lock, journal, checkpoint and logs.
 *
 * <pre>
 *   DIR/splashdam.properties
 *   DIR/lock
 *   DIR/checkpoint
 *   DIR/set-aside/TIME/topic-partition/
 *   DIR/journal/00.journal …
 *   DIR/logs/topic-partition/00000000000000000000.{log,index,timeindex,digests,snapshot}
 *                            segment-list
 *                            leader-epoch-checkpoint
 *                            partition.metadata
 * </pre>
 *
 * <p>Call {@link #open}, then {@link #recover}, and {@link #close} at the end, each from one thread at a time. Logs can
 * be looked up from any thread.
 */
public final class LogDirectory implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogDirectory.class);

    /** The file that a broker locks while it uses the directory. */
    public static final String LOCK = "lock";

    private final Disk disk;
    private final DurabilitySteps durabilitySteps;
    private final AutoCloseable lock;
    private final DirectoryIdentity identity;
    private final LogDirectoryConfig config;
    private final InstantSource clock;
    private final DirectoryFailure failure = new DirectoryFailure();
    private final Map<CheckpointEntry.Key, PartitionLog> logs = new ConcurrentHashMap<>();
    private final Journal journal;
    private final CleanerCheckpoint cleanerCheckpoint;
    private final WriteOutage writeOutage;
    private final Checkpointer checkpointer;
    private final LogServices services;
    private final LogCleaner cleaner;
    private final LogRemoval removal;
    private final LogCreator creator;
    private @Nullable LastRun lastRun;
    private boolean isRecovered;
    private boolean isClosed;
    private boolean isClosedCleanly;

    private LogDirectory(
            Disk disk,
            AutoCloseable lock,
            DirectoryIdentity identity,
            LogDirectoryConfig config,
            InstantSource clock,
            RandomGenerator random,
            DurabilitySteps durabilitySteps) {
        this.durabilitySteps = durabilitySteps;
        this.disk = disk;
        this.lock = lock;
        this.identity = identity;
        this.config = config;
        this.clock = clock;
        this.journal = new Journal(disk, config, identity.journalId(), failure);
        OpenFiles files = new OpenFiles(disk, config.maxOpenFiles());
        this.cleanerCheckpoint = new CleanerCheckpoint(disk, logs::values);
        this.writeOutage = new WriteOutage(disk, config.isReplicated() ? Headroom.of(disk, config) : null);
        this.checkpointer =
                new Checkpointer(files, journal, config, logs::values, durabilitySteps, cleanerCheckpoint, writeOutage);
        this.services = new LogServices(files, clock, random, checkpointer, config.isReplicated());
        this.removal = new LogRemoval(disk, clock);
        this.creator = new LogCreator(disk, services, removal, clock, config.forceThreads());
        this.cleaner = new LogCleaner(services, checkpointer, cleanerCheckpoint);
    }

    /**
     * Locks the directory, and initializes it if it is new. {@link #recover} must be called before anything is read or
     * written.
     *
     * @throws DirectoryInUseException if another broker uses the directory
     * @throws DirectoryUnusableException if the directory cannot be written, has a newer format or belongs to another
     *     node
     */
    public static LogDirectory open(Disk disk, LogDirectoryConfig config, InstantSource clock, RandomGenerator random)
            throws IOException {
        return open(disk, config, clock, random, DurabilitySteps.CORRECT);
    }

    static LogDirectory open(
            Disk disk,
            LogDirectoryConfig config,
            InstantSource clock,
            RandomGenerator random,
            DurabilitySteps durabilitySteps)
            throws IOException {
        DirectoryIdentity.rejectKafkaDirectory(disk);
        DirectoryFormat.check(disk);
        AutoCloseable lock = lock(disk);
        try {
            DirectoryIdentity identity = DirectoryIdentity.of(disk, config, random);
            return new LogDirectory(disk, lock, identity, config, clock, random, durabilitySteps);
        } catch (IOException | RuntimeException e) {
            unlock(lock);
            throw e;
        }
    }

    private static AutoCloseable lock(Disk disk) throws IOException {
        try {
            disk.createDirectories("");
            disk.createDirectories(LogFiles.LOGS);
            disk.createDirectories(JournalFiles.DIRECTORY);
            disk.forceDirectory("");
            return disk.lock(LOCK);
        } catch (DirectoryInUseException e) {
            throw e;
        } catch (IOException e) {
            if (disk instanceof FileDisk files && !files.isWritable()) {
                throw new DirectoryUnusableException("data=" + disk
                        + " is not writable: grant this user write permission, or choose another directory");
            }
            throw e;
        }
    }

    /** Returns the cluster id that is stored in the directory. */
    public String clusterId() {
        return identity.clusterId();
    }

    /** Returns the node id that is stored in the directory. */
    public int nodeId() {
        return identity.nodeId();
    }

    /** Returns the file system of the directory. */
    public Disk disk() {
        return disk;
    }

    /** Returns whether the file system takes {@code orders} and {@code Orders} for one name, as is usual on macOS and Windows. */
    public boolean ignoresCase() {
        return disk.exists(LogFiles.LOGS.toUpperCase(Locale.ROOT));
    }

    /** Fails if two logs would have the same directory, before one of them is taken for a leftover and set aside. */
    private void requireOwnDirectories(Stream<TopicIdPartition> ids) throws IOException {
        if (!ignoresCase()) {
            return;
        }
        Map<String, String> topics = new HashMap<>();
        for (TopicIdPartition id : ids.toList()) {
            String other = topics.putIfAbsent(id.directoryName().toLowerCase(Locale.ROOT), id.topic());
            if (other != null && !other.equals(id.topic())) {
                throw new DirectoryUnusableException("data=" + disk + " cannot hold both topics '" + other + "' and '"
                        + id.topic() + "', because its file system ignores case: use a volume that does not");
            }
        }
    }

    /** Returns the free space that records and other growing files must leave on the disk. */
    public long keptBytes() {
        return config.isReplicated() ? Headroom.of(disk, config).keptBytes() : 0;
    }

    /** Returns what the previous process has left. Must be called before {@link #recover}, which changes that. */
    public LastRun lastRun() throws IOException {
        if (lastRun == null) {
            lastRun = new LastRun(disk, config, identity.journalId());
        }
        return lastRun;
    }

    /**
     * Opens all logs and restores every acknowledged record: replays the journal, truncates torn batches, rebuilds
     * indexes, and writes a checkpoint. Called once, before anything else.
     *
     * @param expected the partitions that this node hosts; a partition without a directory gets an empty log
     * @param isDeleted whether a topic id belongs to a deleted topic
     * @throws CorruptLogException if a single node cannot continue a log; the message contains the file and position
     */
    public RecoveryReport recover(Map<TopicIdPartition, LogConfig> expected, Predicate<UUID> isDeleted)
            throws IOException {
        return recover(expected, isDeleted, (topicId, partition) -> LogRemoval.Reason.TOPIC_DELETED);
    }

    /** Like {@link #recover(Map, Predicate)}, but sets obsolete logs aside unless there is a reason to delete them. */
    public RecoveryReport recover(
            Map<TopicIdPartition, LogConfig> expected, Predicate<UUID> isObsolete, LogRemoval.Reasons reasons)
            throws IOException {
        if (isRecovered) {
            throw new IllegalStateException("Expected one recovery of " + disk + ", but it has been recovered");
        }
        requireOwnDirectories(expected.keySet().stream());
        Recovery recovery = new Recovery(
                services,
                durabilitySteps,
                lastRun(),
                clock.millis(),
                new Recovery.Unassigned(isObsolete, reasons, removal));
        RecoveryReport report = recovery.run(expected);
        String doubt = lastRun().doubt();
        lastRun = null;
        if (doubt != null && !expected.isEmpty()) {
            log.warn(
                    "The last records before the restart may be lost: {}. They were not acknowledged if a crash has"
                            + " interrupted their write; otherwise check the disk.",
                    doubt);
        }
        for (PartitionLog recovered : recovery.logs()) {
            logs.put(CheckpointEntry.Key.of(recovered.id()), recovered);
        }
        cleanerCheckpoint.load();
        checkpointer.start(recovery.checkpoint(), recovery.generation());
        journal.start(recovery.sequence(), recovery.generation(), checkpointer::checkpoint);
        isRecovered = true;
        for (String stray : report.strayDirectories()) {
            log.warn(
                    "The directory {} belongs to no known topic. It is ignored; delete it if you don't need its data.",
                    LogFiles.LOGS + '/' + stray);
        }
        removal.expire(-1, clock.millis());
        if (removal.setAsideCount() > 0) {
            log.warn(
                    "Logs that the metadata does not know are kept in {} until log.set.aside.retention.ms has passed: {}.",
                    LogRemoval.SET_ASIDE,
                    removal.setAsideCount());
        }
        return report;
    }

    /** Creates an empty log. Returns when its directory is on the disk. */
    public PartitionLog create(TopicIdPartition id, LogConfig logConfig) throws IOException {
        return create(List.of(id), logConfig).get(0);
    }

    /** Creates empty logs. Returns when their directories are on the disk. If this fails, none of them remains. */
    public synchronized List<PartitionLog> create(List<TopicIdPartition> ids, LogConfig logConfig) throws IOException {
        requireRecovered();
        requireOwnDirectories(Stream.concat(logs.values().stream().map(PartitionLog::id), ids.stream()));
        for (TopicIdPartition id : ids) {
            if (logs.containsKey(CheckpointEntry.Key.of(id))) {
                throw new IllegalStateException("Expected " + id + " to be new, but there is a log of it");
            }
            Progress.advance();
            cleanerCheckpoint.remove(id);
            removal.makeRoom(services.directoryOf(id), id.topicId());
        }
        List<PartitionLog> created = creator.create(ids, logConfig);
        for (PartitionLog each : created) {
            Progress.advance();
            checkpointer.created(each);
            logs.put(CheckpointEntry.Key.of(each.id()), each);
        }
        return created;
    }

    private void requireRecovered() {
        if (!isRecovered) {
            throw new IllegalStateException("Expected " + disk + " to be recovered before it is used");
        }
    }

    /**
     * Deletes a log and its files. The deletion must be in the metadata before, because the journal may still contain
     * batches of the log.
     */
    public synchronized void delete(PartitionLog deleted, LogRemoval.Reason reason) throws IOException {
        String[] away = new String[1];
        checkpointer.delete(deleted, () -> {
            logs.remove(CheckpointEntry.Key.of(deleted.id()), deleted);
            deleted.closeFiles();
            away[0] = PartitionMetadata.renameDeleted(
                    disk, deleted.directory(), deleted.id().topicId());
        });
        cleanerCheckpoint.remove(deleted.id());
        // Deleted outside the checkpointer's lock, because deleting large files can take long.
        removal.delete(away[0], deleted.directory(), reason);
    }

    /**
     * Removes logs from the checkpoint and the journal, in preparation for {@link #delete}. Required if their topics
     * still exist: the replicas may be assigned to this node again, and recovery must not continue the old logs then.
     */
    public synchronized void forget(Collection<PartitionLog> moved) throws IOException {
        for (PartitionLog each : moved) {
            checkpointer.delete(each, () -> logs.remove(CheckpointEntry.Key.of(each.id()), each));
        }
        checkpointer.checkpointAll();
    }

    /** Returns the log of a partition, or null if there is none. */
    public @Nullable PartitionLog log(UUID topicId, int partition) {
        return logs.get(new CheckpointEntry.Key(topicId, partition));
    }

    /** Returns all logs. */
    public Collection<PartitionLog> logs() {
        return logs.values();
    }

    /** Returns the journal. */
    public Journal journal() {
        return journal;
    }

    /**
     * Writes a checkpoint with the current log start offsets, so that records below them do not return after a crash.
     * Blocks for several forces, so it must not be called on an event loop.
     *
     * @return the logs for which this was not possible, because the disk is full or has failed
     */
    public Set<PartitionLog> persistStartOffsets(Collection<PartitionLog> shortened) throws IOException {
        if (isFailed()) {
            throw new IOException(
                    "The data directory has failed and rejects writes until a restart: " + failureReason());
        }
        Map<PartitionLog, Long> wanted = new LinkedHashMap<>();
        shortened.forEach(each -> wanted.put(each, each.startOffset()));
        checkpointer.checkpointStarts(wanted.keySet());
        Set<PartitionLog> behind = new HashSet<>();
        wanted.forEach((each, start) -> {
            if (!each.isDeleted() && checkpointer.checkpointedStart(each) < start) {
                behind.add(each);
            }
        });
        return behind;
    }

    /**
     * Begins a snapshot of all logs for a backup; close it soon, because it keeps old segments from being deleted.
     *
     * @throws IOException when the directory is not on a file system
     */
    public DirectorySnapshot snapshot() throws IOException {
        Path root = disk.root();
        if (root == null) {
            throw new IOException("data that is only in memory cannot be backed up");
        }
        return new DirectorySnapshot(disk, root, journal, checkpointer, logs.values());
    }

    /** Returns the checkpointer. */
    public Checkpointer checkpointer() {
        return checkpointer;
    }

    /** Returns the component that keeps the logs which were set aside. */
    public LogRemoval removal() {
        return removal;
    }

    /** Returns the log cleaner. */
    public LogCleaner cleaner() {
        return cleaner;
    }

    /** Returns the number of segment files that are open. */
    public int openFileCount() {
        return services.files().count();
    }

    /** Returns how many segment files may be open at the same time. */
    public int maxOpenFiles() {
        return services.files().maxOpenFiles();
    }

    /** Returns how many segment files have been forced and closed because the limit of open files was reached. */
    public long forcedCloses() {
        return services.files().forcedCloses();
    }

    /** Returns the state of writes that fail for a reason that can pass, such as a full disk. */
    public WriteOutage writeOutage() {
        return writeOutage;
    }

    /**
     * Returns whether the directory has failed. It then rejects writes until a restart; acknowledged records remain
     * readable.
     */
    public boolean isFailed() {
        return failure.reason() != null;
    }

    /**
     * Returns whether this process can create files in the directory. This is not the case after the file system has
     * been remounted read-only, for example.
     */
    public boolean isWritable() {
        return !(disk instanceof FileDisk files) || files.exists(LOCK) && files.isWritable();
    }

    /** Returns why the directory has failed, or null if it has not. */
    public @Nullable Throwable failure() {
        return failure.reason();
    }

    /** Returns why the directory has failed, in words for messages. */
    public String failureReason() {
        return DirectoryFailure.describe(failure.reason());
    }

    /** Marks the directory as failed. Only the first cause is kept. */
    public void fail(Throwable cause) {
        failure.set(cause);
    }

    /**
     * Closes the directory after a clean shutdown: forces everything to the disk, so that the next start has nothing to
     * recover. Writes nothing if the directory has failed.
     */
    @Override
    public synchronized void close() throws IOException {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            if (isRecovered && !isFailed()) {
                checkpointer.close();
                isClosedCleanly =
                        logs.values().stream().allMatch(each -> each.coverage().checkpointOffset() == each.endOffset());
            }
        } finally {
            for (PartitionLog each : logs.values()) {
                each.closeFiles();
            }
            journal.close();
            unlock(lock);
            services.files().disk().close();
        }
    }

    /** Returns whether {@link #close} has forced all records to the disk. */
    public synchronized boolean isClosedCleanly() {
        return isClosedCleanly;
    }

    private static void unlock(AutoCloseable lock) throws IOException {
        try {
            lock.close();
        } catch (IOException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("Could not release the lock of the data directory", e);
        }
    }
}
