package io.splashdam.broker.backup.remote;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves the requests of {@code splashdam backup --bootstrap} in a broker. Thread-safe. */
public final class BackupSessions {
    /** The tagged field of DescribeLogDirs that has the request and the response. */
    public static final int TAG = 21321;

    /** A further session replaces the one that was unused for longest, whose command has probably been killed. */
    private static final int MAX_SESSIONS = 4;

    private static final long MAX_IDLE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final String FOLDER = "splashdam-backup-links";
    private static final RepeatLog log = RepeatLog.of(BackupSessions.class);

    private final Source source;
    private final ScheduledExecutorService thread;
    private final Map<Long, BackupSession> sessions = new ConcurrentHashMap<>();

    /** The parts of a broker that a backup reads. */
    public record Source(
            LogDirectory directory,
            Partitions partitions,
            Ring ring,
            Supplier<ClusterImage> image,
            LongSupplier producerIdsEnd) {}

    /** Deletes the links of an earlier start. The executor must have one thread, which does all work on files. */
    public BackupSessions(Source source, ScheduledExecutorService thread) throws IOException {
        this.source = source;
        this.thread = thread;
        if (source.directory().disk().exists(FOLDER)) {
            source.directory().disk().deleteTree(FOLDER);
        }
    }

    /** Returns the response without blocking. The caller must have authorized the request. */
    public CompletableFuture<byte[]> handle(byte[] bytes, Consumer<EventLine> audit) {
        return CompletableFuture.completedFuture(bytes)
                .thenApply(BackupRequest::decode)
                .thenCompose(request -> {
                    // Other work of the thread may be waiting for the end of the pause.
                    Executor executor = request.step() == BackupRequest.Step.RESUME ? Runnable::run : thread;
                    return CompletableFuture.supplyAsync(() -> respond(request, audit), executor);
                });
    }

    private byte[] respond(BackupRequest request, Consumer<EventLine> audit) {
        long id = request.session();
        byte[] result = new byte[0];
        try {
            switch (request.step()) {
                case OPEN -> open(id, audit);
                case PAUSE -> result = use(id).pause().encode();
                case RESUME -> use(id).resume();
                case LINK -> result = use(id).link().encode();
                case READ -> result = use(id).read(request.path(), request.position());
                case CHECKSUM -> result = use(id).checksum(request.path());
                case RENEW -> use(id);
                case CLOSE -> close(id);
            }
            return result;
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private void open(long id, Consumer<EventLine> audit) throws IOException {
        Path root = source.directory().disk().root();
        if (root == null) {
            throw new UnsupportedOperationException("its data is only in memory");
        }
        // Writes are not paused for a cut that cannot succeed.
        ClusterView.of(source.image().get());
        close(id);
        if (sessions.size() == MAX_SESSIONS) {
            close(Collections.min(sessions.entrySet(), Comparator.comparingLong(each -> each.getValue().usedNs))
                    .getKey());
        }
        sessions.put(id, new BackupSession(source, root, root.resolve(FOLDER).resolve(Long.toHexString(id))));
        audit.accept(EventLine.of("backup.started"));
        closeWhenIdle(id);
    }

    private BackupSession use(long id) throws IOException {
        BackupSession session = sessions.get(id);
        if (session == null) {
            throw new IOException("it was restarted, or its snapshot has expired");
        }
        session.usedNs = System.nanoTime();
        return session;
    }

    private void closeWhenIdle(long id) {
        BackupSession session = sessions.get(id);
        long leftNs = session == null ? 0 : session.usedNs + MAX_IDLE_NS - System.nanoTime();
        if (leftNs > 0) {
            var _ = thread.schedule(() -> closeWhenIdle(id), leftNs, TimeUnit.NANOSECONDS);
        } else {
            close(id);
        }
    }

    private void close(long id) {
        BackupSession session = sessions.remove(id);
        try {
            if (session != null) {
                session.close();
            }
        } catch (IOException e) {
            log.warn("The links of a backup remain until the next start: {}", FailureText.of(e));
        }
    }
}
