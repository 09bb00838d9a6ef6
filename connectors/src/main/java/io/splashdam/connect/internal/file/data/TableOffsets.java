package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.data.FilePosition.Content;
import io.splashdam.connect.internal.file.data.FilePosition.State;
import io.splashdam.connect.internal.file.read.RecordSettings;
import io.splashdam.connect.internal.table.TableComparison;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.InputReview.Kind;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of data files with the rows of a table, except those of {@link TableComparison}. Owned by one thread.
 *
 * <pre>
 *   table-file:PATH   a {@link FilePosition} with the whole file, as the latest reading has found it. It is
 *                     READING while the rows of this file of a feed are being applied
 *   table-state       first               no reading has been completed
 *                     changing            the topic may not have all rows of these files
 *                     complete SETTINGS   the topic has the rows of these files, in this format
 *   table-revision    the latest change of a mirror since the first complete reading
 *   table-gone        the greatest path of a feed that has been read, and is gone
 *   table-lines-ended see {@link CutFiles}
 *   table-feed        the latest change of a feed. Its topic may have rows that the files do not have
 * </pre>
 */
public final class TableOffsets {
    private static final String FILE = "table-file:";
    private static final String STATE = "table-state";
    private static final String REVISION = "table-revision";
    private static final String FEED = "table-feed";
    private static final String GONE = "table-gone";
    private static final String FIRST = "first";
    private static final String CHANGING = "changing";

    private final DataFileOptions files;
    private final String complete;
    private final SortedMap<String, FilePosition> positions = new TreeMap<>(PathOrder::compare);
    private final Map<String, String> committed;
    private final WriterId writer;
    private final ForeignOffsets foreign;
    private final FilesPlace place;
    private final CutFiles cut;
    private @Nullable String state;
    private String gone;

    public TableOffsets(DataFileOptions files, Map<String, String> committed) throws IOException {
        this.files = files;
        this.complete = "complete " + RecordSettings.describe(files.format(), files.charset());
        this.committed = committed;
        this.state = committed.get(STATE);
        this.gone = committed.getOrDefault(GONE, "");
        this.writer = new WriterId(committed);
        this.foreign = new ForeignOffsets(files, committed, key -> committed.containsKey(STATE) && isOwn(key));
        this.place = new FilesPlace(files, committed);
        this.cut = new CutFiles(files, "table-", committed);
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            if (offset.getKey().startsWith(FILE)) {
                positions.put(offset.getKey().substring(FILE.length()), FilePosition.parse(offset.getValue()));
            }
        }
    }

    static boolean isState(String key) {
        return key.equals(STATE);
    }

    private static boolean isOwn(String key) {
        return key.startsWith("table-") || TableComparison.isOwn(key);
    }

    WriterId writer() {
        return writer;
    }

    /** Returns the positions of the latest reading. */
    SortedMap<String, FilePosition> positions() {
        return positions;
    }

    /** Returns the positions at the ends of the listed files. Reads the files whose stamps do not prove that they are unchanged. */
    SortedMap<String, FilePosition> measure(FileListing listing) throws IOException {
        SortedMap<String, FilePosition> present = new TreeMap<>(PathOrder::compare);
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

    /** Includes the fields of the paths, because a file has other rows when it is moved to another partition. */
    private List<Map.Entry<Content, Map<String, String>>> contents(SortedMap<String, FilePosition> all) {
        return all.entrySet().stream()
                .filter(file -> file.getValue().length() > 0)
                .map(file -> Map.entry(file.getValue().content(), files.fieldsOf(file.getKey())))
                .toList();
    }

    /** Returns true if the topic has all rows of the {@link #positions}. */
    boolean isComplete() {
        return complete.equals(state);
    }

    private boolean isFirstReading() {
        return state == null || state.equals(FIRST);
    }

    /** Returns why the source cannot continue. */
    List<String> edits() {
        boolean wasFeed = files.isMirror() && committed.containsKey(FEED);
        return wasFeed ? List.of(ForeignOffsets.formerFeed(files)) : foreign.edits();
    }

    /** Says so if these files are another copy than the one that was read. */
    List<String> otherCopy(FileListing listing) throws IOException {
        return place.hasMoved() ? place.otherCopy(differing(measure(listing)), positions, listing) : List.of();
    }

    public InputReview review(FileListing listing) throws IOException {
        List<String> obstacles = new ArrayList<>(foreign.obstacles());
        obstacles.addAll(listing.unfinishedJobs());
        obstacles.addAll(otherCopy(listing));
        obstacles.addAll(files.isMirror() ? cut.obstacles(listing, positions) : List.of());
        String revision = files.isMirror() ? committed.get(REVISION) : null;
        if (files.isMirror() && listing.files().isEmpty() && (state != null || !foreign.isEmpty())) {
            obstacles.add(new FileSelection(files).describeNothing());
        } else if (files.isMirror() && !isFirstReading()) {
            String pending = revision(measure(listing));
            revision = pending == null ? revision : pending;
        }
        return new InputReview(
                files.isMirror() ? Kind.MIRROR : Kind.KEYED_FEED,
                edits(),
                revision == null ? List.of() : List.of(revision),
                obstacles,
                listing.describe(),
                record -> foreign.isReplaced(record, writer),
                ForeignOffsets.identity(committed));
    }

    /** Describes how the files differ from the latest reading. Returns null if they do not. */
    private @Nullable String revision(SortedMap<String, FilePosition> present) {
        return FileListing.sentence(differing(present), "has other rows", "have other rows").stream()
                .findFirst()
                .orElse(null);
    }

    /** Returns the names of the files that were added, changed or deleted since the latest reading. */
    private SortedSet<String> differing(SortedMap<String, FilePosition> present) {
        if (hasSameContent(present)) {
            return new TreeSet<>();
        }
        SortedSet<String> names = new TreeSet<>(positions.keySet());
        names.addAll(present.keySet());
        names.removeIf(name -> contentOf(positions.get(name)).equals(contentOf(present.get(name))));
        return names;
    }

    private static Content contentOf(@Nullable FilePosition position) {
        return position == null ? Content.EMPTY : position.content();
    }

    /** Returns all offsets without revisions. The source still passes on the changes that it has not read yet. */
    public Map<String, String> accept(FileListing listing) throws IOException {
        Map<String, String> accepted = new HashMap<>(committed);
        accepted.remove(REVISION);
        if (files.isMirror()) {
            accepted.remove(FEED);
        }
        if (!foreign.isEmpty()) {
            accepted.keySet().removeIf(key -> !TableComparison.isOwn(key));
            accepted.putAll(ForeignOffsets.identity(committed));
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
        writer.store(output);
        if (state == null) {
            setState(FIRST, output);
        }
    }

    /**
     * Returns the files whose rows a reading applies. A feed leaves out an unchanged file if a newer one may have replaced its rows, and
     * cannot be applied after it.
     *
     * @throws QuestionException if a file has arrived too late, or is an older copy
     */
    List<DataFile> filesToRead(FileListing listing, SortedMap<String, FilePosition> present) throws IOException {
        expectNoOlderCopy(listing, present);
        Map<String, String> renamed = renamed(present);
        String latestGone = latestGone(present, renamed);
        boolean hasOtherFormat = !isComplete() && !isFirstReading() && !CHANGING.equals(state);
        if (files.isMirror() || hasOtherFormat || (latestGone.isEmpty() && !files.isInOrderOfArrival())) {
            return List.copyOf(listing.files());
        }
        List<DataFile> applied = new ArrayList<>();
        for (DataFile file : listing.files()) {
            FilePosition read = positions.get(renamed.getOrDefault(file.name(), file.name()));
            Content content = contentOf(present.get(file.name()));
            boolean isChanged = content.length() > 0 && !content.equals(contentOf(read));
            if (isChanged) {
                files.expectInOrder(file.name(), latestGone);
            }
            boolean follows = !applied.isEmpty() && !files.isInOrderOfArrival();
            if (isChanged || follows || (read != null && read.state() == State.READING)) {
                applied.add(file);
            }
        }
        return applied;
    }

    /** Only the time of a file tells a backup that was put back from an export that undoes a correction. */
    private void expectNoOlderCopy(FileListing listing, SortedMap<String, FilePosition> present) throws IOException {
        if (files.isMirror() || files.isInOrderOfArrival() || files.isInBucket()) {
            return;
        }
        for (DataFile file : listing.files()) {
            if (positions.get(file.name()) instanceof FilePosition read
                    && read.length() > 0
                    && file.size() > 0
                    && !read.content().equals(contentOf(present.get(file.name())))
                    // A time in the future could not be exceeded with touch.
                    && file.stamp().writtenNs()
                            < Math.min(read.stamp().writtenNs(), read.stamp().changedNs())) {
                throw new QuestionException(file.name()
                        + " is older than the version that has been read, so it would replace newer rows. Put the newest"
                        + " export back, or use touch if this file has the right rows");
            }
        }
    }

    /** Returns the earlier name of each file that has been renamed. */
    private Map<String, String> renamed(SortedMap<String, FilePosition> present) {
        Map<Content, String> absent = new HashMap<>();
        positions.forEach((name, read) -> {
            if (!present.containsKey(name)) {
                absent.put(read.content(), name);
            }
        });
        String latest = positions.isEmpty() ? gone : PathOrder.greater(gone, positions.lastKey());
        Map<String, String> renamed = new HashMap<>();
        present.forEach((name, position) -> {
            String earlier = positions.containsKey(name) ? null : absent.get(position.content());
            if (earlier != null && !files.bringsRowsBack(earlier, name, latest)) {
                renamed.put(name, earlier);
            }
        });
        return renamed;
    }

    private String latestGone(SortedMap<String, FilePosition> present, Map<String, String> renamed) {
        Set<String> earlierNames = Set.copyOf(renamed.values());
        return positions.entrySet().stream()
                .filter(read -> !present.containsKey(read.getKey()) && !earlierNames.contains(read.getKey()))
                .filter(read -> read.getValue().length() > 0)
                .map(Map.Entry::getKey)
                .reduce(gone, PathOrder::greater);
    }

    /** Called before the first changed row of some files is written. */
    void onChanging(
            FileListing listing, List<DataFile> applied, SortedMap<String, FilePosition> present, SourceOutput output)
            throws IOException {
        String latestGone = latestGone(present, renamed(present));
        if (!files.isMirror() && !latestGone.equals(gone)) {
            gone = latestGone;
            output.setOffset(GONE, gone);
        }
        SortedMap<String, FilePosition> begun = new TreeMap<>(present);
        if (!files.isMirror()) {
            applied.forEach(file ->
                    begun.computeIfPresent(file.name(), (_, read) -> read.advancedTo(read.content(), 1, false)));
        }
        if (!isFirstReading()) {
            String revision = revision(present);
            if (revision != null) {
                output.setOffset(files.isMirror() ? REVISION : FEED, revision);
            }
            setState(CHANGING, output);
        }
        update(begun, output);
        place.store(listing, output);
        for (DataFile file : applied) {
            cut.onRead(file, output);
        }
    }

    /** Called when the topic has all rows. */
    void onComplete(SourceOutput output) {
        SortedMap<String, FilePosition> finished = new TreeMap<>(positions);
        finished.replaceAll((_, read) -> read.advancedTo(read.content(), 1, true));
        update(finished, output);
        setState(complete, output);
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
