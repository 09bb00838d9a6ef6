package io.splashdam.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.http.HttpSource;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
class PrivateDirectoriesIT {
    @TempDir
    Path temp;

    private void run() throws InterruptedException {
        try (var log = Splashdam.open(temp.resolve("data"));
                var pipeline = Pipeline.builder("shop")
                        .set("state.dir", temp.resolve("state").toString())
                        .source("orders", HttpSource.of("id"))
                        .application(
                                "all",
                                builder -> builder.table(
                                        "orders",
                                        Consumed.with(Serdes.String(), Serdes.String()),
                                        Materialized.as("latest")))
                        .build(Embedded.on(log))) {
            var _ = pipeline.run();
        }
    }

    private static String mode(Path directory) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory));
    }

    @Test
    void newDirectoriesBelongToTheirOwnerAlone() throws Exception {
        run();

        assertThat(mode(temp.resolve("data"))).isEqualTo("rwx------");
        assertThat(mode(temp.resolve("state"))).isEqualTo("rwx------");
    }

    @Test
    void existingDirectoriesKeepTheirMode() throws Exception {
        for (String name : new String[] {"data", "state"}) {
            Files.setPosixFilePermissions(
                    Files.createDirectory(temp.resolve(name)), PosixFilePermissions.fromString("rwxr-x---"));
        }

        run();

        assertThat(mode(temp.resolve("data"))).isEqualTo("rwxr-x---");
        assertThat(mode(temp.resolve("state"))).isEqualTo("rwxr-x---");
        try (var applications = Files.list(temp.resolve("state"))) {
            assertThat(applications)
                    .isNotEmpty()
                    .allSatisfy(each -> assertThat(mode(each)).isEqualTo("rwx------"));
        }
    }
}
