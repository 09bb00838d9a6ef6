package io.splashdam.perf;

import io.splashdam.perf.cluster.Peer;
import io.splashdam.shell.CommandFailure;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options of commands that download a {@link Peer}. */
final class FetchOptions {
    @Option(
            names = "--repository",
            paramLabel = "URL",
            description = "Maven repository with the jars of Kafka and Flink"
                    + " (default: the mirror in ~/.m2/settings.xml, else Maven Central).")
    private @Nullable String repository;

    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "Directory that keeps these jars (default: Maven's local repository).")
    private @Nullable Path directory;

    /** Returns a function that downloads the jars of a program at its first call. */
    Function<Peer, List<Path>> jars(PerfCommand.Downloader downloader) {
        URI url = repository == null ? null : parse(repository);
        Map<Peer, List<Path>> known = new EnumMap<>(Peer.class);
        return peer -> known.computeIfAbsent(peer, any -> downloader.jars(peer.coordinates(), url, directory));
    }

    private static URI parse(String url) {
        try {
            if (url.matches("file:/.*|https?://([^/@]*@)?[^@]+")) {
                return URI.create(url);
            }
        } catch (IllegalArgumentException e) {
            // Its message may contain a password.
        }
        throw CommandFailure.usage(
                "--repository is not a URL",
                "begin it with https://, and write '/' in a password as %2F, and '@' as %40");
    }
}
