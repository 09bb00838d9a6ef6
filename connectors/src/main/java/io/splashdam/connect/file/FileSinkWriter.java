package io.splashdam.connect.file;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.RejectedRecords;
import io.splashdam.connect.RetriableFailure;
import io.splashdam.connect.Sink;
import io.splashdam.connect.SinkConnector;
import io.splashdam.connect.SinkRecord;
import io.splashdam.connect.file.FileSinkLock.Entry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes files that are complete as soon as they have their final names.
 *
 * <pre>
 *   all temporary files, forced ─► their names in .written-ID ─► renamed ─► directory forced
 *      a failure or a kill: written again      a failure or a kill: renamed when the sink is opened again
 * </pre>
 */
final class FileSinkWriter implements Sink {
    private static final String TEMPORARY = ".tmp";

    private final FileSink sink;
    private final FileSinkLock lock;
    private final Map<TopicPartition, Long> positions;

    /** The files that were written before this sink was opened. Their offsets may not be committed until after the first write. */
    private List<Entry> uncommitted;

    private FileSinkWriter(
            FileSink sink, FileSinkLock lock, Map<TopicPartition, Long> positions, List<Entry> uncommitted) {
        this.uncommitted = uncommitted;
        this.sink = sink;
        this.lock = lock;
        this.positions = positions;
    }

    static FileSinkWriter open(FileSink sink, SinkConnector.Context context) throws IOException {
        Files.createDirectories(sink.directory());
        FileSinkLock lock = FileSinkLock.take(sink.directory(), context.id());
        try {
            Map<TopicPartition, Long> positions = new HashMap<>(context.committed());
            List<Entry> uncommitted = lock.stored();
            for (Entry entry : uncommitted) {
                rename(sink, entry);
                if (context.partitions().contains(entry.partition())) {
                    positions.merge(entry.partition(), entry.nextOffset(), Math::max);
                }
            }
            for (Map.Entry<String, String> topic : context.topicIds().entrySet()) {
                checkTopicId(sink.directory(), context.id(), topic.getKey(), topic.getValue());
            }
            for (TopicPartition partition : context.partitions()) {
                found(sink, partition).forEach(next -> positions.merge(partition, next, Math::max));
            }
            return new FileSinkWriter(sink, lock, positions, uncommitted);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Gives a complete file its final name. The file may already have been renamed, or even removed. */
    private static void rename(FileSink sink, Entry entry) throws IOException {
        Path file = sink.directory().resolve(entry.fileName());
        Path temporary = sink.directory().resolve(entry.fileName() + TEMPORARY);
        if (Files.exists(temporary)) {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Refuses a topic that has been created again, because its files would get the names of earlier ones. */
    private static void checkTopicId(Path directory, String connector, String topic, String id) throws IOException {
        Path file = directory.resolve(".id-" + topic);
        // The file is empty if the process was killed while it wrote the id.
        String stored = Files.exists(file) ? Files.readString(file) : "";
        if (stored.isEmpty()) {
            FileSinkLock.write(file, id.getBytes(StandardCharsets.UTF_8));
        } else if (!stored.equals(id)) {
            throw new IOException("topic " + topic + " was deleted and created again after " + connector
                    + " had begun to write it to " + directory + ", so file names would repeat; use another directory,"
                    + " or rename this one");
        }
    }

    /** Returns the offsets after each finished file of a partition. Deletes incomplete files. */
    private static List<Long> found(FileSink sink, TopicPartition partition) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(partition + "-") + "\\d{20}-(\\d{20})\\.[^.]+(\\.tmp)?");
        List<Long> next = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(sink.directory())) {
            for (Path file : files) {
                Matcher matcher = name.matcher(file.getFileName().toString());
                if (matcher.matches() && matcher.group(2) != null) {
                    Files.deleteIfExists(file);
                } else if (matcher.matches()) {
                    next.add(Long.parseLong(matcher.group(1)) + 1);
                }
            }
        }
        return next;
    }

    @Override
    public boolean storesPositions() {
        return true;
    }

    @Override
    public Map<TopicPartition, Long> positions() {
        return Map.copyOf(positions);
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        check(records);
        Map<TopicPartition, ByteArrayOutputStream> contents = new LinkedHashMap<>();
        Map<TopicPartition, Long> first = new HashMap<>();
        for (SinkRecord record : records) {
            byte[] value = record.value();
            ByteArrayOutputStream content =
                    contents.computeIfAbsent(record.partition(), partition -> new ByteArrayOutputStream());
            first.putIfAbsent(record.partition(), record.offset());
            if (value != null) {
                content.writeBytes(value);
                content.write('\n');
            }
        }
        if (contents.isEmpty()) {
            return;
        }
        List<Entry> entries = new ArrayList<>();
        contents.keySet().forEach(partition -> {
            long next = nextOffsets.getOrDefault(partition, 0L);
            String name = String.format(
                    "%s-%020d-%020d.%s", partition, first.getOrDefault(partition, 0L), next - 1, sink.extension());
            entries.add(new Entry(partition, next, name));
        });
        try {
            writeTemporary(entries, contents);
            lock.store(withUncommitted(entries));
            for (Entry entry : entries) {
                rename(sink, entry);
            }
            try (FileChannel directory = FileChannel.open(sink.directory(), StandardOpenOption.READ)) {
                // Forcing the directory makes the new names durable.
                directory.force(true);
            }
            uncommitted = List.of();
        } catch (IOException e) {
            // The disk may be full, for example. The sink is then opened again, and reports which offsets it has
            // written.
            throw new RetriableFailure("cannot write to " + sink.directory() + ": " + e.getMessage(), e);
        }
    }

    private List<Entry> withUncommitted(List<Entry> entries) {
        List<Entry> all = new ArrayList<>(entries);
        for (Entry earlier : uncommitted) {
            if (entries.stream().noneMatch(entry -> entry.partition().equals(earlier.partition()))) {
                all.add(earlier);
            }
        }
        return all;
    }

    private void writeTemporary(List<Entry> entries, Map<TopicPartition, ByteArrayOutputStream> contents)
            throws IOException {
        for (Entry entry : entries) {
            ByteArrayOutputStream content = contents.get(entry.partition());
            FileSinkLock.write(
                    sink.directory().resolve(entry.fileName() + TEMPORARY),
                    content == null ? new byte[0] : content.toByteArray());
        }
    }

    private static void check(List<SinkRecord> records) throws RejectedRecords {
        Map<SinkRecord, String> reasons = new IdentityHashMap<>();
        for (SinkRecord record : records) {
            byte[] value = record.value();
            if (value == null) {
                reasons.put(record, "has no value, which a file of lines cannot represent");
                continue;
            }
            for (int i = 0; i < value.length; i++) {
                if (value[i] == '\n') {
                    reasons.put(record, "has a line feed at byte " + (i + 1) + ", which a file of lines cannot hold");
                    break;
                }
            }
        }
        if (!reasons.isEmpty()) {
            throw new RejectedRecords(reasons);
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
