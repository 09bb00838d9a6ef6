package io.splashdam.perf.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.perf.topology.OutputDigest.Summary;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputDigestTest {
    private static final Summary EXPECTED = summary(false, "a=1 b=2");

    @Test
    void theOrderOfKeysDoesNotMatter() {
        assertThat(summary(false, "b=2 a=1")).isEqualTo(EXPECTED);
    }

    @Test
    void onlyTheLastUpdateOfEachKeyCounts() {
        assertThat(summary(true, "a=0 c=5 d b=2 a=1 c b=2")).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=1", "a=1 b=3", "a=2 b=1", "a=1 c=2", "a=1 b=2 c=3", "a=1 b=2 b", "a=1 a=1"})
    void everyDifferenceIsNoticed(String records) {
        assertThat(summary(false, records)).isNotEqualTo(EXPECTED);
        assertThat(summary(true, records)).isNotEqualTo(EXPECTED);
    }

    @Test
    void aDuplicateIsNoticedUnlessItIsAnUpdate() {
        assertThat(summary(false, "a=1 b=2 b=2")).isNotEqualTo(EXPECTED);
    }

    /** A record without an equals sign has a null value. */
    private static Summary summary(boolean hasUpdates, String records) {
        var digest = new OutputDigest(hasUpdates);
        for (String record : records.split(" ", -1)) {
            String[] parts = record.split("=", -1);
            digest.add(bytes(parts[0]), parts.length == 1 ? null : bytes(parts[1]));
        }
        return digest.summary();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
