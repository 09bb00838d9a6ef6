package io.splashdam.pipeline.savepoint;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the files of a savepoint in a directory that only its owner can read. */
final class DirectoryArchive extends Archive {
    private static final String PARTIAL = "partial.records";

    private final Path directory;
    private int files;

    DirectoryArchive(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory, or removes what an interrupted savepoint has left in it. */
    void prepare() {
        try (Stream<Path> list = Files.list(Files.createDirectories(directory))) {
            List<Path> found = list.toList();
            if (!found.stream().allMatch(file -> file.getFileName().toString().matches("(\\d+|partial)\\.records"))) {
                throw new PipelineException(
                        Reason.CONFLICT, directory + " already has a savepoint or other files; name a new directory");
            }
            for (Path file : found) {
                Files.delete(file);
            }
            if (isPosix()) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private boolean isPosix() {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    String nextName() {
        return ++files + ".records";
    }

    @Override
    OutputStream create(String name) throws IOException {
        FileOutputStream file = new FileOutputStream(directory.resolve(PARTIAL).toFile());
        return new BufferedOutputStream(file) {
            @Override
            public void close() throws IOException {
                try (file) {
                    flush();
                    file.getFD().sync();
                }
                Files.move(directory.resolve(PARTIAL), directory.resolve(name));
                if (isPosix()) {
                    try (FileChannel entries = FileChannel.open(directory)) {
                        entries.force(true);
                    }
                }
            }
        };
    }

    @Override
    InputStream open(String name) throws IOException {
        return Files.newInputStream(directory.resolve(name));
    }

    @Override
    public String toString() {
        return "savepoint " + directory;
    }
}
