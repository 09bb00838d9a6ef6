package io.splashdam.connect.file;

import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.format.WholeFiles;
import io.splashdam.connect.internal.file.data.BinaryColumns;
import io.splashdam.connect.internal.file.data.DataFileOptions;
import io.splashdam.connect.internal.file.data.EventFileSource;
import io.splashdam.connect.internal.file.data.EventIds;
import io.splashdam.connect.internal.file.data.EventOffsets;
import io.splashdam.connect.internal.file.data.EventReview;
import io.splashdam.connect.internal.file.data.FileSelection;
import io.splashdam.connect.internal.file.data.FileWatch;
import io.splashdam.connect.internal.file.data.LineDigests;
import io.splashdam.connect.internal.file.data.ParquetFile;
import io.splashdam.connect.internal.file.data.TableFileSource;
import io.splashdam.connect.internal.file.data.TableOffsets;
import io.splashdam.connect.internal.file.read.PathAndGlob;
import io.splashdam.connect.internal.file.read.RecordSettings;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.RereadableSourceConnector;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads data files exactly once, in the order of their paths. Appended lines and new files arrive in both of its forms.
 *
 * <pre>{@code
 * DataFiles.mirror("shops.csv").as(CsvLines.of("id"))
 * DataFiles.feed("orders/*.parquet").as(ParquetRows.of("id"))
 * }</pre>
 *
 * <p>The files of a {@linkplain #mirror(String) mirror} are the whole truth, so the results follow each edit and each deletion.
 * The files of a {@linkplain #feed(String) feed} deliver records and may forget them, so the results keep all that was delivered.
 * Use {@link LogFiles} for a log that rotates. Names that begin with a dot or an underscore, and those of unfinished uploads, such as
 * {@code *.tmp} and {@code *.part}, are ignored.
 *
 * <p>A file is recognized by a checksum of all that was read, so it may be renamed or compressed. Links to folders are
 * followed, and each file is read once. A value in a folder such as {@code region=north} is percent-decoded.
 *
 * <p>When a feed compares two lines, the order of columns, the spelling of their names, empty fields and the field with
 * the file's name do not count. The ids {@code 0001} and {@code 1} are one id, whose other spelling is a correction.
 * A line that lacks a column of a declared id is rejected. Without a declared id, a
 * single file that only grows may repeat any line. From the second file on, a column {@code id} is the id, unless a
 * line has lacked it or a file has repeated one of its values. If the lines have ids, the source stops at a line
 * without an id, and at an id that occurs twice in a file. Otherwise it stops at an overwritten file, and at a new file
 * that repeats a line, an id or a key that has been unique. It also stops if an overwritten file has held records that
 * have expired. If two lines of an event have different columns, and only applications read the topic, only the key and the
 * fields of their classes are compared.
 *
 * <p>A mirror of events stops at a line with the id of a line in another file, unless a line lacks the id, or a file repeats one. It
 * does not compare the files if only tables, sinks that upsert, or {@code deduplicate} read the topic.
 *
 * <p>The last row of a CSV file is rejected as a row of totals if it is the only one without a key, or the only one with an empty
 * column {@code id}. With a declared id, only the columns of that id count. With {@code withoutIds()}, each row is data.
 * So is a row that a service reads from a file that has grown within {@code settle.ms}.
 *
 * <p>For a table, a bad line stops the source before it changes a row, unless bad records are skipped. A feed that
 * moves its files passes on all their rows. A service waits for a file of a mirror that has become empty, and for an
 * incomplete compressed or Parquet file. It reads a new file that keeps growing after ten times {@code settle.ms}.
 *
 * <p>A file counts as deleted if {@code path} stops selecting it. It counts as deleted and new if both its path and its
 * content change, or if the fields from its path change. A Parquet file with other bytes counts as edited, and so does
 * a last line that was read and then gets more text. A line that has not been read may be corrected at any time.
 *
 * <p>A mirror can become a feed at any time. The reverse counts as an edit if the files have changed, and so does a
 * switch between events and a table. If you change a source {@code log} to a mirror, the mirror replaces all records of
 * the topic, also those of other producers.
 *
 * <p>With {@code withoutIds()}, only the further lines arrive if an overwritten file begins with all its earlier lines.
 * If only tables, sinks that upsert, or {@code deduplicate} read the topic, new files are not compared unless you
 * declare the id. The period of {@code deduplicate} must then cover the overlap of the files. Serial ids need about one
 * byte each in the index, as long as none has returned.
 *
 * <p>If events look up the rows of a mirror, a run recalculates when the changes would alter their results. A feed for
 * a table or for a sink that upserts stops at a file whose path precedes one that has been read, unless it can read
 * both again.
 *
 * <p>A directory stands for the files directly in it. The other ignored endings are {@code .temp}, {@code .partial},
 * {@code .filepart}, {@code .crdownload}, {@code .download}, {@code .uploading}, {@code .writing}, {@code .swp},
 * {@code .swx}, {@code .lock} and {@code ~}. A folder with the value {@code __HIVE_DEFAULT_PARTITION__} gives null. A
 * row whose field differs from its folder is rejected. A bounded run can fail while Spark's {@code _temporary} is in
 * the folder of a mirror.
 *
 * <p>A service waits ten times {@code settle.ms} for an edit, a deletion, or a last line without a line end. A service
 * checks earlier content for edits at 100 MB/s. In a file of events with more than 1 MiB, appended lines can therefore
 * arrive before an edit is found.
 *
 * <p>In an inbox, a service reads a file after {@code settle.ms}, including an unfinished last line. If an upload
 * continues in one of the last 200 moved files, the source warns and reads the rest. That requires both folders on one
 * file system.
 *
 * <p>A source can continue on another machine. If a file of a mirror or a table differs there, it counts as an edit
 * only if it is newer than the last reading. Otherwise the source stops until you replace the file, or confirm it with
 * {@code touch}.
 *
 * <p>A damaged compressed file is rejected after its last whole line. A skipped JSON object with an unclosed quote or
 * brace takes the rest of its line with it. In Parquet, bytes arrive as hexadecimal digits with PostgreSQL's prefix,
 * and Spark's {@code INT96} arrives as an instant. The source stops if a class of its pipeline has a {@code String} for a
 * binary column without an annotation.
 *
 * <p>In the files of a feed, a column may be added or removed if only applications read the topic, and their classes have no field for
 * it.
 *
 * <p>The index of the known events in {@code state.dir} needs up to 110 bytes for each event. A table needs about 250 bytes of heap
 * for each row, and the source reads all its files again after each change. A row of a table without a key is rejected.
 *
 * <p>If a mirror stops because two files share an id, remove the copy, or read overlapping exports as a feed. Declare
 * {@code withoutIds()} if the ids begin again in each file, or if later files update rows.
 *
 * <p>If the path matches nothing at first, a bounded run fails, and a service waits for a glob or a directory. The numbers in paths
 * are compared by value, so {@code v9.csv} precedes {@code v10.csv}. Tables of Delta Lake, Iceberg, Hudi and Spark's streaming sink
 * are refused, because their folders keep superseded rows. Export such a table first.
 *
 * <p>If you fill an inbox with {@code rsync}, use {@code --remove-source-files}. On NFS, {@code settle.ms} must exceed the attribute
 * cache (60 s by default).
 *
 * <p>Errors and dead letters name the line, such as {@code orders.csv:17}, until an operator holds or repartitions the record. The
 * line travels in the header {@code _sdl}.
 *
 * <p>Immutable: the fields of a copy are set before it is returned.
 */
public final class DataFiles implements RereadableSourceConnector {
    private final Path path;
    private final Location location;
    private final @Nullable String glob;
    private final boolean isMirror;
    private @Nullable Path folder;
    private @Nullable Location folderLocation;
    private FileFormat format = new TextLines(false);
    private @Nullable Charset charset;
    private int maxRecordBytes = RecordSettings.DEFAULT_MAX_RECORD_BYTES;
    private long settleMs = 1000;
    private boolean hasHivePartitioning = true;
    private @Nullable String fileNameField;
    private EventIds ids = EventIds.UNDECLARED;
    private boolean isInOrderOfArrival;
    private InstantSource clock = InstantSource.system();

    private DataFiles(Path path, @Nullable String glob, boolean isMirror) {
        if (glob != null) {
            FileSelection.checkGlob(glob);
        }
        this.path = path;
        this.location = Schemes.locate("path", path);
        this.glob = glob;
        this.isMirror = isMirror;
    }

    /** Mirrors the lines of a file, or of the files directly in a directory. See {@link #mirror(String)}. */
    public static DataFiles mirror(Path path) {
        return new DataFiles(path, null, true);
    }

    /**
     * Reads files that are the whole truth. After a file of events has been edited or deleted, a bounded run calculates the
     * results from the present files, and a service pauses the source. If the pipeline reads the topic only as a table, the source
     * passes on the new, changed and deleted rows.
     *
     * @param pathOrGlob a file, a directory, or a glob such as {@code orders/*.csv} or {@code s3://bucket/orders/*.csv}. A
     *     {@code *} matches within a name, and {@code **} matches any number of directories
     */
    public static DataFiles mirror(String pathOrGlob) {
        return of(PathAndGlob.parse(pathOrGlob, FileSystems.getDefault()), true);
    }

    /** Reads the lines of a file, or of the files directly in a directory, as a feed. See {@link #feed(String)}. */
    public static DataFiles feed(Path path) {
        return new DataFiles(path, null, false);
    }

    /**
     * Reads files that deliver records and may forget them. The records of a deleted file stay. A line with a
     * {@linkplain #identifiedBy known id} is skipped, so exports may overlap. A corrected line stops the source. If the pipeline reads
     * the topic only as a table, new and changed rows apply from now on, and vanished rows stay.
     *
     * @param pathOrGlob as for {@link #mirror(String)}
     */
    public static DataFiles feed(String pathOrGlob) {
        return of(PathAndGlob.parse(pathOrGlob, FileSystems.getDefault()), false);
    }

    static DataFiles of(PathAndGlob parts, boolean isMirror) {
        return new DataFiles(parts.path(), parts.glob(), isMirror);
    }

    /** Returns a copy that splits each file into records of this format. The default is lines of text. */
    public DataFiles as(FileFormat form) {
        return with(copy -> copy.format = form);
    }

    /**
     * Returns a copy in which these columns identify an event, in all files. A feed skips a line whose id is known, and stops if that
     * line differs from the known one. A mirror stops if two files have the same id. Its corrected line keeps its place, so its results are not sent again. By default, a
     * column {@code id} is the id, unless a file repeats one of its values.
     *
     * @param columns {@code "*"} stands for the whole line
     */
    public DataFiles identifiedBy(String... columns) {
        EventIds declared = ids.withColumns(List.of(columns));
        return with(copy -> copy.ids = declared);
    }

    /** Returns a copy in which each line is another event. A feed then delivers all lines of a file that has been overwritten or edited. */
    public DataFiles withoutIds() {
        return with(copy -> copy.ids = ids.withoutIds());
    }

    /** Returns a feed in which two lines of an event may differ in these columns, such as the time of the export. */
    public DataFiles ignoring(String... columns) {
        return with(copy -> copy.ids = ids.ignoring(List.of(columns)));
    }

    /**
     * Returns a feed of rows in which the file that arrives last has the newest rows. By default, that is the file with the greatest
     * path, and the source stops at a file that arrives too late.
     */
    public DataFiles inOrderOfArrival() {
        return with(copy -> copy.isInOrderOfArrival = true);
    }

    /**
     * Returns a feed that moves each file to a folder when its records are committed. A later file with the same name is a new
     * file. A service reads a file when it has {@linkplain #withSettleMs settled}.
     *
     * @throws IllegalArgumentException if this is a mirror, or the folder contains the files
     */
    public DataFiles movingTo(Path done) {
        if (isMirror) {
            throw new IllegalArgumentException("move.to=" + done + ": a mirror needs its files; read them as a feed");
        }
        Location target = Schemes.locate("move.to", done);
        boolean isInBucket = location instanceof BucketLocation;
        if (target instanceof BucketLocation != isInBucket) {
            throw new IllegalArgumentException("move.to=" + target + ": expected a folder "
                    + (isInBucket ? "in a bucket" : "on a disk") + ", as " + location + " is");
        }
        if (location.relativeTo(target) != null) {
            throw new IllegalArgumentException(
                    "move.to=" + target + ": expected a folder that does not contain " + location);
        }
        return with(copy -> {
            copy.folder = done;
            copy.folderLocation = target;
        });
    }

    /** Returns a feed that moves each file to a folder. See {@link #movingTo(Path)}. */
    public DataFiles movingTo(String done) {
        return movingTo(Schemes.path(done));
    }

    /**
     * Returns a copy with a charset for files without a byte order mark. With null, UTF-8 is assumed and text is not validated. With a
     * charset of single bytes, the records that are not ASCII are rejected if the whole file is valid UTF-8.
     */
    public DataFiles withCharset(@Nullable Charset encoding) {
        return with(copy -> copy.charset = encoding);
    }

    /** Returns a copy in which a folder such as {@code region=north} gives a field to rows of CSV, JSON and Parquet, or not. It does by default. */
    public DataFiles withHivePartitioning(boolean isEnabled) {
        return with(copy -> copy.hasHivePartitioning = isEnabled);
    }

    /** Returns a copy that gives rows of CSV, JSON and Parquet a field with the name of their file, without its folders. Null adds no field. */
    public DataFiles withFileNameField(@Nullable String field) {
        return with(copy -> copy.fileNameField = field);
    }

    /** Returns a copy that rejects records of more than this many bytes. */
    public DataFiles withMaxRecordBytes(int bytes) {
        RecordSettings.checkMaxRecordBytes(bytes);
        return with(copy -> copy.maxRecordBytes = bytes);
    }

    /** Returns a copy with which a service reads a new or rewritten file when it has been unchanged for this long. A run does not wait. */
    public DataFiles withSettleMs(long ms) {
        if (ms < 0) {
            throw new IllegalArgumentException("settle.ms=" + ms + ": expected at least 0");
        }
        return with(copy -> copy.settleMs = ms);
    }

    /** Returns a copy that measures waiting times and the age of files with another clock. */
    public DataFiles withClock(InstantSource source) {
        return with(copy -> copy.clock = source);
    }

    private DataFiles with(Consumer<DataFiles> change) {
        DataFiles copy = new DataFiles(path, glob, isMirror);
        copy.folder = folder;
        copy.folderLocation = folderLocation;
        copy.format = format;
        copy.charset = charset;
        copy.maxRecordBytes = maxRecordBytes;
        copy.settleMs = settleMs;
        copy.hasHivePartitioning = hasHivePartitioning;
        copy.fileNameField = fileNameField;
        copy.ids = ids;
        copy.isInOrderOfArrival = isInOrderOfArrival;
        copy.clock = clock;
        change.accept(copy);
        return copy;
    }

    @Override
    public Source open(Context given) throws IOException {
        DataFileOptions files = options(given);
        if (ids.rule() == EventIds.Rule.COLUMNS && (format instanceof TextLines || format instanceof WholeFiles)) {
            throw new IOException("id=" + String.join(",", ids.columns())
                    + ": this format has no columns; choose csv, json or parquet, or declare id=* or id=none");
        }
        if (format instanceof ParquetRows) {
            // A missing module is reported before the first file arrives.
            ParquetFile.factory();
            new BinaryColumns(files).checkRecorded();
        }
        if (given.offsets().isEmpty()) {
            new FileSelection(files).checkFirstStart();
        }
        return files.isTable()
                ? new TableFileSource(files, given.offsets())
                : new EventFileSource(files, given.offsets(), given.wakeUp());
    }

    @Override
    public InputReview review(Context given) throws IOException {
        DataFileOptions files = options(given);
        return files.isTable()
                ? new TableOffsets(files, given.offsets()).review(new FileWatch(files).list())
                : new EventReview(files, given.offsets()).review();
    }

    @Override
    public Map<String, String> accept(Context given) throws IOException {
        DataFileOptions files = options(given);
        return files.isTable()
                ? new TableOffsets(files, given.offsets()).accept(new FileWatch(files).list())
                : new EventReview(files, given.offsets()).accept();
    }

    @Override
    public Function<SourceRecord, byte @Nullable []> eventIds() {
        return new LineDigests(ids, format, fileNameField)::idOf;
    }

    @Override
    public String fingerprint() {
        return "files " + pattern() + ", " + RecordSettings.describe(format, charset)
                + (hasHivePartitioning ? "" : ", hive.partitioning=false")
                + (fileNameField == null ? "" : ", filename.field=" + fileNameField);
    }

    @Override
    public Set<Trait> traits() {
        return folder == null
                ? Set.of(Trait.TEXT_KEYS, Trait.EXPORTS)
                : Set.of(Trait.TEXT_KEYS, Trait.EXPORTS, Trait.CONSUMES_ORIGIN);
    }

    @Override
    public String system() {
        return glob == null ? "file " + path.toAbsolutePath().normalize().getFileName() : "files " + pattern();
    }

    @Override
    public String position(String sourcePartition, String offset) {
        return EventOffsets.describe(sourcePartition, offset, format instanceof ParquetRows ? "row" : "line");
    }

    /** Returns the file, or the directory below which the files are. */
    public Path path() {
        return path;
    }

    /** Returns the folder to which a feed moves the files that it has read, or null if they stay. */
    public @Nullable Path folder() {
        return folder;
    }

    /** Returns the format of the files. */
    public FileFormat format() {
        return format;
    }

    /** Returns the {@linkplain #withCharset charset}, or null. */
    public @Nullable Charset charset() {
        return charset;
    }

    /** Returns the size above which a record is rejected. */
    public int maxRecordBytes() {
        return maxRecordBytes;
    }

    /** Returns how long a file has to {@linkplain #withSettleMs settle}. */
    public long settleMs() {
        return settleMs;
    }

    /** Returns true if {@linkplain #withHivePartitioning folders give fields}. */
    public boolean hasHivePartitioning() {
        return hasHivePartitioning;
    }

    /** Returns the {@linkplain #withFileNameField field with the name of the file}, or null. */
    public @Nullable String fileNameField() {
        return fileNameField;
    }

    private DataFileOptions options(Context context) {
        return new DataFileOptions(
                path,
                location,
                glob,
                isMirror,
                folder,
                folderLocation,
                format,
                charset,
                maxRecordBytes,
                settleMs,
                hasHivePartitioning,
                fileNameField,
                ids,
                isInOrderOfArrival && !isMirror,
                clock,
                context);
    }

    private String pattern() {
        return DataFileOptions.pattern(location, glob);
    }
}
