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
 * Holds the lock of the directory of a preview, which has the file {@code splashdam-preview}. After an orderly end, that file says what
 * the log has been calculated from. All other data is in the folder {@code replay}, and nothing else is ever deleted. Used by one thread.
 */
public final class PreviewDirectory implements AutoCloseable {
    private static final String MARKER = "splashdam-preview";
    private static final String REPLAY = "replay";

    private final Path path;
    private final FileChannel marker;

    private PreviewDirectory(Path path, FileChannel marker) {
        this.path = path;
        this.marker = marker;
    }

    /** Throws a {@link PipelineException} if a data directory is that of a preview. */
    public static void expectNoneAt(Path data) {
        if (Files.isRegularFile(data.resolve(MARKER))) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    data + " is the directory of a preview; use the one on which the pipeline runs");
        }
    }

    /** Creates or opens a directory. Throws a {@link PipelineException} if it has only other files, or another preview uses it. */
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

    /** Returns the folder with the log and the state. Only its owner can read it, also if the user has created the directory. */
    Path replay() throws IOException {
        return PrivateDirectory.create(path.resolve(REPLAY));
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
        DurableFiles.deleteTree(path.resolve(REPLAY));
    }

    @Override
    public void close() throws IOException {
        marker.close();
    }
}
