package io.splashdam.streams.engine.stores.own;

import io.splashdam.state.StateException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;

/**
 * Keeps sequences of bytes on disk until they have been read once. The space of a block that has been read is used again.
 * The content does not survive the process. Owned by the task's thread.
 */
final class ScratchFile implements AutoCloseable {
    /** Each unread sequence has one block on the heap. */
    private static final int BLOCK_BYTES = 4096;

    private final File path;
    private final RandomAccessFile file;
    private final Queue<Integer> freeBlocks = new ArrayDeque<>();
    private int blockCount;

    ScratchFile(File path) throws IOException {
        this.path = path;
        this.file = new RandomAccessFile(path, "rw");
        // A crash then leaves nothing behind. Windows cannot delete an open file, and overwrites it in the next run.
        boolean unused = path.delete();
    }

    /** Writes bytes, and returns the stream that reads them. */
    InputStream add(byte[] bytes, int length) throws IOException {
        int[] blocks = new int[(length + BLOCK_BYTES - 1) / BLOCK_BYTES];
        Arrays.setAll(blocks, i -> freeBlocks.isEmpty() ? blockCount++ : freeBlocks.remove());
        for (int i = 0; i < blocks.length; i++) {
            file.seek((long) blocks[i] * BLOCK_BYTES);
            file.write(bytes, i * BLOCK_BYTES, Math.min(BLOCK_BYTES, length - i * BLOCK_BYTES));
        }
        return new Sequence(blocks, length);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new StateException("The temporary file " + path + " cannot be closed: " + e.getMessage(), e);
        }
        boolean unused = path.delete();
    }

    private final class Sequence extends InputStream {
        private final int[] blocks;
        private final int length;
        private final byte[] block = new byte[BLOCK_BYTES];
        private int position;

        Sequence(int[] blocks, int length) {
            this.blocks = blocks;
            this.length = length;
        }

        @Override
        public int read() throws IOException {
            if (position == length) {
                return -1;
            }
            loadIfAtNextBlock();
            return block[position++ % BLOCK_BYTES] & 0xFF;
        }

        @Override
        public int read(byte[] into, int at, int maxBytes) throws IOException {
            if (maxBytes == 0) {
                return 0;
            }
            if (position == length) {
                return -1;
            }
            loadIfAtNextBlock();
            int inBlock = position % BLOCK_BYTES;
            int count = Math.min(maxBytes, Math.min(BLOCK_BYTES - inBlock, length - position));
            System.arraycopy(block, inBlock, into, at, count);
            position += count;
            return count;
        }

        private void loadIfAtNextBlock() throws IOException {
            if (position % BLOCK_BYTES == 0) {
                int number = blocks[position / BLOCK_BYTES];
                file.seek((long) number * BLOCK_BYTES);
                file.readFully(block, 0, Math.min(BLOCK_BYTES, length - position));
                freeBlocks.add(number);
            }
        }

        @Override
        public int available() {
            return length - position;
        }
    }
}
