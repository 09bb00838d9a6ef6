package io.splashdam.streams.engine.watermark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code TakeoverIT} shows that Kafka Streams reads and writes this format. */
class CommitMetadataTest {
    @Test
    void readsWhatItWrites() {
        CommitMetadata metadata = new CommitMetadata(1020, Map.of("größe", 920L, "other", -1L));

        assertThat(CommitMetadata.decode(metadata.encode())).isEqualTo(metadata);
        assertThat(new CommitMetadata(1020, Map.of()).encode()).isEqualTo("AgAAAAAAAAP8");
    }

    @Test
    void readsTheFirstVersion() {
        assertThat(CommitMetadata.decode("AQAAAAAAAAP8")).isEqualTo(new CommitMetadata(1020, Map.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "set by hand", "AwAAAAAAAAP8", "AgAA", "AgAAAAAAAAP8AAAAAX////8=", "AgAAAAAAAAP8AAAAAf////8="
            })
    void otherTextsContainNoTimes(String text) {
        assertThat(CommitMetadata.decode(text)).isEqualTo(new CommitMetadata(-1, Map.of()));
    }
}
