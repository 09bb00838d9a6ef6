package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.log.TailPosition.State;
import io.splashdam.connect.internal.file.log.TailPosition.Version;
import io.splashdam.connect.internal.file.read.Fingerprint;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the recorded positions to the files of one listing.
 *
 * <p>A position is only assigned to a file that begins with the content before the position, and to at most one file.
 * If several files begin with it, as with a common header, any choice skips the same lines. The inode decides which
 * file is tried first. A position whose inode is gone, or has other content, continues in a copy of its file.
 */
final class LogIdentity {
    private final LogListing listing;
    private final LogPositions positions;
    private final Map<LogFile, String> keys = new HashMap<>();
    private final Set<String> unassigned = new TreeSet<>();

    /** Assigns the positions whose files still have their inodes. */
    LogIdentity(LogListing listing, LogPositions positions) throws IOException {
        this.listing = listing;
        this.positions = positions;
        Map<Long, List<String>> byId = new HashMap<>();
        unassigned.addAll(positions.all().keySet());
        for (String key : unassignedLongestFirst()) {
            byId.computeIfAbsent(positions.of(key).file().id(), id -> new ArrayList<>())
                    .add(key);
        }
        for (LogFile file : listing.all().toList()) {
            for (String key : byId.getOrDefault(file.id(), List.of())) {
                if (unassigned.contains(key) && isStillIn(file, positions.of(key))) {
                    assign(file, key);
                    break;
                }
            }
        }
    }

    private boolean isStillIn(LogFile file, TailPosition position) throws IOException {
        if (position.fingerprint().length() == 0) {
            return position.position() == 0 && !listing.renamed().contains(file);
        }
        // The active file can be rewritten within one tick of the file system's clock.
        if (position.isUnchanged(file) && (!file.equals(listing.active()) || file.hasGzipName())) {
            return true;
        }
        // Another log with the same header can have got the inode of a finished file.
        boolean mayBeForeign = listing.renamed().contains(file)
                && position.state() != State.READING
                && !position.fingerprint().isDistinctive();
        if (position.isMissing() || mayBeForeign) {
            return false;
        }
        try (TextFile content = file.open()) {
            return position.fingerprint().isBeginningOf(content);
        } catch (TextFile.Unreadable e) {
            // The position is kept for the time when the file can be read again.
            return !listing.renamed().contains(file);
        }
    }

    /** Returns the key of the file's position, or null if it has none. */
    @Nullable
    String keyOf(LogFile file) {
        return keys.get(file);
    }

    /** Returns the keys of the positions for which no file has been found. */
    List<String> unassignedLongestFirst() {
        return unassigned.stream()
                .sorted(Comparator.comparingLong(key -> -positions.of(key).position()))
                .toList();
    }

    void assign(LogFile file, String key) {
        unassigned.remove(key);
        String replaced = keys.put(file, key);
        if (replaced != null && !replaced.equals(key)) {
            unassigned.add(replaced);
        }
    }

    /**
     * Returns the key of the longest position that fits a rotated file, or null if none does. This may not be the
     * position with its inode, because a copy can get the inode of a deleted file that contained only a header.
     */
    @Nullable
    String bestKey(LogFile file, TextFile content, Fingerprint sample) throws IOException {
        String own = keys.get(file);
        long ownLength = own == null ? 0 : positions.of(own).position();
        for (String key : candidatesFor(file)) {
            TailPosition position = positions.of(key);
            Fingerprint read = position.fingerprint();
            // A short file that was deleted earlier must not hide the first lines of a new one.
            boolean isCoincidence = position.isMissing()
                    && !read.isDistinctive()
                    && (own != null || (position.state() != State.READING && !read.equals(sample)));
            if (position.position() > ownLength
                    && !isCoincidence
                    && read.agreesWith(sample)
                    && read.isBeginningOf(content)) {
                return key;
            }
        }
        return own;
    }

    /** Orders positions with equal content by what a copy usually keeps: its time, and that it is not the active file. */
    private List<String> candidatesFor(LogFile rotated) {
        long writtenNs = Version.of(rotated).writtenNs();
        String active = positions.activeKey();
        return unassigned.stream()
                .sorted(Comparator.<String>comparingLong(
                                key -> -positions.of(key).position())
                        .thenComparing(key -> positions.of(key).file().writtenNs() != writtenNs)
                        .thenComparing(key -> key.equals(active)))
                .toList();
    }

    /**
     * Returns the key of the active file, or null if it is new. The file continues the previous one at its path if it begins
     * with what was read, unless that content has been found in a rotated file.
     */
    @Nullable
    String activeKey(LogFile active, TextFile content) throws IOException {
        String own = keys.get(active);
        String previous = positions.activeKey();
        boolean isCopy = previous != null
                && unassigned.contains(previous)
                && (own == null
                        || positions.of(own).position()
                                <= positions.of(previous).position())
                && positions.of(previous).fingerprint().isBeginningOf(content);
        return isCopy ? previous : own;
    }

    /** Returns true if a file without a position may be the first part of a copy of a file that is gone. */
    boolean mayBecomeCopy(LogFile file, Fingerprint sample) {
        return !keys.containsKey(file)
                && unassigned.stream()
                        .filter(key -> !file.equals(listing.active()) || key.equals(positions.activeKey()))
                        .map(key -> positions.of(key).fingerprint())
                        .anyMatch(read -> sample.length() < read.length() && sample.agreesWith(read));
    }

    /**
     * Passes the position of each file that was put aside, such as {@code app.log~} or {@code logs.old/app.log}, to the copy
     * that has taken its place at the path or beside it.
     */
    void followCopies(Path path) throws IOException {
        Map<Path, LogFile> unknown = new HashMap<>();
        listing.all().filter(file -> !keys.containsKey(file)).forEach(file -> unknown.put(file.path(), file));
        for (LogFile file : listing.all().filter(keys::containsKey).toList()) {
            String key = Objects.requireNonNull(keys.get(file));
            boolean wasActive = key.equals(positions.activeKey());
            boolean hasLeftLog = listing.renamed().contains(file);
            LogFile copy = unknown.get(
                    wasActive && hasLeftLog
                            ? path
                            : path.resolveSibling(file.path().getFileName()));
            if (copy == null || keys.containsKey(copy) || wasActive != copy.equals(listing.active())) {
                continue;
            }
            try (TextFile original = file.open();
                    TextFile content = copy.open()) {
                Fingerprint all = Fingerprint.sample(original, Long.MAX_VALUE);
                if (all.isBeginningOf(content)) {
                    keys.remove(file);
                    keys.put(copy, key);
                    TailPosition position = positions.of(key);
                    // The copy may have more lines than a finished original.
                    positions.put(
                            key,
                            position.in(copy).with(position.state() == State.SKIPPED ? State.SKIPPED : State.READING));
                    if (!hasLeftLog) {
                        keys.put(file, positions.add(position.atEndOfCopy(file, all)));
                    }
                }
            } catch (TextFile.Unreadable e) {
                // The scan reports the file.
            }
        }
    }

    /**
     * Returns the key of a truncated or deleted file of which more was read than this sample of its copy covers, or null.
     * A program can still write to a file after it was copied or compressed.
     */
    @Nullable
    String longerOriginal(LogFile file, Fingerprint sample) {
        LogFile active = listing.active();
        for (String key : unassigned) {
            TailPosition position = positions.of(key);
            boolean isTruncated = active != null && position.file().id() == active.id();
            // A file with later lines and the same header was written after everything that has been read.
            boolean isEarlier = Version.of(file).writtenNs() <= position.file().writtenNs();
            boolean isCopy = isTruncated
                    ? sample.isDistinctive() || isEarlier
                    : sample.sharedWith(position.fingerprint()).isDistinctive();
            if (!position.isMissing()
                    && sample.length() < position.position()
                    && sample.agreesWith(position.fingerprint())
                    && isCopy) {
                return key;
            }
        }
        return null;
    }

    /**
     * Returns the file of which a rotated file is a complete or growing copy, or null. The original is about to be
     * truncated or deleted. Until then, the lines are read from the original.
     */
    @Nullable
    LogFile originalOf(LogFile file, TextFile content, Fingerprint sample) throws IOException {
        for (LogFile other : listing.all().toList()) {
            if (!other.equals(file) && !other.hasGzipName() && canBeCopy(file, content, sample, other)) {
                // The first compressed bytes do not yield any content yet.
                boolean isJustBegun = sample.length() == 0
                        && content.isIncomplete()
                        && file.written().compareTo(other.written()) >= 0;
                try (TextFile original = other.open()) {
                    if (!original.isCompressed()
                            && (isJustBegun || sample.isBeginningOf(original))
                            && !isLonger(file, content, other)) {
                        return other;
                    }
                } catch (TextFile.Unreadable e) {
                    // The lines can only be read from the copy.
                }
            }
        }
        return null;
    }

    /** The sample of a gzip file also fits an earlier, shorter version in a directory that was put aside. */
    private static boolean isLonger(LogFile file, TextFile content, LogFile other) throws IOException {
        return content.isCompressed()
                && !Objects.equals(file.path().getParent(), other.path().getParent())
                && !content.endsAt(other.size())
                && !content.isIncomplete();
    }

    /** Distinguishes a copy from an earlier file whose few lines were written again. */
    private boolean canBeCopy(LogFile file, TextFile content, Fingerprint sample, LogFile original) {
        if (original.equals(listing.active())) {
            return sample.isDistinctive()
                    || listing.rotated().stream()
                            .allMatch(other -> other.written().compareTo(file.written()) <= 0);
        }
        if (content.isCompressed()) {
            return sample.isDistinctive() || content.isIncomplete() || sample.length() == original.size();
        }
        // A move to another file system is a copy. Of two equal files, the one that has a position is the original.
        return !Objects.equals(file.path().getParent(), original.path().getParent())
                && !keys.containsKey(file)
                && (keys.containsKey(original) || file.size() < original.size())
                && file.written().compareTo(original.written()) >= 0;
    }
}
