package io.splashdam.broker.history;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends to the numbered files of the state-change log, and deletes the oldest. Nothing is forced, so the log survives the
 * process, but a power failure can take its end. Not thread-safe, except for {@link #read}.
 */
public final class HistoryFiles {
    /** The directory of the files, relative to the data directory. */
    public static final String DIRECTORY = "state-changes";

    private static final Logger log = LoggerFactory.getLogger(HistoryFiles.class);
    private static final int MAX_FILE_BYTES = 1 << 20;

    /** The last space of a disk is kept for the metadata. */
    private static final long MIN_FREE_BYTES = 16L << 20;

    private final Disk disk;
    private final InstantSource clock;
    private final int nodeId;
    private final long maxFiles;
    private long number;
    private int position;
    private boolean isOpen;
    private boolean isFailing;

    /** Creates a writer whose files take at most {@code maxBytes}, which must be 2 MiB or more. Does not access the disk. */
    public HistoryFiles(Disk disk, InstantSource clock, int nodeId, long maxBytes) {
        this.disk = disk;
        this.clock = clock;
        this.nodeId = nodeId;
        maxFiles = maxBytes / MAX_FILE_BYTES;
    }

    /** Appends changes with one write for each file. If that fails, they are dropped with a warning. */
    public void append(List<StateChange> changes, long metadataOffset) {
        if (changes.isEmpty()) {
            return;
        }
        try {
            prepare();
            write(changes, HistoryLine.formatter(clock.instant(), nodeId, metadataOffset));
            isFailing = false;
        } catch (IOException e) {
            if (!isFailing) {
                log.warn(
                        "Changes are missing in {}: {}. Check the disk and its free space.",
                        DIRECTORY,
                        FailureText.of(e));
            }
            isFailing = true;
            isOpen = false;
        }
    }

    private void prepare() throws IOException {
        if (disk.usableBytes() < MIN_FREE_BYTES) {
            throw new IOException("the disk is almost full");
        }
        if (!isOpen || !disk.exists(path(number))) {
            disk.createDirectories(DIRECTORY);
            number = numbers(disk).max().orElse(0);
            position = text(disk, number).lastIndexOf('\n') + 1;
            isOpen = true;
        }
    }

    private void write(List<StateChange> changes, Function<StateChange, String> formatter) throws IOException {
        var pending = new StringBuilder();
        for (StateChange change : changes) {
            String line = formatter.apply(change);
            if (position + pending.length() + line.length() > MAX_FILE_BYTES) {
                flush(pending);
                roll();
            }
            pending.append(line);
        }
        flush(pending);
    }

    private void flush(StringBuilder pending) throws IOException {
        LogFiles.writeAt(
                disk,
                path(number),
                position,
                ByteBuffer.wrap(pending.toString().getBytes(StandardCharsets.ISO_8859_1)),
                false);
        position += pending.length();
        pending.setLength(0);
    }

    private void roll() throws IOException {
        number++;
        position = 0;
        for (long old : numbers(disk).filter(each -> each <= number - maxFiles).toArray()) {
            disk.delete(path(old));
        }
    }

    /** Returns the first file with at least this number, or {@link HistoryPage#END}. Blocks on the disk. */
    public static HistoryPage read(Disk disk, long minNumber) throws IOException {
        OptionalLong found = numbers(disk).filter(each -> each >= minNumber).min();
        return found.isEmpty() ? HistoryPage.END : new HistoryPage(found.getAsLong(), text(disk, found.getAsLong()));
    }

    /** Returns whether a file name is that of a part of the log. Sorted names are in the order of writing. */
    public static boolean isFileName(String name) {
        return name.matches("\\d{10}\\.txt");
    }

    private static LongStream numbers(Disk disk) throws IOException {
        return disk.list(DIRECTORY).stream()
                .filter(HistoryFiles::isFileName)
                .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))));
    }

    private static String text(Disk disk, long number) throws IOException {
        return StandardCharsets.ISO_8859_1
                .decode(LogFiles.read(disk, path(number)))
                .toString();
    }

    private static String path(long number) {
        return String.format(Locale.ROOT, "%s/%010d.txt", DIRECTORY, number);
    }
}
