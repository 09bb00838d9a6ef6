package io.splashdam.broker.record;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Changes the compression of batches to the one that the topic setting {@code compression.type} requires. The records
 * are compressed again but not changed. In the header, only the codec, the length and the checksum change.
 *
 * <p>Not thread-safe. Throws {@link MalformedBatchException} if a batch cannot be decompressed. The result may be
 * larger than {@code max.message.bytes}, so the caller must check the size afterwards, as Kafka does.
 */
public final class CompressionConversion {
    private final BoundedBytes decompressed;
    private final BoundedBytes converted = new BoundedBytes(Integer.MAX_VALUE - 8);

    /**
     * Creates a converter.
     *
     * @param maxDecompressedBytes the maximum size of a batch after decompression
     */
    public CompressionConversion(int maxDecompressedBytes) {
        this.decompressed = new BoundedBytes(maxDecompressedBytes);
    }

    /**
     * Returns {@code batches} itself if all batches already have the codec. Otherwise returns a new heap buffer with
     * the converted batches.
     */
    public ByteBuffer convert(ByteBuffer batches, Compression target) {
        BatchView batch = new BatchView();
        if (areAll(batch, batches, target)) {
            return batches;
        }
        byte[] from = new byte[batches.remaining()];
        batches.get(batches.position(), from);
        ByteBuffer source = ByteBuffer.wrap(from);
        converted.clear();
        for (int at = 0; at < from.length; ) {
            int bytes = batch.wrap(source, at).sizeBytes();
            convertBatch(batch, from, at, bytes, target);
            at += bytes;
        }
        decompressed.trim();
        byte[] result = Arrays.copyOf(converted.array(), converted.size());
        converted.trim();
        return ByteBuffer.wrap(result);
    }

    private static boolean areAll(BatchView batch, ByteBuffer batches, Compression target) {
        for (int at = batches.position(); at < batches.limit(); at += batch.sizeBytes()) {
            if (batch.wrap(batches, at).compressionId() != target.id()) {
                return false;
            }
        }
        return true;
    }

    private void convertBatch(BatchView batch, byte[] from, int at, int bytes, Compression target) {
        int start = converted.size();
        if (batch.compressionId() == target.id()) {
            converted.write(from, at, bytes);
            return;
        }
        converted.write(from, at, BatchView.HEADER_BYTES);
        recompress(
                from,
                at + BatchView.HEADER_BYTES,
                bytes - BatchView.HEADER_BYTES,
                source(batch.compressionId()),
                target);
        batch.wrap(ByteBuffer.wrap(converted.array(), 0, converted.size()), start);
        batch.setCompression(target, converted.size() - start);
    }

    private void recompress(byte[] from, int at, int length, Compression source, Compression target) {
        if (source == Compression.NONE) {
            target.compress(from, at, length, converted);
            return;
        }
        decompressed.clear();
        source.decompress(from, at, length, decompressed);
        if (target == Compression.NONE) {
            converted.write(decompressed.array(), 0, decompressed.size());
        } else {
            target.compress(decompressed.array(), 0, decompressed.size(), converted);
        }
    }

    private static Compression source(int id) {
        if (!Compression.isKnown(id)) {
            throw new MalformedBatchException("Expected a compression id from 0 to 4, but found " + id);
        }
        return Compression.of(id);
    }

    /**
     * Returns the codec for a value of {@code compression.type}. Returns null for {@code producer}, which keeps the
     * codec of each batch.
     */
    public static @Nullable Compression ofTopic(String compressionType) {
        switch (compressionType) {
            case "producer":
                return null;
            case "uncompressed":
                return Compression.NONE;
            default:
                return Compression.ofName(compressionType);
        }
    }
}
