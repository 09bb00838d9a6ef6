package io.splashdam.server.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the choice between copying records and sending them with sendfile. */
class FetchReadTest {
    private static final int MIB = 1 << 20;

    @Test
    void copiesRecordsBelowTheSetting() {
        assertThat(FetchRead.mayCopy(999, 0, 1000)).isTrue();
        assertThat(FetchRead.mayCopy(1000, 0, 1000)).isFalse();
        assertThat(FetchRead.mayCopy(1, 0, 0)).isFalse();
    }

    /** A few consumers with a large {@code max.partition.fetch.bytes} would otherwise exhaust the direct memory. */
    @Test
    void neverCopiesMoreThanFourMibIntoOneResponse() {
        assertThat(FetchRead.mayCopy(50 * MIB, 0, Integer.MAX_VALUE)).isFalse();
        assertThat(FetchRead.mayCopy(MIB, 3 * MIB, Integer.MAX_VALUE)).isTrue();
        assertThat(FetchRead.mayCopy(MIB + 1, 3 * MIB, Integer.MAX_VALUE)).isFalse();
    }
}
