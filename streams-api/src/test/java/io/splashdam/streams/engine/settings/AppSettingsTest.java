package io.splashdam.streams.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.StreamsConfig;
import org.junit.jupiter.api.Test;

class AppSettingsTest {
    @Test
    void aCommitNeedsRoom() {
        StreamsConfig config = StreamsConfig.of("app");

        assertThat(new AppSettings(config).maxCommitBytes()).isBetween(4L << 20, 16L << 20);
        assertThatThrownBy(() -> new AppSettings(config.with("commit.max.bytes", 0)))
                .hasMessageContainingAll("commit.max.bytes", "at least 1");
    }
}
