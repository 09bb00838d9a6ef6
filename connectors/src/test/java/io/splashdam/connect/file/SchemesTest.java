package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.storage.Schemes;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The module for buckets is not on the class path of this test. */
class SchemesTest {
    @Test
    void aBucketNeedsItsModule() {
        String remedy = "s3://bucket/x requires the dependency io.splashdam:splashdam-s3";

        assertThatThrownBy(() -> FileSink.into("s3://bucket/x")).hasMessage("directory=" + remedy);
        assertThatThrownBy(() -> DataFiles.feed("s3://bucket/x/*.csv")).hasMessage("path=" + remedy);
        assertThatThrownBy(() -> DataFiles.feed("in").movingTo("s3://bucket/x")).hasMessage("move.to=" + remedy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gs", "s3a", "abfss", "https", "file"})
    void otherSchemesAreRefusedByName(String scheme) {
        String refusal = "the scheme " + scheme + " is not supported";

        assertThatThrownBy(() -> FileSink.into(scheme + "://bucket/x")).hasMessageContaining(refusal);
        assertThatThrownBy(() -> DataFiles.mirror(Schemes.path(scheme + "://bucket/x")))
                .hasMessageContaining(refusal);
    }

    @Test
    void whatNeedsADiskRefusesABucket() {
        Path path = Schemes.path("s3://bucket/x");
        String refusal = "cannot be s3://bucket/x: the scheme s3 is not supported here";

        assertThatThrownBy(() -> LogFiles.of(path)).hasMessageContaining(refusal);
        assertThatThrownBy(() -> Splashdam.open(path)).hasMessageContaining(refusal);
        assertThatThrownBy(() -> Splashdam.node(path)).hasMessageContaining(refusal);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "No path has a colon there.")
    void aUrlDoesNotBecomeADirectoryByBeingResolved() {
        assertThatThrownBy(() -> FileSink.into(Path.of("s3://bucket/x").toAbsolutePath()))
                .hasMessageContaining("contains the URL s3://bucket/x");
        assertThatThrownBy(() -> DataFiles.feed("s3://*/x")).hasMessageContaining("names no bucket");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "No path has a colon there.")
    void aColonWithinANameIsNoScheme() {
        assertThat(FileSink.into("run-12:30/out").system()).isEqualTo("files in run-12:30/out");
    }
}
