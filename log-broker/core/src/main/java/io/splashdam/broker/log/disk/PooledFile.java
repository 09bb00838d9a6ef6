package io.splashdam.broker.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Represents the file of a segment, which is opened when it is needed.
 *
 * <p>Any thread may pin it; one thread writes. A file with unforced bytes is forced before it is closed, because only
 * the descriptor that wrote them is guaranteed to report a failed write-back. A failed force is final: the operating
 * system may have dropped the unwritten pages and would report success next time. All later forces and writes of this
 * file therefore fail too.
 */
public final class PooledFile {
    private final OpenFiles pool;
    private final Runnable onClose;

    // Guarded by this. Pinning only increments a counter, so the lock is held briefly.
    private String path;
    private @Nullable DiskFile file;
    private int pins;
    private boolean isCloseRequested;
    private boolean isDirty;
    private long lastUse;

    // Held during a force, so that a concurrent force that finds no unforced bytes has waited for this one.
    private final ReentrantLock forcing = new ReentrantLock();
    private volatile @Nullable IOException failure;

    /**
     * Creates a handle without opening the file.
     *
     * @param onClose called when the file has been closed because it was not in use
     */
    public PooledFile(OpenFiles pool, String path, Runnable onClose) {
        this.pool = pool;
        this.path = path;
        this.onClose = onClose;
    }

    /**
     * Keeps the file open until {@link #unpin}. Closes other files if there are too many, or if the process has no
     * descriptor left.
     */
    public DiskFile pin() throws IOException {
        if (!isOpen()) {
            pool.ensureCapacity();
        }
        try {
            return tryPin();
        } catch (FileSystemException e) {
            if (e.getClass() != FileSystemException.class) {
                // Subclasses have other causes than missing descriptors: the file does not exist, or access is denied.
                throw e;
            }
            pool.closeSome();
            return tryPin();
        }
    }

    private synchronized boolean isOpen() {
        return file != null;
    }

    private DiskFile tryPin() throws IOException {
        DiskFile pinned;
        boolean isNew = false;
        synchronized (this) {
            if (file == null) {
                if (isCloseRequested && !pool.disk().exists(path)) {
                    // A late reader must not create it again. Recovery would take the empty file for a segment.
                    throw new NoSuchFileException(path);
                }
                file = pool.disk().open(path);
                isNew = true;
            }
            pinned = file;
            pins++;
            lastUse = pool.tick();
        }
        if (isNew) {
            pool.opened(this);
        }
        return pinned;
    }

    /** Releases one pin. The last release closes the file if {@link #closeWhenUnused} has been called. */
    public void unpin() {
        DiskFile unused = null;
        synchronized (this) {
            pins--;
            if (isCloseRequested && pins == 0) {
                unused = release();
            }
        }
        if (unused != null) {
            close(unused);
        }
    }

    /**
     * Takes the file out of the pool. Called with the lock of this object, so that another thread that opens the file
     * again adds it to the pool afterwards.
     */
    private @Nullable DiskFile release() {
        DiskFile unused = file;
        file = null;
        pool.closed(this);
        return unused;
    }

    private void close(DiskFile unused) {
        try {
            unused.close();
        } catch (IOException e) {
            throw new IllegalStateException("Could not close " + path, e);
        }
    }

    /** Writes the first {@code count} buffers at a byte position, without forcing them to disk. */
    public void write(long position, ByteBuffer[] buffers, int count) throws IOException {
        requireNotFailed();
        DiskFile pinned = pin();
        try {
            markDirty();
            pinned.write(position, buffers, count);
        } finally {
            unpin();
        }
    }

    /** Truncates the file to {@code size} bytes, without forcing the change to disk. */
    public void truncate(long size) throws IOException {
        DiskFile pinned = pin();
        try {
            markDirty();
            pinned.truncate(size);
        } finally {
            unpin();
        }
    }

    /** Marks the file as having unforced bytes. */
    public synchronized void markDirty() {
        isDirty = true;
    }

    synchronized boolean isDirty() {
        return isDirty;
    }

    /** Forces what was written before the call. */
    public void force() throws IOException {
        forcing.lock();
        try {
            requireNotFailed();
            if (!isDirty()) {
                return;
            }
            // If this fails, no data is lost, so the force can be repeated later.
            DiskFile pinned = pin();
            try {
                forcePinned(pinned);
            } finally {
                unpin();
            }
        } finally {
            forcing.unlock();
        }
    }

    private void requireNotFailed() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw new IOException(
                    "An earlier force of " + path() + " failed, so the file cannot be written until a restart", failed);
        }
    }

    private void forcePinned(DiskFile pinned) throws IOException {
        synchronized (this) {
            // Cleared before the force, because later writes need another one.
            isDirty = false;
        }
        try {
            pinned.force();
        } catch (IOException e) {
            failure = e;
            markDirty();
            throw e;
        }
    }

    /**
     * Forces the file and closes it, unless another thread uses or forces it. Returns whether it was closed.
     *
     * <p>If the force fails, the caller, which needs to open another file, is not affected. The failure is final for
     * this file. Its log is marked as failed by the next checkpoint, because every log with unforced bytes is waiting
     * for one.
     */
    boolean forceAndClose() {
        // Does not wait, because the other thread may be closing files for the same reason.
        if (!forcing.tryLock()) {
            return false;
        }
        try {
            if (isPinned()) {
                return false;
            }
            force();
        } catch (IOException e) {
            return closeIfIdle();
        } finally {
            forcing.unlock();
        }
        return closeIfIdle();
    }

    private synchronized boolean isPinned() {
        return pins > 0;
    }

    /** Closes the file if no thread uses it and closing it loses nothing. Returns whether it was closed. */
    boolean closeIfIdle() {
        DiskFile unused;
        synchronized (this) {
            boolean isForceDue = isDirty && failure == null;
            if (pins > 0 || isForceDue || file == null) {
                return false;
            }
            unused = release();
        }
        if (unused != null) {
            close(unused);
        }
        onClose.run();
        return true;
    }

    /** Closes the file as soon as no thread uses it, whether it has been forced or not. */
    public void closeWhenUnused() {
        DiskFile unused = null;
        synchronized (this) {
            isCloseRequested = true;
            if (pins == 0) {
                unused = release();
            }
        }
        if (unused != null) {
            close(unused);
        }
    }

    /** Deletes the file. Threads that have pinned it can continue to read it. */
    public void delete() throws IOException {
        closeWhenUnused();
        synchronized (this) {
            isDirty = false;
            pool.disk().delete(path);
        }
    }

    /** Returns the current path of the file. */
    public synchronized String path() {
        return path;
    }

    /**
     * Renames the file. Threads that have opened it are not affected. The lock prevents another thread from opening it
     * under the old name.
     */
    public synchronized void rename(String newPath) throws IOException {
        if (pool.disk().exists(path)) {
            pool.disk().rename(path, newPath);
        }
        path = newPath;
    }

    synchronized long lastUse() {
        return lastUse;
    }
}
