package io.splashdam.connect.internal.jdbc.sql;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Loads the native library of SQLite from a directory that is deleted at once. The driver itself would leave a copy in the
 * temporary directory whenever the process is killed. Used by one thread at a time.
 */
final class SqliteLibrary {
    /** The directory to which the driver extracts the library. */
    private static final String EXTRACTION_DIRECTORY = "org.sqlite.tmpdir";

    /** The directory in which the driver looks for the library before that. */
    private static final String LIBRARY_DIRECTORY = "org.sqlite.lib.path";

    private SqliteLibrary() {}

    /** Has no effect if the user has chosen one of the directories. */
    static void load(Driver driver) throws IOException, SQLException {
        List<String> properties = List.of(EXTRACTION_DIRECTORY, LIBRARY_DIRECTORY);
        if (properties.stream().anyMatch(name -> System.getProperty(name) != null)) {
            return;
        }

        Path directory = Files.createTempDirectory("splashdam-sqlite");
        properties.forEach(name -> System.setProperty(name, directory.toString()));
        try {
            extract(driver, directory);
            driver.connect("jdbc:sqlite::memory:", new Properties()).close();
        } finally {
            properties.forEach(System::clearProperty);
            // Failures are ignored: Windows cannot delete a library that is in use.
            try (Stream<Path> files = Files.list(directory)) {
                Stream.concat(files, Stream.of(directory)).map(Path::toFile).forEach(File::delete);
            }
        }
    }

    /** The driver would compare its copy with the original byte by byte, which delays a start (docs/internals/design/build.md). */
    private static void extract(Driver driver, Path directory) throws IOException {
        try {
            Class<?> names = driver.getClass().getClassLoader().loadClass("org.sqlite.util.LibraryLoaderUtil");
            String folder = (String) names.getMethod("getNativeLibResourcePath").invoke(null);
            String file = (String) names.getMethod("getNativeLibName").invoke(null);
            try (InputStream library = names.getResourceAsStream(folder + "/" + file)) {
                if (library != null) {
                    Files.copy(library, directory.resolve(file));
                }
            }
        } catch (ReflectiveOperationException _) {
            // Another version of the driver extracts the library itself.
        }
    }
}
