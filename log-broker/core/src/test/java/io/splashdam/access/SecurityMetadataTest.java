package io.splashdam.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.cluster.security.SecurityImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecurityMetadataTest {
    private static final Map<String, String> SETTINGS = Map.of("journal.bytes", "1mb");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void usersAclsAndQuotasSurviveARestart(boolean isCompacted, @TempDir Path data) throws IOException {
        SecurityImage expected;
        try (var first = Splashdam.open(data, SETTINGS)) {
            expected = SecurityFixtures.changeEverything(first.broker());
            if (isCompacted) {
                SecurityFixtures.addAcls(first.broker(), "ALLOW filler READ GROUP " + "g".repeat(600_000));
                SecurityFixtures.removeAcls(first.broker(), "filler");
            }
        }
        assertThat(Files.size(data.resolve("metadata/metadata.log"))).isLessThan(10_000);
        try (var second = Splashdam.open(data, SETTINGS)) {
            assertThat(second.broker().image().security()).isEqualTo(expected);
        }
    }
}
