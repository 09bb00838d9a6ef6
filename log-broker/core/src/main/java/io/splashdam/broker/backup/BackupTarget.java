package io.splashdam.broker.backup;

import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.util.List;

/** The folder of a backup that is being written. Owned by one thread. */
public interface BackupTarget extends AutoCloseable {
    /** Marks a backup until it is published: as the end of its name on a disk, and as an object in a bucket. */
    String INCOMPLETE = ".incomplete";

    /** Claims a folder that is empty or has an interrupted backup, whose files it keeps. */
    static BackupTarget open(Location target) throws IOException {
        return target instanceof BucketLocation bucket
                ? new BucketTarget(bucket)
                : new DiskTarget(((DiskLocation) target).path());
    }

    /** Returns where the files are written. */
    Location folder();

    /** Deletes all files but these, and makes the names of the others durable. */
    void retain(List<BackupFile> files) throws IOException;

    /** Deletes what has been written. */
    void discard() throws IOException;

    /** Writes the manifest, which makes the backup complete. The listed files must have been published. */
    Summary publish(Manifest manifest) throws IOException;

    @Override
    void close() throws IOException;
}
