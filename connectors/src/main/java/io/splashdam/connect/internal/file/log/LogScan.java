package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.log.TailPosition.State;
import io.splashdam.connect.internal.file.log.TailPosition.Version;
import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.TextFile;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files of a log are read next, and opens them: the rotated files with unread content, oldest first, and
 * then the active file. An instance is used for one {@link LogView}.
 *
 * <p>A scan changes only a copy of the positions. If the log was rotated during the scan, the caller discards it.
 */
final class LogScan {
    private static final int MAX_OPEN_FILES = 16;
    private static final long MISSING_RETENTION_MS = Duration.ofMinutes(1).toMillis();

    /** An archive can be on another file system, which may be unavailable for days. */
    private static final long ARCHIVE_MISSING_RETENTION_MS = Duration.ofDays(7).toMillis();

    /**
     * An open file that is to be read to its end.
     *
     * @param isComplete whether a last line without a line end is a record
     */
    record PendingFile(String key, LogFile file, TextFile content, boolean isComplete) {}

    private final LogOptions tail;

    /** True if the last line needs no line end, because the source ends there. */
    private final boolean isOnce;

    private final LogView view;
    private final LogPositions positions;
    private final LogIdentity identity;
    private final RotationTimers timers;
    private final List<PendingFile> pending = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private boolean isRewritten;

    LogScan(LogOptions tail, boolean isOnce, LogView view, LogPositions committed, RotationTimers timers)
            throws IOException {
        this.tail = tail;
        this.isOnce = isOnce;
        this.view = view;
        this.positions = committed.copy();
        this.identity = new LogIdentity(view.listing(), positions);
        this.timers = timers;
    }

    /**
     * Selects the files. Returns true if they include everything that is unread, and false if another scan must follow.
     *
     * @throws RetriableFailure if a file was renamed or deleted since the view
     */
    boolean run(long nowMs) throws IOException {
        LogListing listing = view.listing();
        positions.setRealPaths(listing.realPaths());
        identity.followCopies(tail.path().toAbsolutePath());
        if (positions.setGlobs(tail.rotatedFiles())) {
            skipEarlierFiles(listing);
        }
        List<LogFile> rotated = rotatedFiles(listing);
        timers.update(rotated, nowMs);
        for (int i = 0; i < rotated.size(); i++) {
            boolean hasSuccessor = view.activeContent().length() > 0
                    || rotated.subList(i + 1, rotated.size()).stream()
                            .anyMatch(later -> later.hasContent() && !isDone(later));
            if (pending.size() == MAX_OPEN_FILES || !selectRotated(rotated.get(i), hasSuccessor)) {
                return false;
            }
        }
        LogFile active = listing.active();
        // Without an active file, the directory may not be mounted. No position expires then.
        if (active != null) {
            if (mayBecomeCopy(active, view.activeContent()) && !timers.isActiveSettled(active)) {
                return false;
            }
            selectActive(active);
            expireUnassigned(nowMs);
        }
        return true;
    }

    private boolean mayBecomeCopy(LogFile file, Fingerprint sample) {
        return !isOnce && identity.mayBecomeCopy(file, sample);
    }

    /** Returns the rotated files that have content or may still get some, oldest first. */
    private List<LogFile> rotatedFiles(LogListing listing) {
        Stream<LogFile> renamed = listing.renamed().stream().filter(file -> identity.keyOf(file) != null);
        List<LogFile> all = LogFile.oldestFirst(
                Stream.concat(listing.rotated().stream(), renamed).toList());
        boolean isActiveEmpty = view.activeContent().length() == 0;
        return all.stream()
                .filter(file ->
                        file.hasContent() || (isActiveEmpty && !file.hasGzipName() && file.equals(all.getLast())))
                .toList();
    }

    /** Returns true if this scan has found the active file with other content, and no rotated file with the former content. */
    boolean isRewritten() {
        return isRewritten;
    }

    LogPositions positions() {
        return positions;
    }

    List<PendingFile> pending() {
        return pending;
    }

    List<String> warnings() {
        return warnings;
    }

    /**
     * Skips all rotated files at the first start. When {@code rotated.files} has changed, skips the newly found files
     * that are older than the last lines that were read.
     */
    private void skipEarlierFiles(LogListing listing) throws IOException {
        long readUntilNs = readUntilNs();
        for (LogFile file : listing.rotated()) {
            if (identity.keyOf(file) == null && Version.of(file).writtenNs() <= readUntilNs) {
                try (TextFile content = file.open()) {
                    Fingerprint sample = Fingerprint.sample(content);
                    if (identity.bestKey(file, content, sample) == null) {
                        identity.assign(file, positions.add(TailPosition.skipping(file, sample)));
                    }
                } catch (TextFile.Unreadable e) {
                    // selectRotated reports the file.
                }
            }
        }
    }

    private long readUntilNs() {
        return positions.all().values().stream()
                .mapToLong(position -> position.file().writtenNs())
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Selects a rotated file if it has unread content. Returns false if later files have to wait for it. */
    private boolean selectRotated(LogFile file, boolean hasSuccessor) throws IOException {
        String key = identity.keyOf(file);
        if (key != null && isDone(file)) {
            positions.put(key, positions.of(key).in(file));
            return true;
        }
        try (TextFile content = file.open()) {
            Fingerprint sample = Fingerprint.sample(content);
            if (isCopy(file, content, sample)) {
                return true;
            }
            if (!timers.isSettled(file) && (content.isCompressed() || mayBecomeCopy(file, sample))) {
                // The beginning of a file that is being compressed or copied may be too short to recognize it.
                return isFinished(file, content, sample);
            }
            key = identify(file, content, sample);
            if (positions.of(key).state() == State.SKIPPED) {
                return true;
            }
            // As long as no later file has content, the program may not have noticed the rotation.
            boolean isComplete = content.isCompressed() || isOnce || (hasSuccessor && timers.isSettled(file));
            select(key, file, isComplete);
            return isComplete || (hasSuccessor && timers.hasWaited(file));
        } catch (TextFile.Unreadable e) {
            warnings.add(e.getMessage() + ". Until then its lines are not read");
            return true;
        }
    }

    private boolean isDone(LogFile file) {
        String key = identity.keyOf(file);
        return key != null
                && positions.of(key).state() != State.READING
                && positions.of(key).isUnchanged(file);
    }

    /** Returns true if the lines of the file are to be read from its original, which still exists. */
    private boolean isCopy(LogFile file, TextFile content, Fingerprint sample) throws IOException {
        LogFile original = identity.originalOf(file, content, sample);
        if (original == null) {
            return false;
        }
        if (original.equals(view.listing().active()) || identity.keyOf(original) != null) {
            // It may instead be an earlier file with the same lines, whose position must not expire.
            isFinished(file, content, sample);
        }
        return true;
    }

    /** Returns true, and records it, if a position covers all content of the file. */
    private boolean isFinished(LogFile file, TextFile content, Fingerprint sample) throws IOException {
        String key = identity.bestKey(file, content, sample);
        if (key == null || !content.endsAt(positions.of(key).position())) {
            return false;
        }
        identity.assign(file, key);
        positions.put(key, positions.of(key).in(file).with(State.FINISHED));
        return true;
    }

    /** Returns the key of the position from which a rotated file is read. */
    private String identify(LogFile file, TextFile content, Fingerprint sample) throws IOException {
        String key = identity.bestKey(file, content, sample);
        boolean isCertain = key != null && positions.of(key).fingerprint().isDistinctive();
        if (!isCertain && identity.longerOriginal(file, sample) != null) {
            // The sample of a gzip file does not show its length.
            Fingerprint all = Fingerprint.sample(content, Long.MAX_VALUE);
            String original = identity.longerOriginal(file, all);
            if (original != null) {
                positions.put(original, positions.of(original).with(State.FINISHED));
                if (key == null || positions.of(key).position() < all.length()) {
                    key = positions.add(positions.of(original).atEndOfCopy(file, all));
                }
            }
        }
        return assign(file, key);
    }

    private void selectActive(LogFile file) throws IOException {
        // logrotate creates the file before it sets its owner.
        if (!view.isActiveReadable()) {
            return;
        }
        try (TextFile content = file.open()) {
            String previous = positions.activeKey();
            String key = assign(file, identity.activeKey(file, content));
            if (previous != null && !previous.equals(key)) {
                onReplaced(previous);
            }
            positions.setActive(key);
            select(key, file, isOnce);
        }
    }

    /** Warns if the file that was at the path has other content now, and has not become a rotated file. */
    private void onReplaced(String previous) {
        TailPosition read = positions.of(previous);
        if (read.position() == 0) {
            return;
        }
        boolean isRotated = view.listing().rotated().stream().anyMatch(file -> previous.equals(identity.keyOf(file)));
        positions.repeats().onNewFile(isRotated);
        isRewritten = !isRotated;
        if (isRewritten) {
            warnings.add(
                    "the file was rewritten after " + read.position() + " bytes had been read, and is read from its"
                            + " beginning, so records can arrive twice. If it is a data file and not a log, use type=files"
                            + " (in Java: DataFiles), which notices edits");
        }
    }

    private String assign(LogFile file, @Nullable String known) {
        String key = known == null ? positions.add(TailPosition.unread(file)) : known;
        identity.assign(file, key);
        positions.put(key, positions.of(key).in(file));
        return key;
    }

    private void select(String key, LogFile file, boolean isComplete) throws IOException {
        positions.put(key, positions.of(key).with(State.READING));
        pending.add(new PendingFile(key, file, view.open(file), isComplete));
    }

    private void expireUnassigned(long nowMs) {
        long retentionMs = tail.rotatedFiles().isEmpty() ? MISSING_RETENTION_MS : ARCHIVE_MISSING_RETENTION_MS;
        for (String key : identity.unassignedLongestFirst()) {
            TailPosition position = positions.of(key);
            boolean isExpired = position.isMissing() && nowMs - position.missingSinceMs() >= retentionMs;
            if (isExpired || position.fingerprint().length() == 0) {
                positions.remove(key);
            } else if (!position.isMissing()) {
                positions.put(key, position.missingSince(nowMs));
                if (position.state() == State.READING) {
                    warnings.add("the file that was read up to line " + (position.line() - 1) + " (byte "
                            + position.position() + ") was removed or truncated. If it had more lines, they are lost");
                }
            }
        }
    }
}
