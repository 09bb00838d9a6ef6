package io.splashdam.connect.internal.file.sink;

import static java.util.stream.Collectors.toMap;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.RewindableSinkConnector.RewindableSink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.TextBuffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/** Writes files that are complete as soon as they have their final names. Its {@link FileSinkLock} keeps the open files. */
public final class FileSinkWriter implements RewindableSink, BufferingSink {
    private static final Logger log = EscapingLogger.of(FileSinkWriter.class);
    private static final Pattern FILE_NAME = Pattern.compile("(.+?)-\\d{20}(?:-(\\d{20})\\.[^.]+|\\.tmp)");

    private final FileSinkOptions sink;
    private final Location directory;
    private final boolean isReplacement;
    private final FileSinkLock lock;
    private final FileRewind rewind;
    private final RecordEncoder encoder;
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<TopicPartition, Entry> lastFiles = new LinkedHashMap<>();
    private final Set<TopicPartition> open = new HashSet<>();
    private final Map<TopicPartition, Long> openSinceMs = new HashMap<>();
    private List<TopicPartition> partitions = List.of();
    private Columns columns = Columns.NONE;

    /** @param directory that of the sink, or the hidden folder of a replacement */
    private FileSinkWriter(FileSinkOptions sink, Location directory, String id, FileSinkLock lock) {
        this.sink = sink;
        this.directory = directory;
        this.isReplacement = !directory.equals(sink.location());
        this.lock = lock;
        this.encoder = new RecordEncoder(sink);
        this.rewind = new FileRewind(directory, id, lock);
    }

    public static FileSinkWriter open(FileSinkOptions sink, Location directory, SinkConnector.Context context)
            throws IOException {
        if (sink.format().hasColumns()) {
            // A missing module must be reported before a record is accepted.
            Conversion.writerOf(sink.format(), sink.escapesFormulas());
        }

        FileSinkLock lock = FileSinkLock.take(directory, context.id());
        try {
            new FileSwap(directory, context.id(), lock).end();
            FileSinkWriter writer = new FileSinkWriter(sink, directory, context.id(), lock);
            writer.start(context);
            return writer;
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    /** Gives the files that a crash has left open their final names. */
    static void finishOpenFiles(FileSinkOptions sink, String id, FileSinkLock lock) throws IOException {
        new FileSinkWriter(sink, sink.location(), id, lock).finishStored();
    }

    private void start(SinkConnector.Context context) throws IOException {
        partitions = context.partitions();
        positions.putAll(context.committed());
        finishStored();
        for (Map.Entry<String, String> topic : context.topicIds().entrySet()) {
            checkTopicId(context.id(), topic.getKey(), topic.getValue());
        }
        columns = declared(columns);
        for (TopicPartition partition : context.partitions()) {
            Entry last = lastFiles.get(partition);
            if (last != null) {
                positions.merge(partition, last.nextOffset(), Math::max);
            }
        }
        scan(context.partitions().stream().collect(toMap(Object::toString, each -> each)));
    }

    private Columns declared(Columns known) {
        return sink.format().hasColumns()
                ? known.declaring(sink.types(), sink.format() == Format.PARQUET)
                : Columns.NONE;
    }

    /** Finishes the files that the lock knows of. After a failed write, only the lock knows which sizes are valid. */
    private void finishStored() throws IOException {
        Written stored = lock.stored();
        columns = stored.columns();
        lastFiles.clear();
        stored.entries().forEach(entry -> lastFiles.put(entry.partition(), entry));
        try {
            for (Entry entry : stored.entries()) {
                finish(entry);
            }
        } catch (IOException e) {
            throw retriable(e);
        }
    }

    private void finish(Entry entry) throws IOException {
        if (entry.conversion() != null) {
            settleColumns();
        }
        lock.finish(entry, columns, sink.escapesFormulas());
    }

    private void settleColumns() throws IOException {
        Columns settled = columns.settled();
        if (!settled.equals(columns)) {
            lock.store(lastFiles.values(), settled);
            log.warn(
                    "The types of the columns {} in {} are guessed from the first values; name the class of the values"
                            + " with value.class{}, or the types with types{}",
                    columns.guessed(),
                    sink.location(),
                    PipelineRemedies.inJava("sink(topic, sink, Row.class)").toString(),
                    PipelineRemedies.inJava("FileSink.withType").toString());
            columns = settled;
            log.info("The files in {} have the columns {}", sink.location(), settled.types());
        }
    }

    /** Starts over with a topic that has been created again, unless its files would get the names of existing ones. */
    private void checkTopicId(String connector, String topic, String id) throws IOException {
        Location file = topicIdFile(directory, topic);
        String stored = String.join("", SinkFiles.lines(file));
        if (stored.equals(id)) {
            return;
        }
        if (!stored.isEmpty()) {
            if (SinkFiles.in(directory).stream()
                    .anyMatch(each -> each.partition().topic().equals(topic))) {
                throw new IOException("topic " + topic + " was deleted and created again after " + connector
                        + " had begun to write it to " + sink.location() + ", so file names would repeat;"
                        + " use another directory, or move or delete the files in this one");
            }
            lastFiles.keySet().removeIf(partition -> partition.topic().equals(topic));
            if (lastFiles.isEmpty()) {
                columns = Columns.NONE;
                rewind.forget();
            }
            lock.store(lastFiles.values(), columns);
            log.info("Topic {} was created again, so the names of the files in {} start over", topic, sink.location());
        }
        file.write(id.getBytes(StandardCharsets.UTF_8));
    }

    static Location topicIdFile(Location directory, String topic) {
        return directory.resolve(".id-" + topic);
    }

    /** Advances the positions to the ends of the finished files. Deletes incomplete files. */
    private void scan(Map<String, TopicPartition> partitions) throws IOException {
        for (Location file : SinkFiles.entries(directory)) {
            Matcher matcher = FILE_NAME.matcher(file.name());
            if (matcher.matches() && matcher.group(2) == null) {
                String partition = matcher.group(1);
                if (partitions.containsKey(partition) || partitions.containsKey(partition.replaceFirst("^\\.", ""))) {
                    file.delete();
                }
            } else if (matcher.matches() && partitions.containsKey(matcher.group(1))) {
                positions.merge(partitions.get(matcher.group(1)), Long.parseLong(matcher.group(2)) + 1, Math::max);
            }
        }
    }

    @Override
    public Optional<Map<TopicPartition, Long>> positions() {
        return Optional.of(Map.copyOf(positions));
    }

    @Override
    public Optional<String> rewind(
            Map<TopicPartition, Long> lost,
            Map<TopicPartition, OffsetRanges> withdrawn,
            Consumer<Map<TopicPartition, Long>> beforeChange)
            throws IOException {
        Map<TopicPartition, Long> wrong = firstChanged(withdrawn);
        lost.forEach((partition, offset) -> wrong.merge(partition, offset, Math::min));
        Optional<String> folder = wrong.isEmpty() ? Optional.empty() : setAside(wrong, beforeChange);
        rewind.storeSkipped(withdrawn);
        return folder;
    }

    /** A record can also be valid again, after a rollback that precedes its withdrawal. */
    private Map<TopicPartition, Long> firstChanged(Map<TopicPartition, OffsetRanges> withdrawn) throws IOException {
        Map<TopicPartition, OffsetRanges> stored = rewind.skipped();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (stored.isEmpty() && lastFiles.isEmpty()) {
            // This sink has not used the folder before.
            return offsets;
        }
        withdrawn.forEach((partition, ranges) -> {
            long first = ranges.firstDifference(stored.getOrDefault(partition, OffsetRanges.NONE))
                    .orElse(Long.MAX_VALUE);
            if (first < positions.getOrDefault(partition, 0L)) {
                offsets.put(partition, first);
            }
        });
        return offsets;
    }

    /** Returns the positions before the files that contain these offsets. */
    private Map<TopicPartition, Long> positionsBefore(Map<TopicPartition, Long> offsets) throws IOException {
        Map<TopicPartition, Long> wrong = new HashMap<>(offsets);
        // The files of all partitions have the columns that a wrong record has added.
        Map<TopicPartition, Long> withWrongColumns =
                rewind.firstColumnChange(offsets).map(ColumnChange::fileStarts).orElse(Map.of());
        for (TopicPartition partition : partitions) {
            long start = withWrongColumns.getOrDefault(partition, Long.MAX_VALUE);
            if (start < positions.getOrDefault(partition, 0L)) {
                wrong.merge(partition, start, Math::min);
            }
        }
        return rewind.fileStarts(wrong);
    }

    private Optional<String> setAside(
            Map<TopicPartition, Long> offsets, Consumer<Map<TopicPartition, Long>> beforeChange) throws IOException {
        Map<TopicPartition, Long> starts = positionsBefore(offsets);
        beforeChange.accept(starts);
        Optional<Location> folder = rewind.setAside(starts);
        positions.putAll(starts);
        // The entry names no file. It keeps the position, and shows that the earlier files belong to this sink.
        starts.forEach((partition, start) ->
                lastFiles.put(partition, new Entry(partition, start - 1, start, 0, sink.extension(), null)));
        columns = declared(
                rewind.firstColumnChange(offsets).map(ColumnChange::before).orElse(columns));
        lock.store(lastFiles.values(), columns);
        rewind.undoColumnChanges(offsets);
        return folder.map(Location::toString);
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        Map<TopicPartition, TextBuffer> contents = new LinkedHashMap<>();
        Map<TopicPartition, Long> first = new HashMap<>();
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        List<ColumnChange> changes = new ArrayList<>();
        Columns before = columns;
        for (SinkRecord record : records) {
            if (record.value() == null && sink.skipsNullValues()) {
                continue;
            }
            first.putIfAbsent(record.partition(), record.offset());
            Columns previous = columns;
            try {
                columns = encoder.encode(
                        record, columns, contents.computeIfAbsent(record.partition(), any -> new TextBuffer()));
            } catch (BadFormat e) {
                reasons.put(record, String.valueOf(e.getMessage()));
            }
            if (!columns.equals(previous)) {
                changes.add(new ColumnChange(record.partition(), record.offset(), nextFileStarts(), previous));
            }
        }
        if (!reasons.isEmpty()) {
            columns = before;
            throw new RejectedRecords(reasons);
        }
        if (contents.isEmpty()) {
            return;
        }
        try {
            for (var content : contents.entrySet()) {
                TopicPartition partition = content.getKey();
                Entry entry = open.add(partition)
                        ? new Entry(
                                partition,
                                first.getOrDefault(partition, 0L),
                                0,
                                0,
                                sink.extension() + (isReplacement ? SinkFiles.NEW : ""),
                                encoder.isConverted() ? sink.format() : null)
                        : Objects.requireNonNull(lastFiles.get(partition));
                lock.append(entry, content.getValue().toBytes());
                lastFiles.put(
                        partition, entry.plus(content.getValue().size(), nextOffsets.getOrDefault(partition, 0L)));
            }
            rewind.addColumnChanges(changes);
            lock.store(lastFiles.values(), columns);
            finishIf(entry -> entry.bytes() >= sink.rollBytes());
        } catch (IOException e) {
            throw retriable(e);
        }
    }

    /** Returns the lowest offset of each partition that is not in a finished file yet. */
    private Map<TopicPartition, Long> nextFileStarts() {
        Map<TopicPartition, Long> starts = new HashMap<>();
        partitions.forEach(partition -> starts.put(partition, positions.getOrDefault(partition, 0L)));
        lastFiles.forEach((partition, last) ->
                starts.merge(partition, open.contains(partition) ? last.firstOffset() : last.nextOffset(), Math::max));
        return starts;
    }

    @Override
    public Map<TopicPartition, Long> unsavedOffsets() {
        return lock.unsavedOffsets();
    }

    @Override
    public boolean complete(long nowMs, boolean isForced) throws IOException {
        try {
            finishIf(entry ->
                    isForced || nowMs - openSinceMs.computeIfAbsent(entry.partition(), any -> nowMs) >= sink.rollMs());
        } catch (IOException e) {
            throw retriable(e);
        }
        return open.isEmpty();
    }

    private void finishIf(Predicate<Entry> isDue) throws IOException {
        for (Entry entry : lastFiles.values()) {
            if (open.contains(entry.partition()) && isDue.test(entry)) {
                finish(entry);
                open.remove(entry.partition());
                openSinceMs.remove(entry.partition());
            }
        }
    }

    /** The disk may be full, for example. The sink is then opened again, and reports which offsets it has written. */
    private RetriableFailure retriable(IOException failure) {
        return new RetriableFailure("cannot write to " + sink.location() + ": " + failure.getMessage(), failure);
    }

    /** Finishes all files of a replacement, records them even if there are none, and releases the lock. */
    void endStaging(Map<TopicPartition, OffsetRanges> withdrawn) throws IOException {
        rewind.storeSkipped(withdrawn);
        complete(0, true);
        lock.store(lastFiles.values(), columns);
        lock.close();
    }

    /** Releases the lock, and leaves the open files as they are. */
    void abandon() throws IOException {
        lock.close();
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            finishStored();
        }
    }
}
