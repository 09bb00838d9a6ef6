package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.format.Columns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds the content of {@code .written-ID}, which records the last file of each partition. After a crash, these files are known to be
 * valid up to their recorded size, even if another program has already removed them. Immutable.
 *
 * <pre>
 *   orders-0 7 1000 52113 txt      partition, first offset, next offset, size, extension
 *   orders-1 0 20 900 csv CSV      the same for an open file that needs a {@link Conversion}, and its format
 *   &#64;columns typed {"id":"long"}   the {@link Columns} of these files
 *   &#64;lock …                        a line of {@link BucketSinkLock}
 * </pre>
 */
record Written(List<Entry> entries, Columns columns) {
    static final Written NOTHING = new Written(List.of(), Columns.NONE);
    static final String LOCK = "@lock ";

    private static final String COLUMNS = "@columns ";
    private static final String NAME = ".written-";

    /** Describes the valid part of a file. {@code conversion} is null if the open file is only renamed. */
    record Entry(
            TopicPartition partition,
            long firstOffset,
            long nextOffset,
            long bytes,
            String extension,
            @Nullable Format conversion) {
        /** Spark and pandas read all files of a directory that are not hidden. */
        String openName() {
            return (conversion == null ? "" : ".") + "%s-%020d.tmp".formatted(partition, firstOffset);
        }

        String finalName() {
            return "%s-%020d-%020d.%s".formatted(partition, firstOffset, nextOffset - 1, extension);
        }

        Entry plus(long addedBytes, long newNextOffset) {
            return new Entry(partition, firstOffset, newNextOffset, bytes + addedBytes, extension, conversion);
        }
    }

    static String nameOf(String id) {
        return NAME + id;
    }

    /** Returns the ids of the sinks that have written to a directory. */
    static List<String> ids(Location directory) throws IOException {
        return directory.list().stream()
                .map(Location::name)
                .filter(name -> name.startsWith(NAME) && !name.endsWith(DiskLocation.TEMPORARY))
                .map(name -> name.substring(NAME.length()))
                .sorted()
                .toList();
    }

    /** Returns what a sink has stored last, without its lock. */
    static Written read(Location directory, String id) throws IOException {
        return read(directory.resolve(nameOf(id)));
    }

    static Written read(Location file) throws IOException {
        return parse(file, SinkFiles.lines(file));
    }

    static Written parse(Location written, List<String> lines) throws IOException {
        Columns columns = Columns.NONE;
        List<Entry> entries = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith(LOCK)) {
                continue;
            }
            String[] words = line.split(" ", -1);
            if (words.length == 2 && words[0].equals(FormatVersion.KEY)) {
                FormatVersion.APPLICATION.check(written.toString(), words[1], IOException::new);
                continue;
            }
            if (line.startsWith(COLUMNS)) {
                columns = parseColumns(written, line);
                continue;
            }
            if (words.length != 5 && !(words.length == 6 && words[5].matches("TEXT|JSON|CSV|PARQUET"))) {
                throw new IOException(
                        written + " has the unknown line '" + line + "': use the version of Splashdam"
                                + " that wrote it, or another directory. After a crash, another directory can miss or repeat the last records");
            }
            entries.add(new Entry(
                    parsePartition(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    words[4],
                    words.length == 6 ? Format.valueOf(words[5]) : null));
        }
        return new Written(entries, columns);
    }

    static TopicPartition parsePartition(String text) {
        int hyphen = text.lastIndexOf('-');
        return new TopicPartition(text.substring(0, hyphen), Integer.parseInt(text.substring(hyphen + 1)));
    }

    private static Columns parseColumns(Location written, String line) throws IOException {
        try {
            return Columns.parse(line.substring(COLUMNS.length()));
        } catch (BadFormat | IllegalArgumentException e) {
            throw new IOException(written + " has unknown columns: use the version of Splashdam that wrote it", e);
        }
    }

    /** Returns all topics of which the sink has written files, including those that it no longer reads. */
    Set<String> topics() {
        return entries.stream().map(entry -> entry.partition().topic()).collect(Collectors.toSet());
    }

    String toText() {
        StringBuilder text = new StringBuilder();
        for (Entry entry : entries) {
            text.append(entry.partition()).append(' ').append(entry.firstOffset());
            text.append(' ').append(entry.nextOffset()).append(' ').append(entry.bytes());
            text.append(' ').append(entry.extension());
            text.append(entry.conversion() == null ? "" : " " + entry.conversion())
                    .append('\n');
        }
        if (!columns.isEmpty()) {
            text.append(COLUMNS).append(columns.toLine()).append('\n');
        }
        return text.toString();
    }
}
