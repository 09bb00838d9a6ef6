package io.splashdam.perf.compare.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProgramRunTest {
    /** Waits forever, as an instance does for a partner that has failed. */
    static final class Waiting {
        private Waiting() {}

        public static void main(String[] args) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the input is linked")
    void aFailedInstanceEndsTheRunAndTheOtherInstance(@TempDir Path temp) throws IOException {
        String classPath =
                JavaProgram.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        List<List<String>> instances = List.of(List.of("-cp", classPath, Waiting.class.getName()), List.of("Missing"));
        try (Workspace workspace = Workspace.in(temp)) {
            JobInput input = JobInput.generate(new DelaysJob(), 1, workspace.newDirectory("input"));

            assertThatThrownBy(() -> ProgramRun.measure(instances, input, workspace))
                    .hasMessageContainingAll("exited with code 1", "Missing");
            assertThat(ProcessHandle.current().children())
                    .noneMatch(child -> child.info().commandLine().orElse("").contains(temp.toString()));
        }
    }
}
