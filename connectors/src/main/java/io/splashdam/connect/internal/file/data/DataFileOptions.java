package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.internal.format.PathFields;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import io.splashdam.pipeline.internal.row.ReadTopic;
import io.splashdam.pipeline.internal.row.TopicReaders;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings of {@code DataFiles} for one source or review, and the rules that follow from them. Immutable.
 *
 * @param path the file, or the directory below which the files are
 * @param glob null selects the file, or the files directly in the directory
 * @param folder the folder to which a feed moves the files that it has read; null if they stay
 * @param moveTarget the location of {@code folder}
 */
public record DataFileOptions(
        Path path,
        Location location,
        @Nullable String glob,
        boolean isMirror,
        @Nullable Path folder,
        @Nullable Location moveTarget,
        FileFormat format,
        @Nullable Charset charset,
        int maxRecordBytes,
        long settleMs,
        boolean hasHivePartitioning,
        @Nullable String fileNameField,
        EventIds ids,
        boolean isInOrderOfArrival,
        InstantSource clock,
        SourceConnector.Context context) {
    /** A service waits this many times {@code settle.ms} for a writer that seems to have paused. */
    private static final int PATIENCE_FACTOR = 10;

    /** Even with {@code settle.ms=0}, a line that is being written must not count as complete. */
    private static final long MIN_LAST_LINE_WAIT_MS = 1000;

    /** Returns the fields that the path of a file gives to its records. */
    Map<String, String> fieldsOf(String name) {
        Map<String, String> fields = new LinkedHashMap<>(folderFieldsOf(name));
        if (fileNameField != null && hasFields(format)) {
            List<String> names = namesIn(name);
            fields.put(fileNameField, names.getLast());
        }
        return fields;
    }

    private Map<String, String> folderFieldsOf(String name) {
        List<String> names = namesIn(name);
        return PathFields.inFolders(
                hasHivePartitioning && hasFields(format) ? names.subList(0, names.size() - 1) : List.of());
    }

    private List<String> namesIn(String name) {
        return List.of(name.replace(path.getFileSystem().getSeparator(), "/").split("/", -1));
    }

    static boolean hasFields(FileFormat format) {
        return format instanceof CsvLines || format instanceof JsonLines || format instanceof ParquetRows;
    }

    /** Returns true if a line may be skipped because its event is known. A whole file is its own event, unless an id is declared. */
    boolean comparesLines() {
        return !isMirror && ids.rule() != EventIds.Rule.NONE && (ids.isDeclared() || !(format instanceof WholeFiles));
    }

    TopicReaders readers() {
        return ReadTopic.readersOf(context.history());
    }

    LineDigests lineDigests() {
        return new LineDigests(ids, format, fileNameField);
    }

    /**
     * Returns normally unless a feed would replace rows with those of a file that precedes one it has read.
     *
     * @param latest the greatest path that has been read, and that will not be read again
     */
    void expectInOrder(String name, String latest) throws IOException {
        if (!isMirror && !isInOrderOfArrival && PathOrder.compare(name, latest) < 0) {
            throw new QuestionException(
                    name + " has arrived after " + latest + ", although its path comes first, so it would"
                            + " replace newer rows. Remove it, or rename it if its rows are the newest. If the file that arrives last"
                            + " always has the newest rows, declare order=arrival"
                            + PipelineRemedies.inJava("inOrderOfArrival"));
        }
    }

    /** Returns false if a file has other records than one with the same content had under an earlier name. */
    boolean mayBeRenamed(String earlierName, DataFile file) {
        // A feed has delivered the records of a renamed file, whatever name they carry.
        return isMirror
                ? fieldsOf(earlierName).equals(fieldsOf(file.name()))
                : isInFolder(file.location()) || folderFieldsOf(earlierName).equals(folderFieldsOf(file.name()));
    }

    /**
     * Returns true if a file is newer than the latest one, although it equals an earlier one. A price can return to that of Monday.
     *
     * @param latest the greatest path that has been read
     */
    boolean bringsRowsBack(String earlierName, String name, String latest) {
        return isInOrderOfArrival
                ? !latest.isEmpty() && !isInFolder(location.parse(name))
                : PathOrder.compare(earlierName, latest) < 0 && PathOrder.compare(name, latest) > 0;
    }

    /** Returns how long a service waits for a writer that seems to have paused. */
    long patienceMs() {
        return PATIENCE_FACTOR * settleMs;
    }

    /** Returns true if a last line without a line end is a record of a file of events. */
    boolean readsLastLine(DataFile file) {
        return isOnce()
                || readsSettledFiles()
                || isInBucket()
                || file.quietMs() >= Math.max(patienceMs(), MIN_LAST_LINE_WAIT_MS);
    }

    boolean isOnce() {
        return context.isOnce();
    }

    /** A feed that moves its files passes on all their rows, because it has no earlier files to compare them with. */
    public boolean isTable() {
        return context.isTable() && folder == null;
    }

    /** Returns true if the files are objects, which appear whole and never grow. */
    boolean isInBucket() {
        return location instanceof BucketLocation;
    }

    /** Returns the location of the {@link #folder}, which must be set. */
    Location folderLocation() {
        return Objects.requireNonNull(moveTarget);
    }

    boolean isInFolder(Location file) {
        return moveTarget != null && file.relativeTo(moveTarget) != null;
    }

    /** Returns true if a service reads a file only when it has settled, and then takes it as complete. */
    boolean readsSettledFiles() {
        return folder != null || format instanceof WholeFiles;
    }

    /** Returns the path with its glob. */
    public String pattern() {
        return pattern(location, glob);
    }

    /** Returns a location with a glob. */
    public static String pattern(Location location, @Nullable String glob) {
        String start = location.normalized();
        if (glob == null) {
            return start.isEmpty() ? "." : start;
        }
        return start.isEmpty() ? glob : start + "/" + glob;
    }
}
