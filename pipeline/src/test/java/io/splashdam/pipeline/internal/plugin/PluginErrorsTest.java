package io.splashdam.pipeline.internal.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class PluginErrorsTest {
    @Test
    void leavesOutTheWrappersOfTheWorker() {
        var cause = new IllegalStateException("Cannot write.", new IOException("Connection refused"));

        assertThat(PluginErrors.of(
                        new RuntimeException("Exiting WorkerSinkTask due to unrecoverable exception.", cause)))
                .isEqualTo("Cannot write: Connection refused; check that its system runs at that address");
    }

    @Test
    void keepsTheNameOfAnErrorWhoseMessageIsOnlyAClass() {
        assertThat(PluginErrors.of(new NoClassDefFoundError("org/Driver")))
                .startsWith("java.lang.NoClassDefFoundError: org/Driver; add the missing jar");
    }

    @Test
    void keepsTheCauseWithTheAddress() {
        var cause = new IOException("Connection to db:5432 refused", new IOException("Connection refused"));

        assertThat(PluginErrors.of(new RuntimeException("Cannot start", cause)))
                .startsWith("Cannot start: Connection to db:5432 refused; check");
    }
}
