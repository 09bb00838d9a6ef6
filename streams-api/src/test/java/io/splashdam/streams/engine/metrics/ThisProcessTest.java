package io.splashdam.streams.engine.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ThisProcessTest {
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The expected name is that in /proc.")
    void theHostHasItsNameWithoutProc() {
        assertThat(ThisProcess.hostName(Path.of("no-proc"), null)).isEqualTo(ThisProcess.HOST);
        assertThat(ThisProcess.hostName(Path.of("no-proc"), "LAPTOP")).isEqualTo("LAPTOP");
    }
}
