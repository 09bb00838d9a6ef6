package io.splashdam.perf.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege.")
class WorkspaceTest {
    @Test
    void closeEndsProcessesAndDeletesOnlyItsOwnFiles(@TempDir Path parent) throws IOException {
        Path foreign = Files.writeString(
                Files.createDirectory(parent.resolve("foreign")).resolve("file"), "text");
        var workspace = Workspace.in(parent);
        Files.createSymbolicLink(workspace.newDirectory("node").resolve("link"), foreign.getParent());
        Process process = workspace.start(new ProcessBuilder("cat"));

        workspace.close();

        assertThat(process.isAlive()).isFalse();
        assertThat(workspace.directory()).doesNotExist();
        assertThat(foreign).exists();
        assertThatThrownBy(() -> workspace.start(new ProcessBuilder("cat"))).isInstanceOf(IOException.class);
    }
}
