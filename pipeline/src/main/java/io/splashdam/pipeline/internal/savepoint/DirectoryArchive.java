package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Upload;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** Keeps the files of a savepoint in a bucket, or in a directory that only its owner can read. */
final class DirectoryArchive extends Archive {
    private static final String INCOMPLETE_FILES = "\\d+\\.records(\\.tmp)?|manifest\\.tmp";

    private final Location directory;
    private int files;

    DirectoryArchive(Location directory) {
        this.directory = directory;
    }

    /** Creates the directory, or removes what an interrupted savepoint has left in it. */
    void prepare() {
        try {
            List<Location> found = directory.list();
            if (!found.stream().allMatch(file -> file.name().matches(INCOMPLETE_FILES))) {
                throw new PipelineException(
                        Reason.CONFLICT, directory + " already has a savepoint or other files; name a new directory");
            }
            for (Location file : found) {
                file.delete();
            }
            Path path = directory.diskPath();
            if (path != null && isPosix(Files.createDirectories(path))) {
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
            }
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void expectDirectory() {
        try {
            if (!directory.isFolder()) {
                throw new PipelineException(Reason.NOT_FOUND, this + ": there is no such directory; check the path");
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    String nextName() {
        return ++files + ".records";
    }

    @Override
    OutputStream create(String name) throws IOException {
        Upload file = directory.resolve(name).create();
        return new BufferedOutputStream(file) {
            @Override
            public void close() throws IOException {
                try (file) {
                    flush();
                    file.publish();
                }
                directory.force();
            }
        };
    }

    @Override
    InputStream open(String name) throws IOException {
        return directory.resolve(name).newInputStream();
    }

    @Override
    public String toString() {
        return "savepoint " + directory;
    }
}
