package io.splashdam.connect.file;

import io.splashdam.connect.file.FileSinkLock.Stored;
import io.splashdam.connect.file.SinkFiles.Finished;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Records in the file {@code .log-PIPELINE} from which log a pipeline has written its files (ADR 214). */
record FolderOwner(Path directory, String pipeline) {
    /** Implements {@link FileSink#owner}. */
    Optional<String> find() throws IOException {
        Optional<String> recorded = recorded();
        return recorded.isPresent() && hasFiles() ? recorded : Optional.empty();
    }

    /** Implements {@link FileSink#setOwner}. It fails while a sink of the former log is open, because that sink has a lock. */
    void set(String log) throws IOException {
        // The sinks of a pipeline open at the same time, and would use the same temporary file.
        synchronized (FolderOwner.class) {
            Optional<String> recorded = recorded();
            if (recorded.equals(Optional.of(log))) {
                return;
            }
            for (String id : recorded.isPresent() ? sinks() : List.<String>of()) {
                FileSinkLock.take(directory, id).close();
            }
            Files.createDirectories(directory);
            try {
                FileSinkLock.replace(file(), List.of(log));
            } catch (NoSuchFileException e) {
                throw new RetriableFailure("another instance is writing " + file(), e);
            }
        }
    }

    private Optional<String> recorded() throws IOException {
        return Files.exists(file()) ? Optional.of(Files.readString(file()).strip()) : Optional.empty();
    }

    /** Other pipelines may write to the same directory. */
    private boolean hasFiles() throws IOException {
        List<Finished> files = SinkFiles.in(directory);
        for (String id : sinks()) {
            Stored stored = FileSinkLock.read(directory, id);
            if (files.stream().map(file -> file.partition().topic()).anyMatch(stored.topics()::contains)
                    || stored.entries().stream().anyMatch(entry -> Files.exists(directory.resolve(entry.openName())))) {
                return true;
            }
        }
        return false;
    }

    private List<String> sinks() throws IOException {
        return FileSinkLock.ids(directory).stream()
                .filter(id -> id.startsWith(pipeline + "-"))
                .toList();
    }

    private Path file() {
        return directory.resolve(".log-" + pipeline);
    }
}
