package io.splashdam.pipeline.internal.plugin;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Downloads jars from Maven repositories. */
public interface PluginResolver {
    /**
     * Returns the jars of artifacts and of their dependencies, by unique file names.
     *
     * @param coordinates each as {@code GROUP:ARTIFACT[:EXTENSION[:CLASSIFIER]]:VERSION}
     * @param excluded the ids of the artifacts to leave out, together with their dependencies
     * @param remote the only repository to download from, which may contain {@code USER:PASSWORD@}; null for Maven's settings
     * @param local the local repository; null for Maven's settings
     * @param onDownload receives the name of each jar that is not in the local repository; called on any thread
     * @throws java.io.FileNotFoundException if no repository has one of the artifacts
     * @throws java.nio.file.FileSystemException if the local repository cannot be written
     * @throws ChecksumException if the checksum of a file is wrong or missing
     */
    Map<String, Path> resolve(
            List<String> coordinates,
            Set<String> excluded,
            @Nullable URI remote,
            @Nullable Path local,
            Consumer<String> onDownload)
            throws IOException;

    /** Reports a file that cannot be trusted. The message names it. */
    final class ChecksumException extends IOException {
        private static final long serialVersionUID = 1L;

        public ChecksumException(String message) {
            super(message);
        }
    }
}
