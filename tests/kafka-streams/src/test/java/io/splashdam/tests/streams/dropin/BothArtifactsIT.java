package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.example.dropin.BothArtifacts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the relocated artifact runs in one JVM with Splashdam's other artifacts. */
class BothArtifactsIT {
    @Test
    void runSideBySide(@TempDir Path temp) throws Exception {
        List<Path> classPath = new ArrayList<>(Library.SPLASHDAM.classPath());
        Library.testClassPath().filter(Library::isOfSplashdam).forEach(classPath::add);

        try (Program program = new Program(classPath, temp, BothArtifacts.class.getName())) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
        }
    }
}
