package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.sink.SinkFiles.Finished;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.pipeline.connector.OffsetRanges;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes all files of a sink again, to a hidden folder, and publishes them with a {@link FileSwap}. A file belongs to the
 * sink whose {@code .written-ID} names its topic.
 */
public final class FileReplacement implements ReplacingSink {
    private final FileSinkOptions sink;
    private final List<String> formerIds;
    private final FileSinkLock lock;
    private final FileSwap swap;
    private final FileSinkWriter staged;
    private final Map<TopicPartition, OffsetRanges> withdrawn;

    private FileReplacement(
            FileSinkOptions sink,
            List<String> formerIds,
            FileSinkLock lock,
            FileSwap swap,
            FileSinkWriter staged,
            Map<TopicPartition, OffsetRanges> withdrawn) {
        this.sink = sink;
        this.formerIds = formerIds;
        this.lock = lock;
        this.swap = swap;
        this.staged = staged;
        this.withdrawn = withdrawn;
    }

    /** Implements {@link ReplacingSinkConnector#replacement}. */
    public static Replacement check(Location directory, Replacement.Request request) throws IOException {
        Set<String> own = new HashSet<>();
        Map<String, String> otherWriters = new HashMap<>();
        // The files are listed first, because a running sink records a topic before its first file appears.
        List<Finished> files = SinkFiles.in(directory);
        for (String id : Written.ids(directory)) {
            Set<String> topics = Written.read(directory, id).topics();
            if (id.equals(request.id()) || request.formerIds().contains(id)) {
                own.addAll(topics);
            } else {
                topics.forEach(topic -> otherWriters.put(topic, id));
            }
        }
        int count = 0;
        for (Finished file : files) {
            String topic = file.partition().topic();
            if (!own.contains(topic) && !request.topics().contains(topic)) {
                continue;
            }
            String other = otherWriters.get(topic);
            if (other != null) {
                return impossible("sink " + other + " has also written topic " + topic + " to " + directory
                        + "; use another directory, or move the files of this topic away and delete "
                        + directory.resolve(Written.nameOf(other)));
            }
            if (!own.contains(topic)) {
                return impossible(
                        directory + " has files of topic " + topic + " that this sink has not written, such as "
                                + file.location().name() + "; move them away, or use another directory");
            }
            count++;
        }
        return new Replacement(
                Replacement.Kind.OWN,
                count == 0
                        ? "writes new files to " + directory
                        : "replaces " + count + (count == 1 ? " file in " : " files in ") + directory
                                + ", and keeps the old results in " + FileSwap.replaced(directory, request.id()));
    }

    private static Replacement impossible(String text) {
        return new Replacement(Replacement.Kind.IMPOSSIBLE, text);
    }

    public static FileReplacement open(
            FileSinkOptions sink,
            SinkConnector.Context context,
            Replacement.Request request,
            Map<TopicPartition, OffsetRanges> withdrawn)
            throws IOException {

        FileSinkLock lock = FileSinkLock.take(sink.location(), context.id());
        try {
            FileSwap swap = new FileSwap(sink.location(), context.id(), lock);
            swap.resume();
            Replacement possible = check(sink.location(), request);
            if (possible.kind() != Replacement.Kind.OWN) {
                throw new IOException(possible.text());
            }
            FileSinkWriter.finishOpenFiles(sink, context.id(), lock);
            List<String> formerIds = Written.ids(sink.location()).stream()
                    .filter(id -> request.formerIds().contains(id) && !id.equals(context.id()))
                    .toList();
            return new FileReplacement(
                    sink, formerIds, lock, swap, FileSinkWriter.open(sink, swap.staging(), context), withdrawn);
        } catch (IOException | RuntimeException | Error e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        staged.write(records, nextOffsets);
    }

    @Override
    public void publish(Map<TopicPartition, Long> nextOffsets) throws IOException {
        staged.endStaging(withdrawn);
        for (String id : formerIds) {
            adopt(id);
        }
        swap.commit();
    }

    /** Makes the files of a former sink the files of this one, and deletes the hidden files of the former sink. */
    private void adopt(String formerId) throws IOException {
        Location directory = sink.location();
        try (FileSinkLock formerLock = FileSinkLock.take(directory, formerId)) {
            new FileSwap(directory, formerId, formerLock).end();
            FileSinkWriter.finishOpenFiles(sink, formerId, formerLock);
            Written own = lock.stored();
            Map<TopicPartition, Entry> entries = new LinkedHashMap<>();
            formerLock.stored().entries().forEach(entry -> entries.put(entry.partition(), entry));
            own.entries().forEach(entry -> entries.put(entry.partition(), entry));
            lock.store(entries.values(), own.columns());
            SinkFiles.deleteTree(FileSwap.replaced(directory, formerId), lock);
            new FileRewind(directory, formerId, formerLock).forget();
            FileSinkLock.file(directory, formerId).delete();
            directory.resolve(Written.nameOf(formerId)).delete();
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            staged.abandon();
            swap.discard();
        }
    }
}
