package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.connector.SourceConnector.Repeats;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses two files of a mirror that have the same event. It reads all files, so it is used only if {@link SeenIds} cannot show that a
 * line is new. Owned by the thread of the source.
 */
final class MirrorCheck {
    /** The column with the index of the last file that has had an id. */
    private static final int FILE = 0;

    private final DataFileOptions files;
    private final EventOffsets offsets;
    private @Nullable FileListing checked;
    private @Nullable String repetition;

    MirrorCheck(DataFileOptions files, EventOffsets offsets) {
        this.files = files;
        this.offsets = offsets;
    }

    /** Returns true if two listed files may have the same event, and the readers would count it twice. */
    // Each listing is another instance, and equals would compare all its files.
    @SuppressWarnings("ReferenceEquality")
    boolean isNeeded(FileListing listing) {
        return listing != checked
                && listing.byName().size() > 1
                && DataFileOptions.hasFields(files.format())
                && files.context().repeats() == Repeats.COUNT
                && !files.ids().columns().isEmpty()
                && !offsets.feed().lacksIds();
    }

    /**
     * Reads the listed files. If a line lacks the id, or a file repeats one, it records that the lines have no ids.
     *
     * @throws QuestionException if the lines have ids, and two files share one
     */
    void check(FileListing listing) throws IOException {
        List<DataFile> all = List.copyOf(listing.files());
        LineDigests line = files.lineDigests();
        repetition = null;
        try (DigestTable ids = new DigestTable(1)) {
            for (int i = 0; i < all.size(); i++) {
                int file = i;
                DataFileReader.readAll(
                        files,
                        all.get(file),
                        FilePosition.unread(all.get(file)),
                        record -> add(line.read(record), record, file, all, ids));
            }
        } catch (NewLines.UncheckedLine e) {
            offsets.feed().noteLackOfIds();
            return;
        }
        if (repetition != null) {
            throw new QuestionException(repetition + ", so the mirror would count this event twice. If a file is a"
                    + " copy, remove it. If the exports overlap, read them as a feed"
                    + PipelineRemedies.inJava("DataFiles.feed")
                    + ". If each line has to arrive, because the ids begin again or later files update rows, declare id=none"
                    + PipelineRemedies.inJava("withoutIds"));
        }
        checked = listing;
    }

    private void add(@Nullable Digest id, SourceRecord record, int file, List<DataFile> all, DigestTable ids) {
        long slot = id == null ? DigestTable.MISSING : ids.find(id);
        int earlier = slot == DigestTable.MISSING ? -1 : Math.toIntExact(ids.get(slot, FILE));
        if (id == null || earlier == file) {
            throw new NewLines.UncheckedLine();
        }
        if (earlier >= 0 && repetition == null) {
            repetition = all.get(file).name() + " " + FeedCheck.describe(record, "has the id of a line of") + " "
                    + all.get(earlier).name();
        }
        ids.set(ids.add(id), FILE, file);
    }
}
