package io.splashdam.state.rocksdb;

import io.splashdam.state.StateException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library from a permanent directory. RocksDB itself would extract a new 17 MB file into the
 * temporary directory at each start, and leave it there if the process is killed.
 *
 * <p>The environment variable {@code ROCKSDB_SHAREDLIB_DIR} sets the directory. The default is a subdirectory of the
 * temporary directory to which only the current user can write.
 */
final class NativeLibrary {
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    /**
     * The file name that RocksDB expects in the given directory. The file in its jar has a different name, without
     * the second "jni".
     */
    private static final String LOADED_NAME = Environment.getJniLibraryFileName("rocksdbjni");

    private static boolean isLoaded;

    private NativeLibrary() {}

    /**
     * Loads the library unless it is loaded. Synchronized, because two applications in the same JVM can start at the
     * same time.
     */
    static synchronized void load() {
        if (!isLoaded) {
            String chosen = System.getenv().getOrDefault(DIRECTORY_VARIABLE, "");
            // Java loads a library only by its absolute path.
            Path directory = Path.of(chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen)
                    .toAbsolutePath();
            try {
                URL resource = resource();
                long sizeBytes = resource.openConnection().getContentLengthLong();
                if (chosen.isEmpty()) {
                    // Two versions of Splashdam may start at the same time, and must not load each other's library.
                    directory = directoryOfUser(directory).resolve(Long.toString(sizeBytes));
                }
                createPrivately(directory);
                extract(resource, sizeBytes, directory);
            } catch (IOException e) {
                throw new StateException(
                        "RocksDB's native library could not be written to " + directory + " (" + e + "). Set "
                                + DIRECTORY_VARIABLE
                                + " to a directory that is writable and from which libraries can be loaded",
                        e);
            }
            RocksDB.loadLibrary(List.of(directory.toString()));
            isLoaded = true;
        }
    }

    /** Creates the subdirectory of the current user. Fails if it belongs to another user. */
    private static Path directoryOfUser(Path temporary) throws IOException {
        UserPrincipal user = ownerOfNewFiles(temporary);
        Path directory = temporary.resolve("splashdam-rocksdb-" + user.getName().replaceAll("[^\\w.-]", "_"));
        createPrivately(directory);
        UserPrincipal owner = Files.getOwner(directory);
        if (!owner.equals(user)) {
            throw new IOException(directory + " belongs to " + owner.getName());
        }
        return directory;
    }

    /** Identifies the current user. {@code user.name} is "?" for a user without an account, as in many containers. */
    private static UserPrincipal ownerOfNewFiles(Path directory) throws IOException {
        Path file = Files.createTempFile(Files.createDirectories(directory), "splashdam", null);
        try {
            return Files.getOwner(file);
        } finally {
            Files.delete(file);
        }
    }

    private static URL resource() {
        String name = Environment.getJniLibraryFileName("rocksdb");
        var resource = RocksDB.class.getClassLoader().getResource(name);
        if (resource == null) {
            throw new StateException(
                    "RocksDB has no native library for this platform (" + name + "). Set default.dsl.store=in_memory");
        }
        return resource;
    }

    /**
     * Extracts the library unless a file of the same size exists. It is written to a temporary file and then moved, so
     * that no other process loads an incomplete library.
     */
    private static void extract(URL resource, long sizeBytes, Path directory) throws IOException {
        Path library = directory.resolve(LOADED_NAME);
        if (Files.isRegularFile(library) && Files.size(library) == sizeBytes) {
            return;
        }
        Path partial = Files.createTempFile(directory, LOADED_NAME, ".partial");
        try (InputStream in = resource.openStream()) {
            Files.copy(in, partial, StandardCopyOption.REPLACE_EXISTING);
            moveInto(partial, library);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static void moveInto(Path partial, Path library) throws IOException {
        try {
            Files.move(partial, library, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            Files.move(partial, library, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Creates the directory so that only this user can write to it, because its files are executed. */
    private static void createPrivately(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectories(directory);
            }
        }
    }
}
