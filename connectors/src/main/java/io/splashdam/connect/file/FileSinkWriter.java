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
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes files that are complete as soon as they have their final names.
 *
 * <pre>
 *   append to the open files, forced ─► their sizes in .written-ID ─► … ─► cut to that size, renamed
 *      a failure or a kill: written again      a failure or a kill: finished when the sink is opened again
 * </pre>
 */
final class FileSinkWriter implements Sink {
    private final FileSink sink;
    private final FileSinkLock lock;
    private final Map<TopicPartition, Long> positions;
    private final Map<TopicPartition, Entry> lastFiles = new LinkedHashMap<>();
    private final Set<TopicPartition> open = new HashSet<>();
    private final Map<TopicPartition, Long> openSinceMs = new HashMap<>();

    private FileSinkWriter(FileSink sink, FileSinkLock lock, Map<TopicPartition, Long> positions, List<Entry> stored) {
        this.sink = sink;
        this.lock = lock;
        this.positions = positions;
        stored.forEach(entry -> lastFiles.put(entry.partition(), entry));
    }

    static FileSinkWriter open(FileSink sink, SinkConnector.Context context) throws IOException {
        Files.createDirectories(sink.directory());
        FileSinkLock lock = FileSinkLock.take(sink.directory(), context.id());
        try {
            Map<TopicPartition, Long> positions = new HashMap<>(context.committed());
            List<Entry> stored = lock.stored();
            for (Entry entry : stored) {
                finish(sink.directory(), entry);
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
            return new FileSinkWriter(sink, lock, positions, stored);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Gives a file its final name, without the rest of a failed write. It may already have been renamed, or even removed. */
    private static void finish(Path directory, Entry entry) throws IOException {
        Path file = directory.resolve(entry.openName());
        if (Files.exists(file)) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(entry.bytes()).force(true);
            }
            Files.move(file, directory.resolve(entry.finalName()), StandardCopyOption.ATOMIC_MOVE);
            forceNames(directory);
        }
    }

    private static void forceNames(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Refuses a topic that has been created again, because its files would get the names of earlier ones. */
    private static void checkTopicId(Path directory, String connector, String topic, String id) throws IOException {
        Path file = directory.resolve(".id-" + topic);
        // The file is empty if the process was killed while it wrote the id.
        String stored = Files.exists(file) ? Files.readString(file) : "";
        if (stored.isEmpty()) {
            FileSinkLock.write(file, id.getBytes(StandardCharsets.UTF_8), StandardOpenOption.TRUNCATE_EXISTING);
        } else if (!stored.equals(id)) {
            throw new IOException("topic " + topic + " was deleted and created again after " + connector
                    + " had begun to write it to " + directory + ", so file names would repeat; use another directory,"
                    + " or rename this one");
        }
    }

    /** Returns the offsets after each finished file of a partition. Deletes incomplete files. */
    private static List<Long> found(FileSink sink, TopicPartition partition) throws IOException {
        Pattern name = Pattern.compile(Pattern.quote(partition + "-") + "\\d{20}(?:-(\\d{20})\\.[^.]+|\\.tmp)");
        List<Long> next = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(sink.directory())) {
            for (Path file : files) {
                Matcher matcher = name.matcher(file.getFileName().toString());
                if (matcher.matches() && matcher.group(1) == null) {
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
        try {
            for (var content : contents.entrySet()) {
                TopicPartition partition = content.getKey();
                Entry before = open.add(partition)
                        ? new Entry(partition, first.getOrDefault(partition, 0L), 0, 0, sink.extension())
                        : Objects.requireNonNull(lastFiles.get(partition));
                append(before, content.getValue().toByteArray());
                lastFiles.put(
                        partition, before.plus(content.getValue().size(), nextOffsets.getOrDefault(partition, 0L)));
            }
            lock.store(lastFiles.values());
            forceNames(sink.directory());
            finishIf(entry -> entry.bytes() >= sink.rollBytes());
        } catch (IOException e) {
            throw retriable(e);
        }
    }

    private void append(Entry entry, byte[] lines) throws IOException {
        Path file = sink.directory().resolve(entry.openName());
        if (entry.bytes() > 0 && Files.size(file) != entry.bytes()) {
            throw new IOException("another program has changed " + file);
        }
        FileSinkLock.write(file, lines, StandardOpenOption.APPEND);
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
                finish(sink.directory(), entry);
                open.remove(entry.partition());
                openSinceMs.remove(entry.partition());
            }
        }
    }

    /** The disk may be full, for example. The sink is then opened again, and reports which offsets it has written. */
    private RetriableFailure retriable(IOException failure) {
        return new RetriableFailure("cannot write to " + sink.directory() + ": " + failure.getMessage(), failure);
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
        // After a failed write, only the disk knows which sizes are valid.
        try (lock) {
            for (Entry entry : lock.stored()) {
                finish(sink.directory(), entry);
            }
        }
    }
}
