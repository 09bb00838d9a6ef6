package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.storage.PrivateDirectory;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Holds the lock of the directory with the log of a preview. Its file {@code splashdam-preview} marks the directory as one that may be emptied. After an
 * orderly end, the file says what the log has been calculated from. Used by one thread.
 */
final class PreviewDirectory implements AutoCloseable {
    private static final String MARKER = "splashdam-preview";

    private final Path path;
    private final FileChannel marker;

    private PreviewDirectory(Path path, FileChannel marker) {
        this.path = path;
        this.marker = marker;
    }

    /** Creates or opens a directory. Throws a {@link PipelineException} if it has other files, or another preview uses it. */
    static PreviewDirectory open(Path path) throws IOException {
        Path file = PrivateDirectory.create(path).resolve(MARKER);
        if (!entries(path).isEmpty() && !Files.isRegularFile(file)) {
            throw conflict(path + " has files that are not those of a preview");
        }
        var marker =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (marker.tryLock() != null) {
                return new PreviewDirectory(path, marker);
            }
        } catch (OverlappingFileLockException e) {
            // This process has the lock.
        }
        marker.close();
        throw conflict("another preview uses " + path);
    }

    private static PipelineException conflict(String what) {
        return new PipelineException(
                PipelineException.Reason.CONFLICT,
                what + "; choose another directory with " + PipelineRemedies.previewDirectory());
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    Path path() {
        return path;
    }

    /** Returns the text of the last {@link #keep}, and forgets it. After a crash, the next preview therefore starts again. */
    String takeOrigin() throws IOException {
        String origin = new String(Channels.newInputStream(marker.position(0)).readAllBytes(), UTF_8);
        keep("");
        return origin;
    }

    /** Records what the closed log has been calculated from. */
    void keep(String origin) throws IOException {
        Channels.newOutputStream(marker.truncate(0)).write(origin.getBytes(UTF_8));
        marker.force(true);
    }

    /** Deletes the log and the state. */
    void empty() throws IOException {
        for (Path entry : entries(path)) {
            if (!entry.endsWith(MARKER)) {
                DurableFiles.deleteTree(entry);
            }
        }
    }

    @Override
    public void close() throws IOException {
        marker.close();
    }
}
