package io.splashdam.broker.log.segment;

import io.splashdam.broker.record.BatchView;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes the checksums and the digest of consecutive batches, which may be passed in parts. Used once. */
final class SliceCheck {
    private final BatchView view = new BatchView();
    private final CRC32C crc = new CRC32C();
    private int digest;
    private int bytes;
    private int validBytes;
    private int batchEnd;
    private int expectedCrc;

    SliceCheck(int startDigest) {
        digest = startDigest;
    }

    /** Adds the bytes from {@link #bytes} on, except for an incomplete header. Returns false if it cannot continue. */
    boolean add(ByteBuffer part) {
        int limit = part.limit();
        int start = bytes;
        while (bytes - start < limit) {
            int at = bytes - start;
            if (bytes == batchEnd) {
                if (!view.wrap(part.limit(limit), at).hasHeader()) {
                    break;
                }
                if (view.sizeBytes() < BatchView.HEADER_BYTES || view.sizeBytes() > Integer.MAX_VALUE - bytes) {
                    return false;
                }
                batchEnd = bytes + view.sizeBytes();
                expectedCrc = view.crc();
                digest = Digests.add(digest, view);
                crc.reset();
                at += BatchView.ATTRIBUTES;
            }
            int end = Math.min(limit, batchEnd - start);
            crc.update(part.limit(end).position(at));
            bytes = start + end;
            if (bytes == batchEnd) {
                if ((int) crc.getValue() != expectedCrc) {
                    return false;
                }
                validBytes = bytes;
            }
        }
        return bytes > start;
    }

    /** Returns how many bytes have been added. */
    int bytes() {
        return bytes;
    }

    /** Returns the size of the batches before the first one that is incomplete or has a wrong checksum. */
    int validBytes() {
        return validBytes;
    }

    int digest() {
        return digest;
    }
}
