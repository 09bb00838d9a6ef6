package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Upload;
import io.splashdam.connect.internal.file.sink.FileSinkOptions.Format;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the open files of a sink in temporary files, and publishes each of them with a conditional write of
 * {@code .written-ID} (docs/internals/design/files.md). A new writer changes that object first, so a former writer can
 * publish nothing further.
 *
 * <pre>
 *   append to a temporary file ─► upload to .staged-ID/FOLDER ─► .written-ID has the file and FOLDER ─► moved to the final names
 *          a failure or a kill: read from the topic again        a failure or a kill: the next writer moves the files
 *
 *   &#64;lock 7-3fa85f64 7-3fa85f64-12      the epoch of the writer with a random text, and the last FOLDER
 * </pre>
 */
final class BucketSinkLock implements FileSinkLock {
    private static final String NO_FOLDER = "0-none";

    private final BucketLocation directory;
    private final BucketLocation file;
    private final Location staging;
    private final Map<TopicPartition, FileChannel> openFiles = new HashMap<>();
    private String writer = "";
    private int folders;

    /** What the writer has stored, including the open files. */
    private Written stored = Written.NOTHING;

    /** What the bucket has, which lacks the open files. */
    private Written saved = Written.NOTHING;

    private @Nullable String version;

    /** True from the beginning of a change of the bucket until it has succeeded. */
    private boolean hasFailed;

    private BucketSinkLock(BucketLocation directory, String id) {
        this.directory = directory;
        this.file = directory.resolve(Written.nameOf(id));
        this.staging = directory.resolve(".staged-" + id);
    }

    static BucketSinkLock take(BucketLocation directory, String id) throws IOException {
        BucketSinkLock lock = new BucketSinkLock(directory, id);
        lock.take();
        return lock;
    }

    private void take() throws IOException {
        List<String> lines = readPresentVersion();
        String[] before = lines.stream()
                .filter(line -> line.startsWith(Written.LOCK))
                .findFirst()
                .map(line -> line.substring(Written.LOCK.length()).split(" ", 2))
                .orElse(new String[] {NO_FOLDER, NO_FOLDER});
        long epoch = epochOf(before[0]) + 1;
        writer = epoch + "-" + Long.toHexString(UUID.randomUUID().getLeastSignificantBits());
        stored = Written.parse(file, lines);
        save(stored, before[1]);
        expectConditionalWrites(before[1]);
        publish(before[1]);
        deleteUploadsBefore(epoch);
    }

    private List<String> readPresentVersion() throws IOException {
        Optional<BucketLocation> found = file.find();
        if (found.isEmpty()) {
            return List.of();
        }
        // If the object is replaced meanwhile, the write with this version fails.
        version = Objects.requireNonNull(found.get().stamp()).version();
        return SinkFiles.lines(found.get());
    }

    private static long epochOf(String writerOrFolder) {
        return Long.parseLong(writerOrFolder.substring(0, writerOrFolder.indexOf('-')));
    }

    /** Some servers ignore the condition of a write. Two writers would then publish the same records. */
    private void expectConditionalWrites(String folder) throws IOException {
        if (file.writeIf("0".repeat(32), textOf(saved, folder)).isPresent()) {
            throw new IOException("the server of " + directory
                    + " ignores the header If-Match, without which a sink cannot write exactly once;"
                    + " use a server or a version that supports conditional writes");
        }
    }

    /** Later epochs stay, because this writer may have been frozen since it took the lock. */
    private void deleteUploadsBefore(long epoch) throws IOException {
        for (Location folder : staging.list()) {
            if (folder.name().matches("\\d{1,18}-.*") && epochOf(folder.name()) < epoch) {
                SinkFiles.deleteTree(folder, this);
            }
        }
    }

    @Override
    public void expectHeld() throws IOException {
        FileStamp stamp = file.stamp();
        if (stamp == null || !stamp.version().equals(version)) {
            throw lost();
        }
    }

    private RetriableFailure lost() {
        return new RetriableFailure(file + " has changed: another instance of this connector may write there", null);
    }

    /** After a failure, the open files no longer count, so that closing the sink does not wait for the bucket again. */
    @Override
    public Written stored() {
        return hasFailed ? Written.NOTHING : stored;
    }

    @Override
    public void store(Collection<Entry> entries, Columns columns) throws IOException {
        stored = new Written(List.copyOf(entries), columns);
        Written finished = withoutOpenFiles();
        if (!finished.equals(saved)) {
            save(finished, NO_FOLDER);
        }
    }

    /** Returns the stored entries, in which the last finished file of a partition takes the place of an open one. */
    private Written withoutOpenFiles() {
        List<Entry> entries = new ArrayList<>();
        for (Entry entry : stored.entries()) {
            if (openFiles.containsKey(entry.partition())) {
                saved.entries().stream()
                        .filter(each -> each.partition().equals(entry.partition()))
                        .forEach(entries::add);
            } else {
                entries.add(entry);
            }
        }
        return new Written(entries, stored.columns());
    }

    private void save(Written next, String folder) throws IOException {
        hasFailed = true;
        version = file.writeIf(version, textOf(next, folder)).orElseThrow(this::lost);
        saved = next;
        hasFailed = false;
    }

    private byte[] textOf(Written written, String folder) {
        return (written.toText() + Written.LOCK + writer + " " + folder + "\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void append(Entry entry, byte[] bytes) throws IOException {
        FileChannel open = openFiles.get(entry.partition());
        if (open == null) {
            open = DiskLocation.openTemporaryFile();
            openFiles.put(entry.partition(), open);
        }
        ByteBuffer content = ByteBuffer.wrap(bytes);
        while (content.hasRemaining()) {
            open.write(content, entry.bytes() + content.position());
        }
    }

    @Override
    public void finish(Entry entry, Columns columns, boolean escapesFormulas) throws IOException {
        FileChannel open = openFiles.get(entry.partition());
        if (open == null || saved.entries().contains(entry)) {
            return;
        }
        String folder = writer + "-" + ++folders;
        hasFailed = true;
        upload(open, entry, columns, escapesFormulas, staging.resolve(folder));
        openFiles.remove(entry.partition());
        open.close();
        save(withoutOpenFiles(), folder);
        hasFailed = true;
        publish(folder);
        hasFailed = false;
    }

    private static void upload(FileChannel open, Entry entry, Columns columns, boolean escapesFormulas, Location folder)
            throws IOException {
        String name = entry.finalName() + SinkFiles.NEW;
        Format format = entry.conversion();
        if (format == null) {
            try (Upload upload = folder.resolve(name).create()) {
                Channels.newInputStream(open.truncate(entry.bytes()).position(0))
                        .transferTo(upload);
                upload.publish();
            }
            return;
        }
        Conversion conversion = new Conversion(open, entry, format, columns, escapesFormulas);
        for (String dateFolder : conversion.folders()) {
            try (Upload upload = folder.resolve(dateFolder.isEmpty() ? name : dateFolder + "/" + name)
                    .create()) {
                conversion.write(dateFolder, upload);
                upload.publish();
            }
        }
    }

    /** Moves the files of a folder that {@code .written-ID} names. A writer that wakes up later finds nothing to move. */
    private void publish(String folderName) throws IOException {
        Location folder = staging.resolve(folderName);
        for (Location staged : folder.list(Location.ANY_DEPTH, any -> true)) {
            String path = Objects.requireNonNull(staged.relativeTo(folder));
            try {
                if (path.endsWith(SinkFiles.NEW)) {
                    staged.moveTo(directory.resolve(path.substring(0, path.length() - SinkFiles.NEW.length())));
                }
            } catch (NoSuchFileException e) {
                // The former writer or the next one may have moved the file. Otherwise it has the only copy of its
                // records.
                if (folder.resolve(path).isFile()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public Map<TopicPartition, Long> unsavedOffsets() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (Entry entry : stored.entries()) {
            if (openFiles.containsKey(entry.partition())) {
                offsets.put(entry.partition(), entry.firstOffset());
            }
        }
        return offsets;
    }

    @Override
    public void close() throws IOException {
        for (FileChannel open : openFiles.values()) {
            open.close();
        }
        openFiles.clear();
    }
}
