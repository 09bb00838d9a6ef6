package io.splashdam.app.connect;

import io.splashdam.app.worker.OptionalJars;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.pipeline.internal.plugin.PluginResolver;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts a plugin with its dependencies into a folder of its own, completely or not at all. */
public record Installer(PrintStream progress) {
    /** With its own copies of these jars, a plugin would meet two versions of their classes. */
    private static final Pattern OF_WORKER = Pattern.compile("((?:kafka|connect|jackson)-.*?)-\\d.*");

    private static final Set<String> LOGGING = Set.of(
            "slf4j-api",
            "slf4j-simple",
            "slf4j-log4j12",
            "slf4j-reload4j",
            "log4j-slf4j-impl",
            "log4j-slf4j2-impl",
            "logback-classic");
    private static final String UNFINISHED = ".part";

    /** Returns the folder. Other versions of the plugin stay, because a worker may be using them. */
    Path install(String plugin, List<String> libraries, Path plugins) {
        List<String> all = Stream.concat(Stream.of(plugin), libraries.stream()).toList();
        for (String each : all) {
            if (!each.matches("\\w[\\w.-]*(:\\w[\\w.+-]*){2,4}")) {
                throw CommandFailure.usage(each + " does not name an artifact", "expected GROUP:ARTIFACT:VERSION");
            }
        }
        String[] words = plugin.split(":", -1);
        Path folder = plugins.resolve(words[1] + "-" + words[words.length - 1]);
        Map<String, Path> jars = resolve(all);
        if (!Files.exists(folder)) {
            copy(jars, folder);
            progress.println("a worker finds the plugin at its next start");
        } else if (!jars.entrySet().stream().allMatch(jar -> isSame(jar.getValue(), folder.resolve(jar.getKey())))) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    folder + " exists with other jars",
                    "stop the workers that use it, and delete it first");
        }
        return folder;
    }

    private static boolean isSame(Path jar, Path installed) {
        try {
            return Files.mismatch(jar, installed) < 0;
        } catch (IOException missing) {
            return false;
        }
    }

    private Map<String, Path> resolve(List<String> coordinates) {
        Set<String> provided = new HashSet<>(LOGGING);
        OptionalJars.WORKER.files().stream()
                .map(jar -> OF_WORKER.matcher(String.valueOf(jar.getFileName())))
                .filter(Matcher::matches)
                .forEach(name -> provided.add(name.group(1)));
        return resolve(coordinates, provided, null, null);
    }

    /** Downloads other programs than plugins; see {@link PluginResolver#resolve}. */
    public List<Path> jars(List<String> coordinates, @Nullable URI remote, @Nullable Path local) {
        return List.copyOf(resolve(coordinates, Set.of(), remote, local).values());
    }

    private Map<String, Path> resolve(
            List<String> coordinates, Set<String> provided, @Nullable URI remote, @Nullable Path local) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(OptionalJars.INSTALLER.loader());
        try {
            progress.println("resolving " + String.join(", ", coordinates));
            return ServiceLoader.load(PluginResolver.class)
                    .findFirst()
                    .orElseThrow()
                    .resolve(coordinates, provided, remote, local, jar -> progress.println("downloading " + jar));
        } catch (PluginResolver.ChecksumException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    e.getMessage() + ", so nothing was installed",
                    "try again, or set another mirror in ~/.m2/settings.xml");
        } catch (FileSystemException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot write to Maven's local repository (" + FailureText.of(e) + ")",
                    "choose another one with SPLASHDAM_JAVA_OPTS=-Dmaven.repo.local=DIR");
        } catch (FileNotFoundException e) {
            throw CommandFailure.notFound(
                    String.valueOf(e.getMessage()),
                    "check the name and the version, or add its repository to ~/.m2/settings.xml");
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    String.valueOf(e.getMessage()),
                    "check the network, or set a mirror or proxy in ~/.m2/settings.xml");
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** A worker also looks into the temporary folder, so its files become jars only at the end. */
    private static void copy(Map<String, Path> jars, Path folder) {
        Path temporary = folder.resolveSibling("." + UUID.randomUUID() + UNFINISHED);
        try {
            Files.createDirectories(temporary);
            for (var jar : jars.entrySet()) {
                Files.copy(jar.getValue(), temporary.resolve(jar.getKey() + UNFINISHED));
            }
            for (String name : jars.keySet()) {
                Files.move(temporary.resolve(name + UNFINISHED), temporary.resolve(name));
            }
            Files.move(temporary, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Stream.ofNullable(temporary.toFile().listFiles())
                    .flatMap(Stream::of)
                    .forEach(File::delete);
            temporary.toFile().delete();
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot write " + folder + ": " + FailureText.of(e),
                    "choose another directory with --plugins");
        }
    }
}
