package io.splashdam.perf.jars;

import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Defines the options of commands that fetch Apache Kafka or Kafka Streams. */
public final class FetchOptions {
    @Option(
            names = "--repository",
            paramLabel = "URL",
            description = "Maven repository with Kafka's jars"
                    + " (default: the mirror in ~/.m2/settings.xml, else Maven Central).")
    private @Nullable String repository;

    @Option(
            names = "--cache",
            paramLabel = "DIR",
            description = "Directory that keeps Kafka's jars (default: ~/.cache/splashdam/jars).")
    private @Nullable Path directory;

    /** Returns the cache that the options select. Nothing is fetched yet. */
    public JarCache cache(PrintStream progress) {
        Path home = Path.of(System.getProperty("user.home", "."));
        var maven = new MavenSettings(home, System.getenv());
        String cacheHome = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path caches = cacheHome.isEmpty() ? home.resolve(".cache") : Path.of(cacheHome);
        return new JarCache(
                directory != null ? directory : caches.resolve("splashdam/jars"),
                maven.localRepository(),
                repository != null ? Repository.at(repository, null) : maven.central(),
                progress);
    }
}
