package io.splashdam.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.backup.Backup;
import io.splashdam.broker.backup.Restore;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityMetadataIT {
    private static final Map<String, String> SETTINGS = Map.of("journal.bytes", "1mb");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usersAclsAndQuotasSurviveARestart(boolean isCompacted, @TempDir Path data) throws IOException {
        SecurityImage expected;
        try (var first = Splashdam.open(data, SETTINGS)) {
            expected = SecurityFixtures.changeEverything(Broker.of(first));
            if (isCompacted) {
                SecurityFixtures.addAcls(Broker.of(first), "ALLOW filler READ GROUP " + "g".repeat(600_000));
                SecurityFixtures.removeAcls(Broker.of(first), "filler");
            }
        }
        assertThat(Files.size(data.resolve("metadata/metadata.log"))).isLessThan(10_000);
        try (var second = Splashdam.open(data, SETTINGS)) {
            assertThat(Broker.of(second).image().security()).isEqualTo(expected);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void copiesOfASecuredDirectoryAreHiddenFromOtherUsers(@TempDir Path root) throws IOException {
        Path data = root.resolve("data");
        Splashdam.open(
                        data,
                        Map.of("journal.bytes", "1mb", "security.required", "true", "ssl.keystore.location", "unused"))
                .close();

        Backup.take(data, Location.of(root.resolve("backup")), Duration.ofMinutes(1), (done, total) -> {});
        Restore.run(Location.of(root.resolve("backup")), root.resolve("restored"), (done, total) -> {});

        for (String copy : List.of("backup", "restored")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(root.resolve(copy))))
                    .endsWith("---");
        }
    }
}
