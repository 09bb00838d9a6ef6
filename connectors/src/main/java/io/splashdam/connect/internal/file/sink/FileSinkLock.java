package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.sink.Written.Entry;
import io.splashdam.connect.internal.format.Columns;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/**
 * Gives one writer the files of a sink in a directory. It keeps the open files and {@link Written}, because a disk and a bucket
 * differ in what they can make durable at once. Owned by one thread.
 */
public interface FileSinkLock extends AutoCloseable {
    /**
     * On a disk, fails while another writer has the lock. In a bucket, takes it away from that writer, which may be frozen.
     *
     * @throws RetriableFailure if another writer has the lock, or takes it at the same time
     */
    static FileSinkLock take(Location directory, String id) throws IOException {
        return directory instanceof BucketLocation bucket
                ? BucketSinkLock.take(bucket, id)
                : DiskSinkLock.take((DiskLocation) directory, id);
    }

    /** Returns the file that exists from the first {@link #take} on. */
    static Location file(Location directory, String id) {
        return directory.resolve(directory instanceof BucketLocation ? Written.nameOf(id) : ".lock-" + id);
    }

    /** Fails if another writer has taken the lock. Called before each change of a finished file. */
    void expectHeld() throws IOException;

    /** Returns what was stored last. */
    Written stored() throws IOException;

    /** Replaces the stored entries atomically, before the files get their final names. */
    void store(Collection<Entry> entries, Columns columns) throws IOException;

    /** Appends to the open file that an entry describes. The bytes count when a longer entry has been stored. */
    void append(Entry entry, byte[] bytes) throws IOException;

    /** Gives a stored file its final name, without the rest of a failed write. It may already have been finished, or even removed. */
    void finish(Entry entry, Columns columns, boolean escapesFormulas) throws IOException;

    /** Implements {@link io.splashdam.pipeline.connector.BufferingSink#unsavedOffsets}. */
    Map<TopicPartition, Long> unsavedOffsets();

    @Override
    void close() throws IOException;
}
