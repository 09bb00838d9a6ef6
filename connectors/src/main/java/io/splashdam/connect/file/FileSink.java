package io.splashdam.connect.file;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Schemes;
import io.splashdam.connect.internal.file.sink.FileReplacement;
import io.splashdam.connect.internal.file.sink.FileSinkLock;
import io.splashdam.connect.internal.file.sink.FileSinkOptions;
import io.splashdam.connect.internal.file.sink.FileSinkWriter;
import io.splashdam.connect.internal.file.sink.FolderOwner;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.RewindableSinkConnector;
import io.splashdam.pipeline.connector.RewindableSinkConnector.RewindableSink;
import io.splashdam.pipeline.connector.ScratchTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the values of topics into files that are never changed, exactly once:
 * {@code FileSink.into(Path.of("out")).as(Format.PARQUET).withFolders(Folders.DATE)}.
 *
 * <pre>
 *   orders-0-00000000000000000000-00000000000000000999.txt      partition, first and last offset
 * </pre>
 *
 * Each partition has one open file, {@code *.tmp}, to which the commits append. It gets its final name when it is large or old enough,
 * and when the sink stops. Other programs may remove files with final names. For a bucket, the open files are temporary local files.
 *
 * <p>CSV is UTF-8 with the quotes of RFC 4180, and Parquet is compressed with zstd. Without a declared type, a class or
 * a schema, the values of the first file give a column of Parquet its type. Whole numbers give {@code long} or
 * {@code decimal(38,0)}. Fractions give {@code double} if that keeps all digits, and otherwise {@code decimal(38,18)}.
 * Texts in ISO 8601 give a date or a timestamp, objects and arrays give {@code json}, and all other values give
 * {@code text}. A column that has its type also reads texts. A UUID and a decimal of more than 38 digits are written as
 * text.
 *
 * <p>The order is guaranteed within a partition, but the files of different partitions do not appear at the same
 * moment. A late record goes to a further file in the folder of its day. A full disk is retried.
 *
 * <p>After a crash, the next start finishes the open files. DuckDB needs {@code allow_quoted_nulls = false} to tell an
 * empty text from null in CSV. Spark 4.3 needs {@code spark.sql.timeType.enabled=true} for a {@code time}, and
 * {@code spark.sql.timestampNanosTypes.enabled=true} for nanoseconds, which {@code Instant.now()} can have.
 *
 * <p>These rules apply in a bucket:
 *
 * <ul>
 *   <li>The lag of a sink includes up to {@code roll.ms}, because its offsets advance when it publishes an object.
 *   <li>If another program removes a finished object at once, and the sink is killed at that moment, the object appears
 *       again.
 *   <li>A sink that another process has replaced can publish no further records, so {@code recalculate --take-over}
 *       works while the former sink runs. If the former sink was frozen during a recalculation, it can still delete
 *       newer results, unless the server supports {@code If-Match} for deletions.
 *   <li>A sink uploads each object to {@code .staged-ID} and then copies it, so a bucket with versioning keeps its
 *       bytes twice.
 *   <li>Each upload has the header {@code Content-MD5}, so buckets with Object Lock work too.
 * </ul>
 *
 * <p>To write the topic again, give the sink a new name and a new directory. Only the old directory has the records that have expired.
 *
 * <p>CSV and Parquet have at most 1,000 columns. A column of the type {@code timestamptz} keeps the instant, but not the offset. In
 * CSV, {@code types} checks the values, and puts its columns first. A column keeps its type. Only {@code int} becomes {@code long} by
 * itself, and microseconds become nanoseconds. A change of {@code types} applies to later files. DuckDB needs
 * {@code union_by_name = true} if columns were added or changed.
 *
 * <p>A recalculation writes to {@code .replacement-ID} first, and keeps the old files in {@code .replaced-ID} until the next
 * recalculation, so the disk needs room for three generations. Readers see the old files until all new files are complete. The files
 * are then exchanged one by one. In these names, {@code ID} is {@code application.id-NAME}, and old files end in {@code .old}.
 *
 * <p>These rules apply to all uses of a bucket:
 *
 * <ul>
 *   <li>The data directory, {@code state.dir} and the source {@code log} need a disk. Other schemes than {@code s3://}, such as
 *       {@code gs://}, are refused.
 *   <li>A machine needs no lasting disk. {@code java.io.tmpdir} needs room for {@code roll.bytes} in each partition of a sink, for a
 *       Parquet object that is being read, and for the topic of {@code restore --topic}.
 *   <li>A source knows an object by its ETag. If it moves its files, {@code move.to} must be in a bucket too.
 *   <li>To move or copy objects that have tags, grant {@code s3:GetObjectTagging} and {@code s3:PutObjectTagging}. For a bucket that
 *       is encrypted with a key of KMS, grant {@code kms:Decrypt} on that key, and for writing also {@code kms:GenerateDataKey}.
 *   <li>The system properties {@code aws.accessKeyId}, {@code aws.secretAccessKey}, {@code aws.endpointUrl},
 *       {@code aws.endpointUrlS3}, {@code aws.region} and {@code aws.profile} can replace the variables {@code AWS_ACCESS_KEY_ID},
 *       {@code AWS_SECRET_ACCESS_KEY}, {@code AWS_ENDPOINT_URL}, {@code AWS_ENDPOINT_URL_S3}, {@code AWS_REGION} and
 *       {@code AWS_PROFILE}. They apply to all buckets of a process.
 *   <li>The default region is that of the machine, or else {@code us-east-1}. Single sign-on needs the SDK's artifacts {@code sso} and
 *       {@code ssooidc}.
 * </ul>
 *
 * @param extension the extension of the file names, such as {@code jsonl}
 * @param rollBytes {@code roll.bytes}: the commit with which a file reaches this size is its last one
 * @param rollMs {@code roll.ms}: the time after its first record at which a file gets its final name; 0 for a file per commit
 * @param types the declared columns of CSV and Parquet
 * @param zone {@code folders.timezone}: the zone in which the days of the folders begin
 * @param skipsNullValues {@code behavior.on.null.values=ignore}: records without a value are skipped instead of rejected
 * @param escapesFormulas {@code csv.escape.formulas}: see {@link #withoutFormulaEscapes}
 */
public record FileSink(
        Path directory,
        String extension,
        long rollBytes,
        long rollMs,
        Format format,
        Map<String, FieldType> types,
        Folders folders,
        ZoneId zone,
        boolean skipsNullValues,
        boolean escapesFormulas)
        implements ReplacingSinkConnector, RewindableSinkConnector, ScratchTarget.Factory {
    /** The default of {@code roll.bytes}. */
    public static final long ROLL_BYTES = 128 << 20;

    /** The default of {@code roll.ms}. */
    public static final int ROLL_MS = 60_000;

    /** The content of the files. */
    public enum Format {
        /** Each value is a line. */
        TEXT("txt"),
        /** Each value is a JSON object, and is written on one line. */
        JSON("jsonl"),
        /** Each value is a JSON object, whose fields are the columns. */
        CSV("csv"),
        /** Like {@link #CSV}, but with types. Requires {@code io.splashdam:splashdam-parquet}. */
        PARQUET("parquet");

        private final String extension;

        Format(String extension) {
            this.extension = extension;
        }

        private FileSinkOptions.Format option() {
            return switch (this) {
                case TEXT -> FileSinkOptions.Format.TEXT;
                case JSON -> FileSinkOptions.Format.JSON;
                case CSV -> FileSinkOptions.Format.CSV;
                case PARQUET -> FileSinkOptions.Format.PARQUET;
            };
        }
    }

    /** The folders for the timestamps of records. Readers take their names for columns, which would hide a field {@code date}. */
    public enum Folders {
        NONE(""),
        /** {@code record_month=2027-01} */
        MONTH("'record_month='uuuu-MM"),
        /** {@code record_date=2027-01-02} */
        DATE("'record_date='uuuu-MM-dd"),
        /** {@code record_date=2027-01-02/record_hour=9} */
        HOUR("'record_date='uuuu-MM-dd'/record_hour='H");

        private final DateTimeFormatter path;

        Folders(String pattern) {
            this.path = DateTimeFormatter.ofPattern(pattern, Locale.ROOT);
        }
    }

    public FileSink {
        // Refuses an unknown scheme.
        Schemes.locate("directory", directory);
        types = Collections.unmodifiableMap(new LinkedHashMap<>(types));
        if (!extension.matches("[a-zA-Z0-9]{1,20}") || extension.equals("tmp")) {
            throw new IllegalArgumentException("extension=" + extension + ": expected letters and digits, not tmp");
        }
        if (rollBytes < 1) {
            throw new IllegalArgumentException("roll.bytes=" + rollBytes + ": expected at least 1");
        }
        if (rollMs < 0) {
            throw new IllegalArgumentException("roll.ms=" + rollMs + ": expected at least 0");
        }
    }

    /** Creates a sink for lines of text, without folders. */
    public FileSink(Path directory, String extension, long rollBytes, long rollMs) {
        this(directory, extension, rollBytes, rollMs, Format.TEXT, Map.of(), Folders.NONE, ZoneOffset.UTC, false, true);
    }

    /** Returns a sink for a directory, or for a prefix in a bucket, such as {@code s3://bucket/out}. */
    public static FileSink into(String directory) {
        return into(Schemes.path(directory));
    }

    /** Does the same as {@link #into(String)}. */
    public static FileSink into(Path directory) {
        return new FileSink(directory, Format.TEXT.extension, ROLL_BYTES, ROLL_MS);
    }

    /** Returns a copy with another format, and with its extension unless another one has been chosen. */
    public FileSink as(Format other) {
        String ending = extension.equals(format.extension) ? other.extension : extension;
        return new FileSink(
                directory, ending, rollBytes, rollMs, other, types, folders, zone, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy with a further declared column, such as {@code withType("price", "decimal(10,2)")}. */
    public FileSink withType(String field, String type) {
        Map<String, FieldType> more = new LinkedHashMap<>(types);
        more.put(field, FieldType.parse(type));
        return new FileSink(
                directory, extension, rollBytes, rollMs, format, more, folders, zone, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy with folders for the timestamps of the records in UTC. */
    public FileSink withFolders(Folders by) {
        return withFolders(by, ZoneOffset.UTC);
    }

    /** Returns a copy with folders for the timestamps of the records in a time zone. */
    public FileSink withFolders(Folders by, ZoneId in) {
        return new FileSink(
                directory, extension, rollBytes, rollMs, format, types, by, in, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy with another {@link #extension}. */
    public FileSink withExtension(String ending) {
        return new FileSink(
                directory, ending, rollBytes, rollMs, format, types, folders, zone, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy with another {@link #rollBytes}. */
    public FileSink withRollBytes(long bytes) {
        return new FileSink(
                directory, extension, bytes, rollMs, format, types, folders, zone, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy with another {@link #rollMs}. */
    public FileSink withRollMs(long ms) {
        return new FileSink(
                directory, extension, rollBytes, ms, format, types, folders, zone, skipsNullValues, escapesFormulas);
    }

    /** Returns a copy that skips records without a value, such as the deletions of a table. */
    public FileSink skippingNullValues() {
        return new FileSink(
                directory, extension, rollBytes, rollMs, format, types, folders, zone, true, escapesFormulas);
    }

    /**
     * Returns a copy that writes the exact texts to CSV, for programs other than spreadsheets. By default, a text such as
     * {@code =1+1} is written as {@code '=1+1}, so that a spreadsheet does not run it.
     *
     * <p>A spreadsheet runs a text that begins with {@code =}, {@code +}, {@code -} or {@code @}. Harmless texts such as {@code -5}
     * and {@code @ann} are never escaped. A spreadsheet that splits lines at another character than the comma can still find a
     * formula.
     */
    public FileSink withoutFormulaEscapes() {
        return new FileSink(
                directory, extension, rollBytes, rollMs, format, types, folders, zone, skipsNullValues, false);
    }

    @Override
    public RewindableSink open(Context context) throws IOException {
        return FileSinkWriter.open(options(), location(), context);
    }

    @Override
    public ReplacingSink openReplacement(
            Context context, Replacement.Request request, Map<TopicPartition, OffsetRanges> withdrawn)
            throws IOException {
        return FileReplacement.open(options(), context, request, withdrawn);
    }

    @Override
    public String fingerprint() {
        return "directory=" + location() + " format=" + format + " extension=" + extension + " types=" + types
                + " folders=" + folders + " folders.timezone=" + zone.normalized();
    }

    @Override
    public Replacement replacement(Replacement.Request request) throws IOException {
        return FileReplacement.check(location(), request);
    }

    @Override
    public Optional<String> owner(String pipeline) throws IOException {
        return new FolderOwner(location(), pipeline).find();
    }

    @Override
    public void setOwner(String pipeline, String log) throws IOException {
        new FolderOwner(location(), pipeline).set(log);
    }

    @Override
    public ScratchTarget scratchTarget(String id, Path temporary) {
        var copy = new FileSink(
                temporary.resolve(id),
                extension,
                rollBytes,
                rollMs,
                format,
                types,
                folders,
                zone,
                skipsNullValues,
                escapesFormulas);
        return () -> copy;
    }

    /** Other programs may take the finished files away, but not the hidden ones. */
    @Override
    public boolean isTargetRemoved(String id) {
        try {
            return FileSinkLock.file(location(), id).stamp() == null;
        } catch (IOException e) {
            // The sink reports this when it is opened.
            return false;
        }
    }

    @Override
    public void acceptRemovedTarget(String id) throws IOException {
        FileSinkLock.take(location(), id).close();
    }

    @Override
    public Decoding decoding() {
        return format.option().hasColumns() ? Decoding.COLUMNS : Decoding.VALUES;
    }

    @Override
    public String system() {
        return "files in " + location();
    }

    private Location location() {
        return Location.of(directory);
    }

    private FileSinkOptions options() {
        DateTimeFormatter folderPath = folders == Folders.NONE ? null : folders.path;
        return new FileSinkOptions(
                directory,
                extension,
                rollBytes,
                rollMs,
                format.option(),
                types,
                folderPath,
                zone,
                skipsNullValues,
                escapesFormulas);
    }
}
