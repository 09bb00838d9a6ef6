package io.splashdam.broker.record;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/**
 * Zstandard with Kafka's default level. Compression contexts are pooled, because creating one takes longer than
 * compressing a small batch (ZstdContextBenchmark).
 */
final class ZstdCodec implements Codec {
    private static final int LEVEL = 3;

    /**
     * For batches of JSON and of changelogs, this level is faster and its results are no larger
     * (docs/internals/design/exchange.md).
     */
    private static final int QUICK_LEVEL = 1;

    /** Shorter matches cost time, and save hardly any bytes ("JSON" in docs/internals/performance-notes.md). */
    private static final int QUICK_MIN_MATCH_BYTES = 7;

    /** Leaves a parameter to the level. */
    private static final int OF_LEVEL = 0;

    /** The number of pooled contexts of each kind. A compression context holds about 1 MB of native memory. */
    private static final int KEPT_CONTEXTS = 4;

    private final ObjectPool<ZstdCompressCtx> packing =
            new ObjectPool<>(KEPT_CONTEXTS, ZstdCompressCtx::new, ZstdCompressCtx::close);
    private final ObjectPool<ZstdDecompressCtx> unpacking =
            new ObjectPool<>(KEPT_CONTEXTS, ZstdDecompressCtx::new, ZstdDecompressCtx::close);

    @Override
    public void compress(byte[] from, int start, int length, BoundedBytes into) {
        compress(LEVEL, OF_LEVEL, from, start, length, into);
    }

    @Override
    public void compressQuickly(byte[] from, int start, int length, BoundedBytes into) {
        compress(QUICK_LEVEL, QUICK_MIN_MATCH_BYTES, from, start, length, into);
    }

    private void compress(int level, int minMatchBytes, byte[] from, int start, int length, BoundedBytes into) {
        int most = (int) Zstd.compressBound(length);
        into.reserve(most);
        ZstdCompressCtx context = packing.acquire();
        try {
            context.setLevel(level).setMinMatch(minMatchBytes);
            into.advance(context.compressByteArray(into.array(), into.size(), most, from, start, length));
        } finally {
            packing.release(context);
        }
    }

    /**
     * Decompresses the frames directly into the array if it is large enough, and falls back to a stream otherwise. Most
     * clients compress with a stream, so their frames usually do not contain the decompressed size.
     */
    @Override
    public void decompress(byte[] from, int start, int length, BoundedBytes into) throws IOException {
        into.reserve(Math.max(0, Zstd.getFrameContentSize(from, start, length)));
        ZstdDecompressCtx context = unpacking.acquire();
        try {
            int freeBytes = into.array().length - into.size();
            into.advance(context.decompressByteArray(into.array(), into.size(), freeBytes, from, start, length));
        } catch (ZstdException e) {
            if (e.getErrorCode() != Zstd.errDstSizeTooSmall()) {
                throw e;
            }
            decompressStream(from, start, length, into);
        } finally {
            unpacking.release(context);
        }
    }

    private static void decompressStream(byte[] from, int start, int length, BoundedBytes into) throws IOException {
        try (ZstdInputStreamNoFinalizer unpacked = new ZstdInputStreamNoFinalizer(
                new ByteArrayInputStream(from, start, length), RecyclingBufferPool.INSTANCE)) {
            unpacked.transferTo(into);
        }
    }
}
