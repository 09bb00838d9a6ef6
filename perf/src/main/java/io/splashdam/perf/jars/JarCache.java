package io.splashdam.perf.jars;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps jars in a directory. A missing or damaged jar is copied from Maven's local repository, or else downloaded.
 * The checksum of each jar is verified at each use, so neither a mirror nor the directory has to be trusted.
 */
public final class JarCache {
    private static final int MAX_ATTEMPTS = 3;

    private final Path directory;
    private final Path localRepository;
    private final Repository repository;
    private final PrintStream progress;

    JarCache(Path directory, Path localRepository, Repository repository, PrintStream progress) {
        this.directory = directory.toAbsolutePath();
        this.localRepository = localRepository;
        this.repository = repository;
        this.progress = progress;
    }

    /**
     * Returns the files of these jars. Uses the network only if a jar is missing.
     *
     * @throws CommandFailure if a jar cannot be downloaded or stored, or has another checksum
     */
    public List<Path> fetch(List<PinnedJar> jars) {
        List<Path> files = new ArrayList<>();
        try {
            for (PinnedJar jar : jars) {
                Path file = directory.resolve(jar.fileName());
                if (!jar.matches(file)) {
                    store(jar, file);
                }
                files.add(file);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot use the cache " + directory + " (" + e + ")",
                    "choose another with --cache");
        }
        return files;
    }

    private void store(PinnedJar jar, Path file) throws IOException {
        Files.createDirectories(directory);
        Path partial =
                directory.resolve(jar.fileName() + "." + ProcessHandle.current().pid() + ".part");
        partial.toFile().deleteOnExit();
        try {
            Path local = localRepository.resolve(jar.path());
            if (jar.matches(local)) {
                Files.copy(local, partial, StandardCopyOption.REPLACE_EXISTING);
            } else {
                download(jar, partial);
            }
            if (!jar.matches(partial)) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        repository + "/" + jar.path() + " does not have the SHA-256 " + jar.sha256(),
                        "the file was discarded; try again, or choose another source with --repository");
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void download(PinnedJar jar, Path target) {
        progress.printf("downloading %s (%,d kB) from %s%n", jar.fileName(), jar.bytes() / 1000, repository);
        for (int attempt = 1; ; attempt++) {
            try (InputStream in = repository.open(jar.path())) {
                Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
                return;
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new CommandFailure(
                            ExitCode.UNREACHABLE,
                            "cannot download " + repository + "/" + jar.path() + " (" + e + ")",
                            "name a mirror with --repository URL, or copy " + directory + " from another machine");
                }
            }
        }
    }
}
