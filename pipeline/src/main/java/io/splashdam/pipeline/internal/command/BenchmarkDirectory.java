package io.splashdam.pipeline.internal.command;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the temporary directory of a benchmark. Its lock tells it from that of a killed benchmark. Owned by the thread of the command. */
final class BenchmarkDirectory implements Closeable {
    private static final String PREFIX = "splashdam-perf-";
    private static final String LOCK = "benchmark.lock";

    private static final Logger log = LoggerFactory.getLogger(BenchmarkDirectory.class);

    private final Path path;
    private final FileChannel lockFile;

    /** Deletes the directories of killed benchmarks in the parent, and creates a new one. */
    BenchmarkDirectory(Path parent) throws IOException {
        try (DirectoryStream<Path> earlier = Files.newDirectoryStream(parent, PREFIX + "*")) {
            earlier.forEach(BenchmarkDirectory::deleteIfAbandoned);
        }
        this.path = Files.createTempDirectory(parent, PREFIX);
        this.lockFile = FileChannel.open(path.resolve(LOCK), CREATE_NEW, WRITE);
        lockFile.lock();
    }

    private static void deleteIfAbandoned(Path directory) {
        try {
            if (isAbandoned(directory)) {
                Utils.delete(directory.toFile());
            }
        } catch (IOException | OverlappingFileLockException e) {
            log.debug("Keeping {}, which may belong to another user or program", directory, e);
        }
    }

    private static boolean isAbandoned(Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(directory.resolve(LOCK), WRITE)) {
            return file.tryLock() != null;
        }
    }

    Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        lockFile.close();
        Utils.delete(path.toFile());
    }
}
