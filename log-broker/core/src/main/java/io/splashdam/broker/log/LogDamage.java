package io.splashdam.broker.log;

import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds what is known about the damage of one log. In a cluster it is kept in the file {@code damage}
 * (docs/internals/design/damage.md).
 *
 * <pre>
 *  sound ─ report ─► damaged ─ segments are set aside ─► incomplete ─ in sync again ─► sound
 * </pre>
 *
 * <p>A damaged log has its correct end, so it may lead if no other replica can. An incomplete log lacks records that it
 * has acknowledged. It never leads, because the other replicas would truncate their logs to match it. Thread-safe.
 */
public final class LogDamage {
    /** The name of the file in the directory of a log. */
    public static final String FILE = "damage";

    /** Stands for no offset, and is greater than all others. */
    public static final long NONE = Long.MAX_VALUE;

    private static final Logger log = LoggerFactory.getLogger(LogDamage.class);
    private static final Pattern FORMAT =
            Pattern.compile("incomplete=(true|false)\ndamaged=(\\d{1,18}|none)\ncutting=(\\d{1,18}|none)\n"
                    + "(?:cause=(FAULT|OUTDATED|BEHIND)\n)?reason=(.*)\n");
    private static final State SOUND = new State(false, NONE, NONE, Cause.FAULT, "");

    private final Disk disk;
    private final String directory;

    /** Held while the file is written. Reports use the lock of this object, so they never wait for the disk. */
    private final Object fileLock = new Object();

    private volatile State state;
    private volatile State stored;
    private volatile boolean hasBeenInSync;

    /** Specifies what the last report was about. The names are part of the file's format. */
    private enum Cause {
        FAULT,
        OUTDATED,
        BEHIND
    }

    /** @param cutOffset the new end of the log while its segments are being set aside */
    private record State(boolean isIncomplete, long offset, long cutOffset, Cause cause, String reason) {}

    /** Reads the file. Recovery does so before it opens the log. */
    public LogDamage(Disk disk, String directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        state = disk.exists(path()) ? read() : SOUND;
        stored = state;
    }

    private State read() throws IOException {
        Matcher file = FORMAT.matcher(String.valueOf(CheckedText.decode(LogFiles.read(disk, path()))));
        if (!file.matches()) {
            return new State(true, 0, NONE, Cause.FAULT, path() + " is damaged");
        }
        Cause cause = file.group(4) == null ? Cause.FAULT : Cause.valueOf(file.group(4));
        return new State(
                file.group(1).equals("true"), parse(file.group(2)), parse(file.group(3)), cause, file.group(5));
    }

    private static long parse(String offset) {
        return offset.equals("none") ? NONE : Long.parseLong(offset);
    }

    private static String format(long offset) {
        return offset == NONE ? "none" : String.valueOf(offset);
    }

    private String path() {
        return directory + '/' + FILE;
    }

    /**
     * Reports that records from an offset on cannot be trusted, although the log has its correct end. Neither blocks
     * nor uses the disk, and logs only news. In a cluster the replica then steps aside and is copied again.
     */
    public synchronized void report(long offset, String reason) {
        if (offset < state.offset) {
            state = new State(state.isIncomplete, Math.max(0, offset), state.cutOffset, Cause.FAULT, oneLine(reason));
            announce(offset, reason);
        }
    }

    /**
     * Reports that the log may contain records whose tombstones or markers it will never get
     * (docs/internals/design/damage.md). It is repaired like one that is damaged from its start. No disk has failed, so
     * there is no warning.
     */
    public synchronized void reportOutdated(long startOffset) {
        state = new State(
                state.isIncomplete,
                Math.min(startOffset, state.offset),
                state.cutOffset,
                Cause.OUTDATED,
                "the leader has removed tombstones or markers that this replica has not fetched");
    }

    /**
     * Records that the log may lack acknowledged records from an offset on. Recovery must call this before it shortens
     * the log. Returns when the file is on the disk.
     */
    public void reportMissing(long offset, String reason) throws IOException {
        synchronized (this) {
            state = new State(true, state.offset, state.cutOffset, Cause.FAULT, oneLine(reason));
        }
        announce(offset, reason);
        store();
    }

    /**
     * Records that the replica must not lead, although no damage is known (docs/internals/design/damage.md). Returns
     * when the file is on the disk.
     */
    public void reportBehind() throws IOException {
        synchronized (this) {
            state = isDamaged()
                    ? new State(true, state.offset, state.cutOffset, state.cause, state.reason)
                    : new State(
                            true,
                            NONE,
                            state.cutOffset,
                            Cause.BEHIND,
                            "the replica was elected, but another one has later records");
        }
        store();
    }

    /** Reports damage that a read has met, like {@link #report(long, String)}. */
    public void report(CorruptLogException found) {
        report(found.offset(), String.valueOf(found.getMessage()));
    }

    /**
     * Records damage because of which the end of the log, its producers or its leader epochs are not known. Returns
     * when the file is on the disk.
     */
    public void reportFatal(CorruptLogException found) throws IOException {
        synchronized (this) {
            report(found);
            state = new State(true, state.offset, state.cutOffset, state.cause, state.reason);
        }
        store();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\R", " ");
    }

    private void announce(long offset, String reason) {
        log.warn(EventLine.of("replica.damaged")
                .with("partition", directory.substring(directory.lastIndexOf('/') + 1))
                .with("offset", offset)
                .with("reason", reason)
                .with("remedy", "it is copied again if another replica is sound; otherwise see splashdam repair --help")
                .toString());
    }

    /** Returns whether the log is neither damaged nor incomplete. */
    public boolean isSound() {
        return !isDamaged() && !isIncomplete();
    }

    /** Returns whether the log contains records that cannot be trusted. */
    public boolean isDamaged() {
        return state.offset != NONE;
    }

    /** Returns whether the log may lack records that it has acknowledged. */
    public boolean isIncomplete() {
        return state.isIncomplete;
    }

    /** Returns whether the last report was {@link #reportOutdated}. */
    public boolean isOutdated() {
        return state.cause == Cause.OUTDATED;
    }

    /** Returns whether the log is only incomplete because of {@link #reportBehind}. */
    public boolean isBehind() {
        return state.cause == Cause.BEHIND;
    }

    /** Returns the first offset that cannot be trusted, or {@link #NONE}. */
    public long offset() {
        return state.offset;
    }

    /** Returns the description of the last damage. */
    public String reason() {
        return state.reason;
    }

    /** Returns the new end of a log whose segments are being set aside, or {@link #NONE}. */
    public long cutOffset() {
        return state.cutOffset;
    }

    /** Records that the segments from an offset on are about to be set aside. */
    void beginCut(long offset) throws IOException {
        synchronized (this) {
            state = new State(true, state.offset, offset, state.cause, state.reason);
        }
        store();
    }

    /** Records that the segments have been set aside. Damage that was reported meanwhile below them remains. */
    public void finishCut(boolean isEmpty) throws IOException {
        synchronized (this) {
            long remaining = isEmpty || state.offset >= state.cutOffset ? NONE : state.offset;
            state = new State(true, remaining, NONE, state.cause, state.reason);
        }
        store();
    }

    /** Records that the log has all committed records again. */
    public void markComplete() throws IOException {
        synchronized (this) {
            state = isDamaged() ? new State(false, state.offset, NONE, state.cause, state.reason) : SOUND;
        }
        store();
    }

    /** Forgets damage in segments that retention has deleted. */
    public synchronized void forgetBelow(long offset) {
        if (state.offset < offset && !state.isIncomplete) {
            state = SOUND;
        }
    }

    /** Notes that the replica is in sync, or was before a restart. */
    public void markInSync() {
        hasBeenInSync = true;
    }

    /** Returns false if the log may be the unfinished copy of one that was lost together with its disk. */
    public boolean hasBeenInSync() {
        return hasBeenInSync;
    }

    /** Returns whether the file is up to date. */
    public boolean isStored() {
        return state.equals(stored);
    }

    /** Writes or deletes the file if it is outdated. */
    public void store() throws IOException {
        synchronized (fileLock) {
            State next = state;
            if (next.equals(stored)) {
                return;
            }
            if (next.equals(SOUND)) {
                disk.delete(path());
            } else {
                String text = "incomplete=" + next.isIncomplete + "\ndamaged=" + format(next.offset) + "\ncutting="
                        + format(next.cutOffset) + "\ncause=" + next.cause + "\nreason=" + next.reason + '\n';
                LogFiles.replace(disk, path(), CheckedText.encode(text));
            }
            disk.forceDirectory(directory);
            stored = next;
        }
    }
}
