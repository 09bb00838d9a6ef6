package io.splashdam.broker.log.disk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many segment files are open at the same time. Thread-safe.
 *
 * <p>Unused files are closed first, beginning with the least recently used one. If all unused files have unforced
 * bytes, the thread that needs to open another file forces and closes some of them. Files in use are never closed. The
 * limit can therefore be exceeded for a short time, for which the process reserves some descriptors.
 */
public final class OpenFiles {
    /** The number of open files above which unused ones without unforced bytes are closed, even below the limit. */
    private static final int MAX_IDLE_FILES = 1_000;

    private static final Logger log = LoggerFactory.getLogger(OpenFiles.class);

    private final Disk disk;
    private final int maxOpenFiles;
    private final int maxIdleFiles;

    // Guarded by this. Files are opened and closed rarely, by the append thread and by readers.
    private final Set<PooledFile> open = new HashSet<>();
    private int maxCountWithoutTrim;
    private long clock;
    private long forcedCloses;

    /** Creates an empty pool for the files of a disk. */
    public OpenFiles(Disk disk, int maxOpenFiles) {
        this.disk = disk;
        this.maxOpenFiles = maxOpenFiles;
        this.maxIdleFiles = Math.min(MAX_IDLE_FILES, maxOpenFiles);
        this.maxCountWithoutTrim = maxIdleFiles;
    }

    /** Returns the disk on which files are opened. */
    public Disk disk() {
        return disk;
    }

    /**
     * Closes other files if the limit has been reached. Must be called before a file is opened, without holding the
     * lock of a file.
     */
    void ensureCapacity() {
        if (count() >= maxOpenFiles) {
            closeSome();
        }
    }

    /** Closes at least one file and up to an eighth of all, if there is one that can be closed. */
    void closeSome() {
        List<PooledFile> candidates = leastRecentlyUsedFirst();
        int wanted = 1 + candidates.size() / 8;
        if (closeIdle(candidates, wanted) == 0) {
            forceAndClose(candidates, wanted);
        }
    }

    private void forceAndClose(List<PooledFile> candidates, int wanted) {
        int closed = 0;
        for (PooledFile candidate : candidates) {
            if (closed == wanted) {
                break;
            }
            if (candidate.forceAndClose()) {
                closed++;
            }
        }
        noteForcedCloses(closed);
    }

    private void noteForcedCloses(int closed) {
        boolean isFirst;
        synchronized (this) {
            isFirst = forcedCloses == 0 && closed > 0;
            forcedCloses += closed;
        }
        if (isFirst) {
            log.warn(
                    "More than {} segment files are written at the same time, which is all that the limit of open"
                            + " files allows. Files are forced and closed before others are opened, which makes writes"
                            + " slower. Raise ulimit -n (systemd: LimitNOFILE) and restart. This is logged once.",
                    maxOpenFiles);
        }
    }

    void opened(PooledFile file) {
        boolean isTrimDue;
        synchronized (this) {
            open.add(file);
            isTrimDue = open.size() > maxCountWithoutTrim;
        }
        if (isTrimDue) {
            trim();
        }
    }

    /** Closes unused files if there are too many of them. Also called after forces, which make more files closable. */
    public void trim() {
        int excess = count() - maxIdleFiles;
        if (excess > 0) {
            closeIdle(leastRecentlyUsedFirst(), excess + maxIdleFiles / 8);
        }
        postponeTrim();
    }

    /**
     * A trim sorts all open files, but cannot close those with unforced bytes. If many of them remain, the next trim
     * waits until an eighth more are open. Otherwise each opened file would cause another sort.
     */
    private synchronized void postponeTrim() {
        maxCountWithoutTrim = open.size() > maxIdleFiles ? open.size() + open.size() / 8 : maxIdleFiles;
    }

    private static int closeIdle(List<PooledFile> candidates, int wanted) {
        int closed = 0;
        for (PooledFile candidate : candidates) {
            if (closed == wanted) {
                break;
            }
            if (candidate.closeIfIdle()) {
                closed++;
            }
        }
        return closed;
    }

    private List<PooledFile> leastRecentlyUsedFirst() {
        List<PooledFile> candidates;
        synchronized (this) {
            candidates = new ArrayList<>(open);
        }
        return inOrder(candidates, PooledFile::lastUse);
    }

    /**
     * Sorts by a number that is read only once per element. Other threads use the files meanwhile, and the order must
     * not change during the sort.
     */
    static <T> List<T> inOrder(List<T> all, ToLongFunction<T> number) {
        List<Numbered<T>> seen = new ArrayList<>(all.size());
        all.forEach(each -> seen.add(new Numbered<>(each, number.applyAsLong(each))));
        seen.sort(Comparator.comparingLong(Numbered::number));
        return seen.stream().map(Numbered::value).toList();
    }

    private record Numbered<T>(T value, long number) {}

    synchronized void closed(PooledFile file) {
        open.remove(file);
    }

    /** Returns the limit for the number of open files. */
    public int maxOpenFiles() {
        return maxOpenFiles;
    }

    /** Returns the number of files that are currently open. */
    public synchronized int count() {
        return open.size();
    }

    /** Returns how many files have been forced and closed because others had to be opened. */
    public synchronized long forcedCloses() {
        return forcedCloses;
    }

    synchronized long tick() {
        return ++clock;
    }
}
