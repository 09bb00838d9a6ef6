package io.splashdam.s3;

import io.splashdam.broker.storage.FileStamp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Reads one version of an object in blocks. Once the reader has left the first block, the next blocks are fetched in advance. No
 * connection stays open between requests, so a reader may pause for any time. Owned by one thread.
 */
final class ObjectReader implements SeekableByteChannel {
    static final int BLOCK_BYTES = 4 << 20;

    /** The reader also keeps the first block and the previous one, because sources read their last bytes again. */
    private static final int BLOCKS_AHEAD = 2;

    private final S3Location object;
    private final FileStamp stamp;
    private final Map<Long, CompletableFuture<byte[]>> blocks = new HashMap<>();
    private long position;
    private boolean isOpen = true;

    ObjectReader(S3Location object, FileStamp stamp) {
        this.object = object;
        this.stamp = stamp;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (position >= size()) {
            return -1;
        }
        byte[] block = size() <= BLOCK_BYTES ? whole() : block(position / BLOCK_BYTES);
        int from = (int) (position % BLOCK_BYTES);
        int count = Math.min(into.remaining(), block.length - from);
        into.put(block, from, count);
        position += count;
        return count;
    }

    private byte[] whole() throws IOException {
        if (blocks.isEmpty()) {
            SmallObjects cache = Server.current().smallObjects;
            byte[] content = cache.get(object, stamp.version());
            if (content == null) {
                content = fetch(0);
                cache.put(object, stamp.version(), content);
            }
            blocks.put(0L, CompletableFuture.completedFuture(content));
        }
        return await(0);
    }

    private byte[] block(long index) throws IOException {
        if (index > 0) {
            blocks.keySet().removeIf(each -> each > 0 && (each < index - 1 || each > index + 1 + BLOCKS_AHEAD));
        }
        long last = index == 0 ? 0 : Math.min(index + BLOCKS_AHEAD, (size() - 1) / BLOCK_BYTES);
        for (long each = index; each <= last; each++) {
            blocks.computeIfAbsent(each, this::beginFetch);
        }
        return await(index);
    }

    private CompletableFuture<byte[]> beginFetch(long index) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return fetch(index);
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                Server.current().fetchers);
    }

    private byte[] fetch(long index) throws IOException {
        long from = index * BLOCK_BYTES;
        return object.fetch(stamp.version(), from, (int) Math.min(BLOCK_BYTES, size() - from));
    }

    private byte[] await(long index) throws IOException {
        try {
            return Objects.requireNonNull(blocks.get(index)).join();
        } catch (CompletionException e) {
            blocks.remove(index);
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e;
        }
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long next) {
        position = next;
        return this;
    }

    @Override
    public long size() {
        return stamp.size();
    }

    @Override
    public int write(ByteBuffer from) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public void close() {
        isOpen = false;
        blocks.clear();
    }
}
