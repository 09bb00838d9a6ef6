package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files of a listing with the positions of a source of events. An instance is used for one listing.
 *
 * <ol>
 *   <li>A file keeps the position of its path if it still begins with the content that was read.
 *   <li>Another file takes the longest remaining position with whose content it begins. It has been renamed.
 *   <li>The file of each position that is left has been edited, is no longer selected, or has been deleted.
 * </ol>
 */
final class FileComparison {
    private final DataFileOptions files;
    private final GrowingFiles growing;
    private final String lastPath;
    private final SortedMap<String, FilePosition> positions = new TreeMap<>();
    private final SortedMap<String, FilePosition> unassigned = new TreeMap<>();
    private final SortedSet<String> edited = new TreeSet<>();
    private final SortedSet<String> replaced = new TreeSet<>();
    private final SortedSet<String> deselected = new TreeSet<>();
    private final SortedSet<String> deleted = new TreeSet<>();

    /** The names of the positions that were unassigned before renamed files were identified. */
    private final Map<Content, List<String>> namesByContent = new HashMap<>();

    private final SortedSet<Long> lengths = new TreeSet<>();
    private long checkedBytes;

    /**
     * @param isRereading true if the files that have a position are read again, even if they begin like a file that is gone
     * @param lastPath the greatest path that has delivered rows which replace earlier ones, or an empty text
     */
    FileComparison(
            DataFileOptions files,
            Map<String, FilePosition> known,
            FileListing listing,
            GrowingFiles growing,
            boolean isRereading,
            String lastPath)
            throws IOException {
        this.files = files;
        this.growing = growing;
        this.lastPath = lastPath;
        known.forEach((name, position) -> {
            // A file that has given no records may change or vanish without an effect on the results.
            if (position.hasRecords()) {
                unassigned.put(name, position);
            }
        });
        List<DataFile> others = new ArrayList<>();
        for (DataFile file : listing.files()) {
            FilePosition own = known.get(file.name());
            boolean isFirstChoice = own != null && (own.hasRecords() || own.isUnchanged(file) || isRereading);
            if (own != null && isFirstChoice && assign(file, own)) {
                unassigned.remove(file.name());
            } else {
                others.add(file);
            }
        }
        if (!others.isEmpty()) {
            unassigned.forEach((name, position) -> {
                lengths.add(position.length());
                namesByContent
                        .computeIfAbsent(position.content(), any -> new ArrayList<>())
                        .add(name);
            });
        }
        for (DataFile file : others) {
            identify(file, known.get(file.name()));
        }
        for (Map.Entry<String, FilePosition> left : unassigned.entrySet()) {
            classify(left.getKey(), left.getValue(), listing);
        }
    }

    private void identify(DataFile file, @Nullable FilePosition own) throws IOException {
        String earlierName = earlierName(file);
        FilePosition moved = earlierName == null ? null : unassigned.remove(earlierName);
        if (moved != null && !assign(file, moved)) {
            // The last line has been extended.
            positions.put(file.name(), moved);
            edited.add(file.name());
        } else if (moved == null && own != null && !own.hasRecords() && !assign(file, own)) {
            positions.put(file.name(), FilePosition.unread(file));
        }
    }

    /** Gives a position to a file, and returns true, if the file can be continued there. */
    private boolean assign(DataFile file, FilePosition position) throws IOException {
        FilePosition verified = position.isUnchanged(file) ? position : verify(file, position);
        if (verified != null) {
            positions.put(file.name(), verified);
        }
        return verified != null;
    }

    private @Nullable FilePosition verify(DataFile file, FilePosition position) throws IOException {
        FilePosition resumed = growing.resume(file, position);
        return resumed != null ? resumed : verifyAll(file, position);
    }

    private @Nullable FilePosition verifyAll(DataFile file, FilePosition position) throws IOException {
        checkedBytes += Math.min(position.length(), file.size());
        boolean wasFinished = position.state() == State.FINISHED;
        if (!(files.format() instanceof RecordFormat)) {
            if (position.length() == 0) {
                return position.in(file, file.size() == 0);
            }
            boolean isSame = file.size() == position.length()
                    && Content.stored(file, file.size()).equals(position.content());
            return isSame ? position.in(file, wasFinished) : null;
        }
        try (TextFile text = TextFile.open(file.location())) {
            ContentChecksum checksum = TextFileReader.verify(text, position.content(), files);
            if (checksum == null) {
                return null;
            }
            growing.remember(file, text, checksum);
            // A damaged compressed file has no proper end, but must not be rejected a second time.
            boolean isRejected =
                    text.isCompressed() && wasFinished && position.stamp().equals(file.stamp());
            return position.in(file, isRejected || text.endsAt(position.length()));
        }
    }

    /** Returns the name of the longest unassigned position with whose content a file begins. Reads the file at most once. */
    private @Nullable String earlierName(DataFile file) throws IOException {
        if (unassigned.isEmpty()) {
            return null;
        }
        if (!(files.format() instanceof RecordFormat)) {
            boolean mayBeKnown = lengths.contains(file.size());
            checkedBytes += mayBeKnown ? file.size() : 0;
            return mayBeKnown ? nameWith(Content.stored(file, file.size()), file) : null;
        }
        List<String> found = new ArrayList<>();
        ContentChecksum checksum = new ContentChecksum();
        try (TextFile text = TextFile.open(file.location())) {
            checksum.advanceThrough(
                    text,
                    text.isCompressed() ? lengths : lengths.headSet(file.size() + 1),
                    () -> Optional.ofNullable(nameWith(Content.of(checksum), file))
                            .ifPresent(found::add));
        }
        checkedBytes += checksum.length();
        return found.isEmpty() ? null : found.getLast();
    }

    private @Nullable String nameWith(Content content, DataFile file) {
        return namesByContent.getOrDefault(content, List.of()).stream()
                .filter(name -> content.length() > 0 && unassigned.containsKey(name) && files.mayBeRenamed(name, file))
                .filter(name -> !files.bringsRowsBack(name, file.name(), lastPath))
                .findFirst()
                .orElse(null);
    }

    private void classify(String name, FilePosition position, FileListing listing) throws IOException {
        if (positions.containsKey(name)) {
            replaced.add(name);
            return;
        }
        positions.put(name, position);
        if (listing.byName().containsKey(name)) {
            edited.add(name);
        } else if (files.isMirror() && position.state() != State.EXCLUDED) {
            (files.location().parse(name).isFile() ? deselected : deleted).add(name);
        }
    }

    /** Returns the positions under the present names of their files, including deleted files. New files have none. */
    SortedMap<String, FilePosition> positions() {
        return positions;
    }

    /** Returns the names of the selected files that cannot be continued. */
    SortedSet<String> edited() {
        return edited;
    }

    /** Returns the names of the files of a mirror that have been deleted, or are no longer selected. */
    SortedSet<String> absent() {
        SortedSet<String> absent = new TreeSet<>(deleted);
        absent.addAll(deselected);
        return absent;
    }

    /** Returns the names of all files that {@link #edits} describes. */
    SortedSet<String> differing() {
        SortedSet<String> differing = absent();
        differing.addAll(edited);
        differing.addAll(replaced);
        return differing;
    }

    /** Returns the approximate number of bytes that had to be read. */
    long checkedBytes() {
        return checkedBytes;
    }

    /** Describes the changes that a mirror cannot pass on. */
    List<String> edits() {
        List<String> edits = new ArrayList<>(FileListing.sentence(edited, "was edited", "were edited"));
        edits.addAll(FileListing.sentence(replaced, "was replaced by another file", "were replaced by other files"));
        String selection = " no longer selected by " + files.pattern();
        edits.addAll(FileListing.sentence(deselected, "is" + selection, "are" + selection));
        edits.addAll(FileListing.sentence(deleted, "was deleted", "were deleted"));
        return edits;
    }
}
