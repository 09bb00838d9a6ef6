package io.splashdam.connect.file;

import static java.util.stream.Collectors.toMap;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.SinkFiles.Finished;
import io.splashdam.connect.format.Columns;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.pipeline.OffsetRanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets the latest files of a sink aside, and keeps the facts that this needs (ADR 187). The caller holds the lock of the sink.
 *
 * <pre>
 *   .skipped-ID       orders-0 100-199,350-400          the withdrawn offsets that the files do not contain
 *   .columns-ID       orders-0 120 untyped {"id":…}     a record that has changed the columns, and the columns before it
 *   .corrected-ID/1/  the files of the first rewind. They may be the only copy of their records, and are never deleted
 * </pre>
 */
final class FileRewind {
    private final Path directory;
    private final Path skipped;
    private final Path columnChanges;
    private final Path corrected;

    FileRewind(Path directory, String id) {
        this.directory = directory;
        this.skipped = directory.resolve(".skipped-" + id);
        this.columnChanges = directory.resolve(".columns-" + id);
        this.corrected = directory.resolve(".corrected-" + id);
    }

    /** Returns the stored offsets of the partitions that have any. */
    Map<TopicPartition, OffsetRanges> skipped() throws IOException {
        return lines(skipped).stream()
                .map(line -> line.split(" ", 2))
                .collect(toMap(words -> FileSinkLock.parsePartition(words[0]), words -> OffsetRanges.parse(words[1])));
    }

    /** Stores the offsets of some partitions. Those of other partitions stay, because their files do. */
    void storeSkipped(Map<TopicPartition, OffsetRanges> offsets) throws IOException {
        Map<TopicPartition, OffsetRanges> before = skipped();
        Map<TopicPartition, OffsetRanges> after = new HashMap<>(before);
        after.putAll(offsets);
        after.values().removeIf(OffsetRanges.NONE::equals);
        if (!after.equals(before)) {
            FileSinkLock.replace(
                    skipped,
                    after.entrySet().stream()
                            .map(each -> each.getKey() + " " + each.getValue())
                            .sorted()
                            .toList());
        }
    }

    /** Describes a record that has changed the columns. */
    record ColumnChange(TopicPartition partition, long offset, Columns before) {}

    void addColumnChanges(List<ColumnChange> changes) throws IOException {
        if (!changes.isEmpty()) {
            List<String> lines = new ArrayList<>(lines(columnChanges));
            changes.forEach(each -> lines.add(
                    each.partition() + " " + each.offset() + " " + each.before().toLine()));
            FileSinkLock.replace(columnChanges, lines);
        }
    }

    /** Returns the columns before the first change by a record from these offsets on, if there is such a change. */
    Optional<Columns> columnsBefore(Map<TopicPartition, Long> offsets) throws IOException {
        Optional<String> first = lines(columnChanges).stream()
                .filter(line -> isFrom(line, offsets))
                .findFirst();
        try {
            return first.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Columns.parse(first.get().split(" ", 3)[2]));
        } catch (BadFormat e) {
            throw new IOException(columnChanges + " is damaged; delete it", e);
        }
    }

    /** Forgets the change that {@link #columnsBefore} finds, and all later ones. */
    void undoColumnChanges(Map<TopicPartition, Long> offsets) throws IOException {
        List<String> lines = lines(columnChanges);
        List<String> kept =
                lines.stream().takeWhile(line -> !isFrom(line, offsets)).toList();
        if (kept.size() < lines.size()) {
            FileSinkLock.replace(columnChanges, kept);
        }
    }

    private static boolean isFrom(String change, Map<TopicPartition, Long> offsets) {
        String[] words = change.split(" ", 3);
        return Long.parseLong(words[1]) >= offsets.getOrDefault(FileSinkLock.parsePartition(words[0]), Long.MAX_VALUE);
    }

    /** Lowers each offset to the first offset of the file that contains it. */
    Map<TopicPartition, Long> fileStarts(Map<TopicPartition, Long> offsets) throws IOException {
        Map<TopicPartition, Long> starts = new HashMap<>(offsets);
        filesFrom(offsets).forEach(file -> starts.merge(file.partition(), file.firstOffset(), Math::min));
        return starts;
    }

    /** Moves the files that contain these offsets or later ones. Returns their new folder, if there are such files. */
    Optional<Path> setAside(Map<TopicPartition, Long> offsets) throws IOException {
        List<Finished> files = filesFrom(offsets);
        int number = 1;
        while (Files.exists(corrected.resolve(String.valueOf(number)))) {
            number++;
        }
        Path folder = corrected.resolve(String.valueOf(number));
        SinkFiles.setAside(files, directory, folder);
        SinkFiles.deleteEmptyFolders(directory);
        return files.isEmpty() ? Optional.empty() : Optional.of(folder);
    }

    private List<Finished> filesFrom(Map<TopicPartition, Long> offsets) throws IOException {
        return SinkFiles.in(directory).stream()
                .filter(file -> file.lastOffset() >= offsets.getOrDefault(file.partition(), Long.MAX_VALUE))
                .toList();
    }

    /** Deletes the facts about files that have been replaced. */
    void forget() throws IOException {
        Files.deleteIfExists(skipped);
        Files.deleteIfExists(columnChanges);
    }

    private static List<String> lines(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
