package io.splashdam.broker.log.journal;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.LogCheckpoint.FileAction;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the data directory temporarily rejects writes, because the disk is full, a quota is used up, or the
 * process has no file descriptor left. Thread-safe.
 *
 * <p>This state begins with the first write that fails, or when new input has reached its {@link Headroom}. It ends when a test file can be written, because clients may
 * have stopped sending by then. Only the beginning and the end are logged. If writes fail again soon after a successful
 * test, the interval until the next test doubles.
 *
 * <p>The test file is kept as a reserve. If the disk is full, it is deleted to make space for the checkpoint, because
 * segments can be deleted only after a checkpoint.
 */
public final class WriteOutage {
    private static final Logger log = LoggerFactory.getLogger(WriteOutage.class);

    static final String RESERVE_FILE = "reserve";
    private static final String TEST_FILE = RESERVE_FILE + ".tmp";
    private static final int TEST_BYTES = 1 << 20;
    private static final long MIN_PAUSE_MS = 1_000;
    private static final long MAX_PAUSE_MS = 60_000;

    private final Disk disk;
    private final @Nullable Headroom headroom;
    private final Headroom ofInput;
    private volatile @Nullable String refusalOfInput;
    private volatile Runnable onBegin = () -> {};
    private volatile @Nullable String reason;

    // Guarded by this.
    private long nowMs;
    private long testAtMs;
    private long endedMs;
    private long refusedBytes;
    private long pauseMs = MIN_PAUSE_MS;

    /** Creates the state of a disk that currently accepts writes. A single node has no headroom besides that of new input. */
    public WriteOutage(Disk disk, @Nullable Headroom headroom) {
        this.disk = disk;
        this.headroom = headroom;
        this.ofInput = Headroom.ofInput(disk);
    }

    /** Throws if records of this size would use the {@link Headroom}. */
    public void requireSpace(long bytes) throws IOException {
        if (headroom != null) {
            headroom.take(bytes);
        }
    }

    /**
     * Accounts for records of a producer or a source. Returns why they must wait, or null if they may be written. After a refusal, all
     * input waits until this state ends, so that a small batch cannot overtake a large one.
     */
    public @Nullable String admitInput(long bytes) {
        String refusal = refusalOfInput;
        if (refusal != null) {
            return refusal;
        }
        try {
            ofInput.take(bytes);
            return null;
        } catch (IOException e) {
            return refuseInput(bytes, e);
        }
    }

    private String refuseInput(long bytes, IOException cause) {
        String refusal = "the disk of " + disk + " is nearly full (" + cause.getMessage()
                + "); free some space, or limit the retention";
        begin("new input", cause);
        synchronized (this) {
            // Only the end of this state lifts a refusal, and a test may just have ended it.
            refusalOfInput = reason == null ? null : refusal;
            refusedBytes = bytes;
        }
        return refusal;
    }

    /** Returns how many bytes records may use before they are rejected. */
    public long spareBytes() {
        return headroom == null ? disk.usableBytes() : headroom.spareBytes();
    }

    /** Calls {@code listener} each time this state begins. */
    public void onBegin(Runnable listener) {
        onBegin = listener;
    }

    /** Begins this state after a write that failed but can be repeated later. */
    public void begin(Object what, IOException e) {
        if (reason != null) {
            return;
        }
        synchronized (this) {
            if (reason != null) {
                return;
            }
            reason = what + ": " + DirectoryFailure.describe(e);
            boolean isAgain = endedMs > 0 && nowMs - endedMs < MAX_PAUSE_MS;
            pauseMs = isAgain ? Math.min(2 * pauseMs, MAX_PAUSE_MS) : MIN_PAUSE_MS;
            testAtMs = nowMs + pauseMs;
            log.error(EventLine.of("disk.unwritable")
                    .with("what", what)
                    .with("error", FailureText.of(e))
                    .with("remedy", "free disk space; writes are rejected until then, reads continue")
                    .toString());
        }
        onBegin.run();
    }

    /** Returns which write failed first and why, or null if writes are possible. */
    public @Nullable String reason() {
        return reason;
    }

    /** Ends this state if a test file can be written. Checkpointer only. */
    synchronized void test(long newNowMs) {
        nowMs = newNowMs;
        if (reason == null || nowMs < testAtMs) {
            return;
        }
        try {
            requireSpace(TEST_BYTES);
            ofInput.take(TEST_BYTES + refusedBytes);
            writeTestFile();
        } catch (IOException e) {
            testAtMs = nowMs + pauseMs;
            return;
        }
        refusalOfInput = null;
        refusedBytes = 0;
        reason = null;
        endedMs = nowMs;
        keepReserve();
        log.info(EventLine.of("disk.writable").toString());
    }

    /**
     * Writes and forces a file with random bytes. Some file systems store zeros without using space, and others detect
     * a full disk only when a file is forced.
     */
    private void writeTestFile() throws IOException {
        byte[] bytes = new byte[TEST_BYTES];
        new SplittableRandom(nowMs).nextBytes(bytes);
        try (DiskFile file = disk.open(TEST_FILE)) {
            file.write(0, ByteBuffer.wrap(bytes));
            file.force();
        } catch (IOException e) {
            disk.delete(TEST_FILE);
            throw e;
        }
    }

    /** Creates the reserve file if it does not exist. Called before the checkpointer runs. */
    public synchronized void makeReserve() {
        if (!disk.isDurable() || disk.exists(RESERVE_FILE)) {
            return;
        }
        try {
            writeTestFile();
            keepReserve();
        } catch (IOException e) {
            begin("the reserve", e);
        }
    }

    private void keepReserve() {
        try {
            disk.rename(TEST_FILE, RESERVE_FILE);
        } catch (IOException e) {
            log.warn("Could not rename {} to keep it as reserved disk space: {}", TEST_FILE, FailureText.of(e));
        }
    }

    /** Writes a file that is needed to free space. If that fails, deletes the reserve file and tries once more. */
    void writeUsingReserve(String what, FileAction write) throws IOException {
        try {
            write.run();
        } catch (IOException e) {
            if (!releaseReserve()) {
                throw e;
            }
            begin(what, e);
            write.run();
        }
    }

    /** Deletes the reserve file. Returns false if there is none. */
    private synchronized boolean releaseReserve() throws IOException {
        if (!disk.exists(RESERVE_FILE)) {
            return false;
        }
        disk.delete(RESERVE_FILE);
        return true;
    }
}
