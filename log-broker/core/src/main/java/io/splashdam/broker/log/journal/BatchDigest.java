package io.splashdam.broker.log.journal;

import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Computes a digest of consecutive batches: the CRC-32C of their headers. Each header contains the checksum of its
 * batch, which has been verified or computed before, so the records need not be read again. Used by one thread at a
 * time.
 */
final class BatchDigest {
    private final CRC32C crc = new CRC32C();
    private final BatchView batch = new BatchView();

    BatchDigest reset() {
        crc.reset();
        return this;
    }

    /** Adds whole batches, from position to limit. */
    void add(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            addHeader(batches, at);
        }
    }

    private void addHeader(ByteBuffer batches, int at) {
        batch.wrap(batches, at);
        crc.update(batches.duplicate().limit(at + BatchView.HEADER_BYTES).position(at));
    }

    /** Adds batches that were read from the disk. Returns false if they are not whole or a checksum does not match. */
    boolean addIfValid(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            batch.wrap(batches, at);
            if (!batch.hasHeader() || !batch.isValid()) {
                return false;
            }
            addHeader(batches, at);
        }
        return true;
    }

    /** Returns the digest of the batches that have been added. */
    int value() {
        return (int) crc.getValue();
    }
}
