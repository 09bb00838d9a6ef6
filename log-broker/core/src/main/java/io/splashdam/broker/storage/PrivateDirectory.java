package io.splashdam.broker.storage;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates the directories that hold records or state, so that other users of the machine cannot read them. */
public final class PrivateDirectory {
    private PrivateDirectory() {}

    /**
     * Creates a directory with the mode 700, if its file system has POSIX permissions, and returns it. An existing directory keeps
     * the mode that its owner has chosen. Missing parents get the default mode, because they may also hold files for other users.
     */
    public static Path create(Path directory) throws IOException {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(directory)) {
            return directory;
        }
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        try {
            return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                    ? Files.createDirectory(
                            directory,
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                    : Files.createDirectory(directory);
        } catch (FileAlreadyExistsException e) {
            // Another process may have created it meanwhile.
            if (!Files.isDirectory(directory)) {
                throw e;
            }
            return directory;
        }
    }
}
