package io.splashdam.connect.internal.file.sink;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.sink.SinkFiles.Finished;
import io.splashdam.pipeline.connector.RetriableFailure;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/**
 * Records in the file {@code .log-PIPELINE} from which log a pipeline has written its files
 * (docs/internals/design/connectors.md).
 */
public record FolderOwner(Location directory, String pipeline) {
    /** Implements {@code FileSink.owner}. */
    public Optional<String> find() throws IOException {
        Optional<String> recorded = recorded();
        return recorded.isPresent() && hasFiles() ? recorded : Optional.empty();
    }

    /** Implements {@code FileSink.setOwner}. On a disk, it fails while a sink of the former log is open. In a bucket, that sink loses its lock. */
    public void set(String log) throws IOException {
        // The sinks of a pipeline open at the same time, and would use the same temporary file.
        synchronized (FolderOwner.class) {
            Optional<String> recorded = recorded();
            if (recorded.equals(Optional.of(log))) {
                return;
            }
            for (String id : recorded.isPresent() ? sinks() : List.<String>of()) {
                FileSinkLock.take(directory, id).close();
            }

            try {
                SinkFiles.replace(file(), List.of(log));
            } catch (NoSuchFileException e) {
                throw new RetriableFailure("another instance is writing " + file(), e);
            }
        }
    }

    private Optional<String> recorded() throws IOException {
        return SinkFiles.lines(file()).stream().findFirst();
    }

    /** Other pipelines may write to the same directory. */
    private boolean hasFiles() throws IOException {
        List<Finished> files = SinkFiles.in(directory);
        for (String id : sinks()) {
            Written stored = Written.read(directory, id);
            if (files.stream().map(file -> file.partition().topic()).anyMatch(stored.topics()::contains)) {
                return true;
            }
            for (Written.Entry entry : stored.entries()) {
                if (directory.resolve(entry.openName()).isFile()) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<String> sinks() throws IOException {
        return Written.ids(directory).stream()
                .filter(id -> id.startsWith(pipeline + "-"))
                .toList();
    }

    private Location file() {
        return directory.resolve(".log-" + pipeline);
    }
}
