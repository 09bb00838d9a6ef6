package io.splashdam.connect.file;

import io.splashdam.connect.file.FilePosition.Content;
import io.splashdam.state.remedy.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the offsets that were committed under the name of a source of data files, but by another type of source or
 * in the other mode. Only a {@link FileTail} that has read a single file can be continued. Immutable.
 */
final class ForeignOffsets {
    /** Up to this length, the samples of a {@link Fingerprint} cover all bytes. */
    private static final int COVERED_BYTES = 2 * Fingerprint.PIECE_BYTES;

    /**
     * The position of a {@link FileTail} in a selected file that has its samples.
     *
     * @param isVerified whether the bytes between the samples are known to be the same too
     */
    record Tail(DataFile file, FilePosition position, boolean isVerified) {}

    private final DataFiles files;
    private final Map<String, String> offsets;

    ForeignOffsets(DataFiles files, Map<String, String> offsets) {
        this.files = files;
        this.offsets = offsets;
    }

    /** Returns the failure of a source that cannot continue. */
    static IOException failure(List<String> edits) {
        return new IOException(String.join(", and ", edits) + ", so the source cannot continue; use "
                + Remedy.RECALCULATE + " to calculate the results from the present files, or " + Remedy.ACCEPT
                + " to keep the results and continue with later changes");
    }

    boolean isEmpty() {
        return offsets.isEmpty();
    }

    Set<String> keys() {
        return offsets.keySet();
    }

    private boolean isOfOtherMode() {
        return keys().stream().anyMatch(files.isTable() ? EventOffsets::isOwn : TableOffsets::isState);
    }

    /** Says why the source cannot continue. */
    String edit() {
        if (!isOfOtherMode()) {
            return "another type of source has written the topic of " + files.pattern();
        }
        return files.pattern()
                + (files.isTable()
                        ? " was read as events and is now read as a table"
                        : " was read as a table and is now read as events");
    }

    /** Says that the topic may have more than the files, unless they are known to contain all that was read. */
    List<String> losses(@Nullable Tail tail) {
        return isEmpty() || isOfOtherMode() || tail != null
                ? List.of()
                : List.of("the records of an earlier source may be missing in " + files.pattern());
    }

    /** Returns null unless a {@link FileTail} has read nothing but the beginning of one of the files. */
    @Nullable
    Tail tail(FileListing listing) throws IOException {
        List<String> keys =
                keys().stream().filter(key -> !LogPositions.isProperty(key)).toList();
        // FileTail appends a tab and a number to the path for the files after the first one.
        if (keys.size() != 1 || keys.size() == offsets.size() || keys.get(0).contains("\t")) {
            return null;
        }
        String path = keys.get(0);
        TailPosition read = LogPositions.parse(path, offsets).all().get(path);
        Path wanted = Path.of(path).toAbsolutePath().normalize();
        for (DataFile file : listing.files()) {
            if (read != null
                    && Path.of(file.name()).toAbsolutePath().normalize().equals(wanted)) {
                return tail(file, read);
            }
        }
        return null;
    }

    private @Nullable Tail tail(DataFile file, TailPosition read) throws IOException {
        try (TextFile text = TextFile.open(file.path())) {
            ContentChecksum checksum = new ContentChecksum();
            boolean hasSamples = read.position() == 0 || read.fingerprint().isBeginningOf(text);
            if (!hasSamples || !checksum.advanceTo(text, read.position())) {
                return null;
            }
            FilePosition position = FilePosition.unread(file)
                    .advancedTo(Content.of(checksum), read.line(), text.endsAt(read.position()));
            boolean isUntouched = read.file().size() == file.size()
                    && read.file().writtenNs() == file.stamp().writtenNs();
            boolean isVerified = (isUntouched || read.position() <= COVERED_BYTES)
                    && TextFileReader.verify(text, position.content(), files.charset()) != null;
            return new Tail(file, read.position() == 0 ? position : position.withRecords(), isVerified);
        }
    }
}
