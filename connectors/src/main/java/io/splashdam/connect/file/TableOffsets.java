package io.splashdam.connect.file;

import io.splashdam.connect.file.FilePosition.Content;
import io.splashdam.connect.file.FilePosition.State;
import io.splashdam.connect.file.ForeignOffsets.Tail;
import io.splashdam.connect.table.TableComparison;
import io.splashdam.pipeline.InputReview;
import io.splashdam.pipeline.SourceOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of data files with the rows of a table, except those of {@link TableComparison}. Owned by one thread.
 *
 * <pre>
 *   table-file:PATH   a {@link FilePosition} with the whole file, as the latest reading has found it
 *   table-state       first               no reading has been completed
 *                     changing            the topic may not have all rows of these files
 *                     complete SETTINGS   the topic has the rows of these files, in this format
 *   table-revision    the latest change since the first complete reading
 * </pre>
 */
final class TableOffsets {
    private static final String FILE = "table-file:";
    private static final String STATE = "table-state";
    private static final String REVISION = "table-revision";
    private static final String FIRST = "first";
    private static final String CHANGING = "changing";

    private final DataFiles files;
    private final String complete;
    private final SortedMap<String, FilePosition> positions = new TreeMap<>();
    private final @Nullable String committedRevision;
    private @Nullable String state;
    private ForeignOffsets foreign;

    TableOffsets(DataFiles files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.complete = "complete " + RecordSettings.describe(files.format(), files.charset());
        this.state = committed.get(STATE);
        this.committedRevision = committed.get(REVISION);
        Map<String, String> others = new HashMap<>();
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            String key = offset.getKey();
            if (key.startsWith(FILE)) {
                positions.put(key.substring(FILE.length()), FilePosition.parse(offset.getValue()));
            } else if (state == null || !isOwn(key)) {
                others.put(key, offset.getValue());
            }
        }
        this.foreign = new ForeignOffsets(files, others);
    }

    static boolean isState(String key) {
        return key.equals(STATE);
    }

    private static boolean isOwn(String key) {
        return key.equals(STATE) || key.equals(REVISION) || TableComparison.isOwn(key);
    }

    /** Returns the positions of the latest reading. */
    SortedMap<String, FilePosition> positions() {
        return positions;
    }

    /** Returns the positions at the ends of the listed files. Reads the files whose stamps do not prove that they are unchanged. */
    SortedMap<String, FilePosition> measure(FileListing listing) throws IOException {
        SortedMap<String, FilePosition> present = new TreeMap<>();
        for (DataFile file : listing.files()) {
            FilePosition position = positions.get(file.name());
            if (position == null || !position.isUnchanged(file)) {
                position = FilePosition.unread(file).advancedTo(Content.stored(file, file.size()), 1, true);
            }
            present.put(file.name(), position);
        }
        return present;
    }

    /** Returns true if the files have the same content in the same order as at the latest reading, whatever their names are. */
    boolean hasSameContent(SortedMap<String, FilePosition> present) {
        return contents(present).equals(contents(positions));
    }

    private static List<Content> contents(SortedMap<String, FilePosition> all) {
        return all.values().stream()
                .map(FilePosition::content)
                .filter(content -> content.length() > 0)
                .toList();
    }

    /** Returns true if the topic has all rows of the {@link #positions}. */
    boolean isComplete() {
        return complete.equals(state);
    }

    private boolean isFirstReading() {
        return state == null || state.equals(FIRST);
    }

    /** Returns true if the offsets are those of a {@link FileTail} that has written all rows. Fails for other foreign offsets. */
    boolean continuesTail(FileListing listing) throws IOException {
        if (!foreign.isEmpty() && !hasAllRows(foreign.tail(listing), listing)) {
            throw ForeignOffsets.failure(List.of(foreign.edit()));
        }
        return !foreign.isEmpty();
    }

    private static boolean hasAllRows(@Nullable Tail tail, FileListing listing) {
        return tail != null
                && tail.isVerified()
                && tail.position().state() == State.FINISHED
                && listing.files().size() == 1;
    }

    InputReview review(FileListing listing) throws IOException {
        Tail tail = foreign.tail(listing);
        List<String> edits = foreign.isEmpty() || hasAllRows(tail, listing) ? List.of() : List.of(foreign.edit());
        List<String> revisions = committedRevision == null ? List.of() : List.of(committedRevision);
        if (listing.files().isEmpty()) {
            boolean hasRead = state != null || !foreign.isEmpty();
            List<String> losses = hasRead ? List.of(new FileSelection(files).describeNothing()) : List.of();
            return new InputReview(edits, revisions, losses, listing.describe());
        }
        String pending = isFirstReading() ? null : revision(measure(listing));
        return new InputReview(
                edits, pending == null ? revisions : List.of(pending), foreign.losses(tail), listing.describe());
    }

    /** Describes how the files differ from the latest reading. Returns null if they do not. */
    private @Nullable String revision(SortedMap<String, FilePosition> present) {
        if (hasSameContent(present)) {
            return null;
        }
        SortedSet<String> names = new TreeSet<>(positions.keySet());
        names.addAll(present.keySet());
        names.removeIf(name -> contentOf(positions.get(name)).equals(contentOf(present.get(name))));
        return FileListing.sentence(names, "has other rows", "have other rows").get(0);
    }

    private static Content contentOf(@Nullable FilePosition position) {
        return position == null ? Content.EMPTY : position.content();
    }

    /** Returns all offsets without revisions. The source still passes on the changes that it has not read yet. */
    Map<String, String> accept(FileListing listing, Map<String, String> committed) throws IOException {
        Map<String, String> accepted = new HashMap<>(committed);
        accepted.remove(REVISION);
        if (!foreign.isEmpty() && !hasAllRows(foreign.tail(listing), listing)) {
            accepted.keySet().removeIf(key -> !TableComparison.isOwn(key));
            accepted.put(STATE, FIRST);
        } else if (!isFirstReading() && !listing.files().isEmpty()) {
            SortedMap<String, FilePosition> present = measure(listing);
            accepted.put(STATE, hasSameContent(present) ? Objects.requireNonNull(state) : CHANGING);
            accepted.keySet().removeIf(key -> key.startsWith(FILE));
            present.forEach((name, position) -> accepted.put(FILE + name, position.toString()));
        }
        return accepted;
    }

    /** Called before a reading sets any other offset. */
    void onReading(SourceOutput output) {
        if (state == null) {
            setState(FIRST, output);
        }
    }

    /** Called before the first changed row of these files is written. */
    void onChanging(SortedMap<String, FilePosition> present, SourceOutput output) {
        if (!isFirstReading()) {
            String revision = revision(present);
            if (revision != null) {
                output.setOffset(REVISION, revision);
            }
            setState(CHANGING, output);
        }
        update(present, output);
    }

    /** Called when the topic has all rows. */
    void onComplete(SourceOutput output) {
        setState(complete, output);
        foreign.keys().forEach(key -> output.setOffset(key, null));
        foreign = new ForeignOffsets(files, Map.of());
    }

    /** Records the names, contents and stamps of the files. */
    void update(SortedMap<String, FilePosition> present, SourceOutput output) {
        for (String name : List.copyOf(positions.keySet())) {
            if (!present.containsKey(name)) {
                positions.remove(name);
                output.setOffset(FILE + name, null);
            }
        }
        present.forEach((name, position) -> {
            if (!position.equals(positions.put(name, position))) {
                output.setOffset(FILE + name, position.toString());
            }
        });
    }

    private void setState(String next, SourceOutput output) {
        state = next;
        output.setOffset(STATE, next);
    }
}
