package io.splashdam.pipeline.internal.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationClassTest {
    @Test
    void wildcardStandsForTheJarsOfItsDirectory(@TempDir Path temp) throws Exception {
        Path jar = Files.createFile(temp.resolve("library.jar"));
        Files.createFile(temp.resolve("notes.txt"));
        ClassLoader before = Thread.currentThread().getContextClassLoader();

        try (var loader = (URLClassLoader) ApplicationClass.use(List.of(temp + "/*"))) {
            assertThat(loader.getURLs()).containsExactly(jar.toUri().toURL());
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
