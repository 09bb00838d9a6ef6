package io.splashdam.connect.file;

import io.splashdam.broker.storage.Schemes;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.file.log.LogOptions;
import io.splashdam.connect.internal.file.log.LogPositions;
import io.splashdam.connect.internal.file.log.TailPosition;
import io.splashdam.connect.internal.file.log.TailSource;
import io.splashdam.connect.internal.file.read.RecordSettings;
import io.splashdam.pipeline.connector.RepeatingSource;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log file: {@code LogFiles.of(Path.of("access.log"))}. Each line is read once, also when the file is rotated or truncated
 * while the source runs, is paused or stopped. The exceptions are listed below. A rewritten file
 * is read again from its beginning, which the summary of a pipeline reports. Use {@link DataFiles} for data that may be edited.
 *
 * <p>The source also follows a directory that is renamed, as from {@code logs} to {@code logs.old}, and created again.
 * Rotated files with the same modification time are ordered by their names. NUL bytes at the beginning of a file are
 * skipped; they appear when a program keeps its old position in a truncated log.
 *
 * <p>Symbolic links are followed. The globs of {@code rotated.files} replace the usual names, and {@code **} matches
 * only one level. Set them too if another program writes a file such as {@code app.2.log}. A copied or moved log
 * continues at its position if it keeps its name and the lines that were read. If you point {@code path} to another
 * file, that file is read from its beginning.
 *
 * <p>Lines can be lost in these cases:
 *
 * <ul>
 *   <li>A file is deleted before it has been read. Keep enough rotated files for the longest stop. The source warns
 *       only if it had begun the file.
 *   <li>logrotate loses lines with {@code copytruncate}, and with {@code compress}. Use {@code create} and
 *       {@code delaycompress}.
 *   <li>An unread file is compressed with anything but gzip.
 *   <li>A new file begins with all that was read of a deleted, truncated, copied or compressed file, or shares 64 KiB
 *       with its predecessor. The source takes it for the same file. Lines with timestamps rule this out.
 *   <li>Lines that were read are replaced with others of the same length. Use {@code DataFiles} for data that may be
 *       edited.
 *   <li>After a change of {@code rotated.files}, newly found files are older than the last lines that were read.
 * </ul>
 *
 * <p>Lines can be repeated in these cases:
 *
 * <ul>
 *   <li>Lines that were read are edited or removed, or a shorter version of the file is restored.
 *   <li>A copy is written directly to the followed file, and pauses for longer than {@code rotation.wait.ms}.
 *   <li>The file is copied to a rotated name, and is not truncated, as with logrotate's {@code copy}.
 *   <li>A program writes to a file of less than 64 KiB that was compressed, or moved to another file system.
 *   <li>A rotated file is moved away, and returns after more than a minute, or seven days with {@code rotated.files}.
 * </ul>
 *
 * <p>Lines can be late or split in these cases:
 *
 * <ul>
 *   <li>A rotated file is not readable at first, or is written to for longer than {@code rotation.wait.ms}.
 *   <li>A bounded run finds an unfinished last line, or {@code copytruncate} cuts a line.
 *   <li>Several programs write to one log, or the clock is set back while several files are unread.
 * </ul>
 *
 * <p>The usual names of rotated files include {@code app-20261223.log} and {@code app.2026-12-23.1.log.gz}. At its first start, the
 * source skips the rotated files. Unread rotated files are read in the order of their modification times, so copy them with
 * {@code cp -a}. If the source recognizes repeated records after an edit, each {@code run} exits with 1 until you accept the results.
 * To repair the results, change the source to {@code type=files} with {@code mode=mirror}, and run
 * {@code recalculate --allow source.NAME}.
 *
 * @param charset the charset of files without a byte order mark; if it is null, UTF-8 is assumed and text is not validated
 * @param maxRecordBytes the size above which a record is rejected
 * @param rotationWaitMs how long a rotated file may still be written to before the next one is read
 * @param rotatedFiles globs for the rotated files, absolute or relative to the directory of the log; the default is the usual names in its
 *     directory, such as {@code app.log.1}, {@code app.log-20261223.gz} and {@code app.2026-12-23.log}
 */
public record LogFiles(
        Path path,
        RecordFormat format,
        @Nullable Charset charset,
        int maxRecordBytes,
        long rotationWaitMs,
        List<String> rotatedFiles,
        InstantSource clock)
        implements RepeatingSource {
    public LogFiles {
        Schemes.expectDisk("path", path);
        rotatedFiles = List.copyOf(rotatedFiles);
        RecordSettings.checkMaxRecordBytes(maxRecordBytes);
        if (rotationWaitMs < 0) {
            throw new IllegalArgumentException("rotation.wait.ms=" + rotationWaitMs + ": expected at least 0");
        }
    }

    /** Follows the lines of a file indefinitely. */
    public static LogFiles of(Path path) {
        return new LogFiles(
                path,
                new TextLines(false),
                null,
                RecordSettings.DEFAULT_MAX_RECORD_BYTES,
                1000,
                List.of(),
                InstantSource.system());
    }

    public LogFiles as(RecordFormat form) {
        return new LogFiles(path, form, charset, maxRecordBytes, rotationWaitMs, rotatedFiles, clock);
    }

    public LogFiles withCharset(@Nullable Charset encoding) {
        return new LogFiles(path, format, encoding, maxRecordBytes, rotationWaitMs, rotatedFiles, clock);
    }

    public LogFiles withMaxRecordBytes(int bytes) {
        return new LogFiles(path, format, charset, bytes, rotationWaitMs, rotatedFiles, clock);
    }

    public LogFiles withRotationWaitMs(long ms) {
        return new LogFiles(path, format, charset, maxRecordBytes, ms, rotatedFiles, clock);
    }

    public LogFiles withRotatedFiles(List<String> globs) {
        return new LogFiles(path, format, charset, maxRecordBytes, rotationWaitMs, globs, clock);
    }

    /** Measures waiting times with another clock. */
    public LogFiles withClock(InstantSource source) {
        return new LogFiles(path, format, charset, maxRecordBytes, rotationWaitMs, rotatedFiles, source);
    }

    @Override
    public Source open(Context context) throws IOException {
        return new TailSource(options(), context);
    }

    @Override
    public Optional<String> repeats(Map<String, String> committed) throws IOException {
        return TailSource.hasRepeats(options(), committed)
                ? Optional.of(
                        path + " was rewritten, so some of its records arrive twice. If it is a data file and not a"
                                + " log, read it with type=files and mode=mirror (in Java: DataFiles.mirror)")
                : Optional.empty();
    }

    @Override
    public Map<String, String> acceptRepeats(Map<String, String> committed) {
        return LogPositions.withoutRepeats(committed);
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.TEXT_KEYS);
    }

    @Override
    public String fingerprint() {
        return "log " + path.normalize() + ", " + RecordSettings.describe(format, charset)
                + (rotatedFiles.isEmpty() ? "" : ", rotated.files=" + String.join(",", rotatedFiles));
    }

    @Override
    public String system() {
        return "file " + path.getFileName();
    }

    @Override
    public String position(String sourcePartition, String offset) {
        try {
            TailPosition at = TailPosition.parse(offset);
            return at.state() == TailPosition.State.READING ? "line " + at.line() + ", byte " + at.position() : "";
        } catch (IOException e) {
            // Some offsets are properties of the log, not positions.
            return "";
        }
    }

    private LogOptions options() {
        return new LogOptions(
                path, new RecordSettings(format, charset, maxRecordBytes), rotationWaitMs, rotatedFiles, clock);
    }
}
