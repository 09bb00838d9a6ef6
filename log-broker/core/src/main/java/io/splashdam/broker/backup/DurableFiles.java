package io.splashdam.broker.backup;

import io.splashdam.broker.storage.Location;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** File operations that survive a crash once they have returned. */
public final class DurableFiles {
    private static final int BUFFER_BYTES = 1 << 20;

    private DurableFiles() {}

    /** Writes a whole file. */
    public static void write(Path path, byte[] bytes) throws IOException {
        try (FileChannel file = create(path)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                file.write(buffer);
            }
            file.force(true);
        }
    }

    private static FileChannel create(Path path) throws IOException {
        return FileChannel.open(
                path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
    }

    /**
     * Copies the first {@code bytes} bytes of a file.
     *
     * @param copied receives the number of bytes of each step
     * @return their CRC-32C
     * @throws EOFException when the file is shorter
     */
    static int copy(Location from, OutputStream to, long bytes, LongConsumer copied) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, bytes)];
        try (InputStream source = from.newInputStream()) {
            for (long left = bytes; left > 0; ) {
                int read = source.read(buffer, 0, (int) Math.min(buffer.length, left));
                if (read < 0) {
                    throw new EOFException(from + " has " + (bytes - left) + " bytes, but " + bytes + " were expected");
                }
                crc.update(buffer, 0, read);
                to.write(buffer, 0, read);
                left -= read;
                copied.accept(read);
            }
        }
        return (int) crc.getValue();
    }

    /** Returns the CRC-32C of a file, and reports the number of bytes of each step. */
    public static int crc(Location file, LongConsumer read) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = file.newInputStream()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                crc.update(buffer, 0, count);
                read.accept(count);
            }
        }
        return (int) crc.getValue();
    }

    /** Removes permissions, such as {@code ------rwx}. */
    static void revoke(Path path, String revoked) throws IOException {
        try {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
            permissions.removeAll(PosixFilePermissions.fromString(revoked));
            Files.setPosixFilePermissions(path, permissions);
        } catch (UnsupportedOperationException | FileSystemException e) {
            // The file system has no such permissions, or the folder is a volume whose owner has chosen them.
        }
    }

    /** Deletes a file or a directory with its content, if it exists. */
    public static void deleteTree(Path root) throws IOException {
        if (Files.exists(root)) {
            List<Path> all = tree(root);
            for (int i = all.size() - 1; i >= 0; i--) {
                Files.deleteIfExists(all.get(i));
            }
        }
    }

    /** Returns the file or directory and all that is in it; a directory comes before its content. */
    static List<Path> tree(Path root, FileVisitOption... options) throws IOException {
        try (Stream<Path> all = Files.walk(root, options)) {
            return all.sorted(Comparator.naturalOrder()).toList();
        }
    }
}
