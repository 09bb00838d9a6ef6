package io.splashdam.broker.log.directory;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** Damages files in the way that disks and people do. */
public final class LogCorrupter {
    private LogCorrupter() {}

    /**
     * Returns the files below {@code directory} with this extension, sorted by path. Unlike {@code Files.walk}, it does
     * not fail if a running process deletes a file meanwhile.
     */
    public static List<Path> files(Path directory, String ending) {
        return tree(directory.toFile())
                .map(File::toPath)
                .filter(path -> path.toString().endsWith(ending))
                .sorted()
                .toList();
    }

    private static Stream<File> tree(File root) {
        File[] children = root.listFiles();
        return children == null ? Stream.of(root) : Stream.of(children).flatMap(LogCorrupter::tree);
    }

    static void flipByte(Path file, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            channel.read(one, position);
            one.put(0, (byte) ~one.get(0)).flip();
            channel.write(one, position);
        }
    }

    static void append(Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes, StandardOpenOption.APPEND);
    }

    static void truncate(Path file, long size) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(size);
        }
    }

    static void fill(Path file, byte value) throws IOException {
        byte[] bytes = new byte[(int) Files.size(file)];
        java.util.Arrays.fill(bytes, value);
        Files.write(file, bytes);
    }
}
