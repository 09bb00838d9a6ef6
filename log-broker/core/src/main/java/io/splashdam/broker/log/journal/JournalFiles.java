package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files of the journal. They are preallocated, so that a force does not have to write the file size
 * (JournalFilesBenchmark). A file is created when it is first needed; the next one is created in the background.
 *
 * <p>Methods are synchronized because the checkpointer may be preparing a file that the flush thread needs.
 */
public final class JournalFiles implements AutoCloseable {
    public static final String DIRECTORY = "journal";
    static final String ENDING = ".journal";

    private static final int ZEROS_BYTES = 256 * 1024;

    private final Disk disk;
    private final int fileBytes;
    private final @Nullable DiskFile[] files;

    JournalFiles(Disk disk, int count, int fileBytes) {
        this.disk = disk;
        this.fileBytes = fileBytes;
        this.files = new DiskFile[count];
    }

    /** Returns the path of a journal file, relative to the data directory. */
    public static String path(int index) {
        return DIRECTORY + '/' + String.format(Locale.ROOT, "%02d", index) + ENDING;
    }

    int count() {
        return files.length;
    }

    int fileBytes() {
        return fileBytes;
    }

    synchronized boolean isPrepared(int index) {
        return files[index] != null;
    }

    /** Returns a file with its full size. Creates it if necessary, and forces its name too. */
    synchronized DiskFile file(int index) throws IOException {
        DiskFile known = files[index];
        if (known == null) {
            known = directIfPossible(path(index), prepare(path(index)));
            files[index] = known;
        }
        return known;
    }

    /**
     * Replaces the descriptor of a forced file by one that bypasses the page cache (docs/internals/design/journal.md).
     */
    private DiskFile directIfPossible(String path, DiskFile cached) throws IOException {
        DiskFile direct = fileBytes % Disk.BLOCK_BYTES == 0 ? disk.openDirect(path) : null;
        if (direct == null) {
            return cached;
        }
        try {
            cached.close();
        } catch (IOException e) {
            direct.close();
            throw e;
        }
        return direct;
    }

    /** Creates a file. If this fails, deletes it again, so that its space is available until the next attempt. */
    private DiskFile prepare(String path) throws IOException {
        DiskFile file = disk.open(path);
        try {
            long size = file.size();
            if (size > fileBytes) {
                file.truncate(fileBytes);
            }
            ByteBuffer zeros = ByteBuffer.allocateDirect(Math.min(ZEROS_BYTES, fileBytes));
            for (long at = size; at < fileBytes; at += zeros.limit()) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), fileBytes - at));
                file.write(at, zeros);
            }
            file.force();
            disk.forceDirectory(DIRECTORY);
            return file;
        } catch (IOException e) {
            file.close();
            disk.delete(path);
            throw e;
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (int i = 0; i < files.length; i++) {
            DiskFile file = files[i];
            files[i] = null;
            if (file != null) {
                file.close();
            }
        }
    }
}
