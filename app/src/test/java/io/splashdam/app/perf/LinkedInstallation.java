package io.splashdam.app.perf;

import io.splashdam.perf.cluster.SplashdamProduct;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * Makes commands start their brokers with a copy of the launcher that uses the class path of this test. The launcher of
 * the source tree would run Maven during the test.
 */
final class LinkedInstallation {
    private LinkedInstallation() {}

    static void use(Path directory) throws IOException {
        Path launcher = Files.createDirectories(directory.resolve("bin")).resolve("splashdam");
        Files.copy(Path.of("../bin/splashdam"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(Path.of("../bin/java-options"), launcher.resolveSibling("java-options"));
        String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" "));
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        Path lib = Files.createDirectories(directory.resolve("lib"));
        new JarOutputStream(Files.newOutputStream(lib.resolve("class-path.jar")), manifest).close();
        // An empty file tells the launcher not to create a class archive.
        Files.createFile(lib.resolve(System.getProperty("java.version") + ".archive"));
        System.setProperty(SplashdamProduct.LAUNCHER_PROPERTY, launcher.toString());
    }
}
