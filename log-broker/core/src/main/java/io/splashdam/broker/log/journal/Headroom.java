package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.disk.Disk;
import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Keeps records from using the last free space of a disk. There are two limits. New input stops first, so that state stores,
 * results and other programs still have space. On a node of a cluster, all other records stop later. A node stops if it cannot write
 * its metadata log, and the disks of replicas fill up together. No controller would then be left to delete a topic.
 *
 * <p>Synchronized, because the append thread and sources write records, and the checkpointer tests whether there is space again.
 */
public final class Headroom {
    /** The metadata log of an idle cluster grows by this much in about a day. */
    private static final long METADATA_BYTES = 16 << 20;

    /** New input leaves this part of the disk free, but not more than {@link #MAX_MARGIN_BYTES}. */
    private static final double MARGIN = 0.05;

    private static final long MAX_MARGIN_BYTES = 1L << 30;

    /** The file system is asked again after this many bytes. */
    private static final long MAX_CREDIT_BYTES = 4 << 20;

    /** Even a small write may need a new block. */
    private static final int BLOCK_BYTES = 4096;

    private final LongSupplier usableBytes;
    private final LongSupplier keptBytes;
    private final String purpose;
    private long creditBytes;

    Headroom(LongSupplier usableBytes, LongSupplier keptBytes, String purpose) {
        this.usableBytes = usableBytes;
        this.keptBytes = keptBytes;
        this.purpose = purpose;
    }

    /** Returns the headroom of a node of a cluster. It includes a journal file, because these are created on demand. */
    public static Headroom of(Disk disk, LogDirectoryConfig config) {
        return new Headroom(
                disk::usableBytes, () -> METADATA_BYTES + config.journalFileBytes(), "for the cluster's metadata");
    }

    /** Returns the headroom that producers and sources leave. It follows the size of the disk, which can change. */
    static Headroom ofInput(Disk disk) {
        return new Headroom(disk::usableBytes, () -> marginBytes(disk.totalBytes()), "that new input must leave free");
    }

    /** Returns the free space that new input and repairs leave on a disk of this size. */
    public static long marginBytes(long totalBytes) {
        return Math.min(MAX_MARGIN_BYTES, (long) (MARGIN * totalBytes));
    }

    /** Returns how many bytes must stay free. */
    public long keptBytes() {
        return keptBytes.getAsLong();
    }

    /** Returns how many bytes records may still use. */
    long spareBytes() {
        return usableBytes.getAsLong() - keptBytes();
    }

    /** Accounts for a write, or throws if it would leave too little space. */
    synchronized void take(long bytes) throws IOException {
        creditBytes -= bytes + BLOCK_BYTES;
        if (creditBytes < 0) {
            creditBytes = Math.min(MAX_CREDIT_BYTES, spareBytes() - bytes);
        }
        if (creditBytes < 0) {
            throw new IOException("No space left, except " + (keptBytes() >> 20) + " MiB " + purpose);
        }
    }
}
