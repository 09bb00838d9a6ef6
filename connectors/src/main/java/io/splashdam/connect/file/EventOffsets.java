package io.splashdam.connect.file;

import io.splashdam.connect.file.DataFileReader.Result;
import io.splashdam.connect.file.ForeignOffsets.Tail;
import io.splashdam.pipeline.InputReview;
import io.splashdam.pipeline.RetriableFailure;
import io.splashdam.pipeline.SourceOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the source offsets of data files with events. Owned by one thread.
 *
 * <pre>
 *   event-file:PATH   a {@link FilePosition}; it stays when the file is deleted
 *   event-loss        why the topic may have more than the files, after the offsets of another source were accepted
 * </pre>
 */
final class EventOffsets {
    private static final String FILE = "event-file:";
    private static final String LOSS = "event-loss";
    private static final int SKIPPED_BYTES_PER_READ = 1 << 20;

    private final DataFiles files;
    private final Map<String, FilePosition> positions = new HashMap<>();
    private final Map<String, @Nullable String> changes = new HashMap<>();
    private final List<String> earlierLosses = new ArrayList<>();
    private ForeignOffsets foreign;

    EventOffsets(DataFiles files, Map<String, String> committed) throws IOException {
        this.files = files;
        Map<String, String> others = new HashMap<>();
        for (Map.Entry<String, String> offset : committed.entrySet()) {
            if (offset.getKey().startsWith(FILE)) {
                positions.put(offset.getKey().substring(FILE.length()), FilePosition.parse(offset.getValue()));
            } else if (offset.getKey().equals(LOSS)) {
                earlierLosses.add(offset.getValue());
            } else {
                others.put(offset.getKey(), offset.getValue());
            }
        }
        this.foreign = new ForeignOffsets(files, others);
    }

    static boolean isOwn(String key) {
        return key.startsWith(FILE) || key.equals(LOSS);
    }

    /** Returns an offset as the console shows it, or an empty string if it is not the position in a file of events. */
    static String describe(String key, String offset, String unit) {
        try {
            return key.startsWith(FILE)
                    ? key.substring(FILE.length()) + ", " + unit + " "
                            + FilePosition.parse(offset).line()
                    : "";
        } catch (IOException e) {
            // The source reports this when it is opened.
            return "";
        }
    }

    /** Takes over the position of a {@link FileTail}. Fails if there are other foreign offsets. */
    void adoptForeign(FileListing listing) throws IOException {
        if (foreign.isEmpty()) {
            return;
        }
        Tail tail = foreign.tail(listing);
        if (tail == null || !tail.isVerified()) {
            throw ForeignOffsets.failure(List.of(foreign.edit()));
        }
        put(tail.file().name(), tail.position());
        foreign.keys().forEach(key -> changes.put(key, null));
        foreign = new ForeignOffsets(files, Map.of());
    }

    FileComparison compare(FileListing listing, GrowingFiles growing) throws IOException {
        return new FileComparison(files, positions, listing, growing);
    }

    InputReview review(FileListing listing) throws IOException {
        FileComparison comparison = compare(listing, new GrowingFiles(files));
        Tail tail = foreign.tail(listing);
        List<String> edits = new ArrayList<>(comparison.edits());
        if (!foreign.isEmpty() && (tail == null || !tail.isVerified())) {
            edits.add(foreign.edit());
        }
        List<String> losses = new ArrayList<>(comparison.losses());
        losses.addAll(earlierLosses);
        losses.addAll(foreign.losses(tail));
        return new InputReview(edits, List.of(), losses, listing.describe());
    }

    /** Returns all offsets with which the edited files continue at their ends. */
    Map<String, String> accept(FileListing listing) throws IOException {
        Tail tail = foreign.tail(listing);
        if (tail != null) {
            // The comparison does not trust the stamp of an excluded file, and so notices an extended last line.
            positions.put(tail.file().name(), tail.position().excluded());
        }
        FileComparison comparison = compare(listing, new GrowingFiles(files));
        Map<String, FilePosition> accepted = new HashMap<>(comparison.positions());
        boolean skipsAll = !foreign.isEmpty() && tail == null;
        for (DataFile file : listing.files()) {
            if (skipsAll || comparison.edited().contains(file.name())) {
                accepted.put(file.name(), endOf(file));
            }
        }
        comparison.deselected().forEach(name -> accepted.computeIfPresent(name, (key, read) -> read.excluded()));
        Map<String, String> offsets = new HashMap<>();
        accepted.forEach((name, position) -> offsets.put(FILE + name, position.toString()));
        earlierLosses.forEach(loss -> offsets.put(LOSS, loss));
        foreign.losses(tail).forEach(loss -> offsets.put(LOSS, loss));
        return offsets;
    }

    /** Reads the whole file, because the number of its last line depends on its format. */
    private FilePosition endOf(DataFile file) throws IOException {
        try (DataFileReader reader = DataFileReader.open(files.once(), file, FilePosition.unread(file), true)) {
            Result result = Result.MORE;
            while (reader != null && result == Result.MORE) {
                result = reader.read(CountingOutput.discarding(), SKIPPED_BYTES_PER_READ);
            }
            if (reader == null || result == Result.CHANGED) {
                throw new RetriableFailure(file.name() + " is being rewritten; try again when it is complete", null);
            }
            return reader.position().withRecords();
        }
    }

    @Nullable
    FilePosition of(String name) {
        return positions.get(name);
    }

    void put(String name, FilePosition position) {
        if (!position.equals(positions.put(name, position))) {
            changes.put(FILE + name, position.toString());
        }
    }

    /** Replaces all positions by those of a comparison that has found no edits. */
    void update(FileComparison comparison) {
        for (String name : List.copyOf(positions.keySet())) {
            if (!comparison.positions().containsKey(name)) {
                positions.remove(name);
                changes.put(FILE + name, null);
            }
        }
        comparison.positions().forEach(this::put);
    }

    boolean hasChanges() {
        return !changes.isEmpty();
    }

    /** Passes the offsets that have changed to the next commit. */
    void store(SourceOutput output) {
        changes.forEach(output::setOffset);
        changes.clear();
    }
}
