package io.splashdam.state.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CacheLimitTest {
    private static final long GIGABYTE = 1L << 30;

    @ParameterizedTest
    @ValueSource(longs = {GIGABYTE / 4, 4 * GIGABYTE})
    void aLoanDoesNotLetTheEntriesOutgrowTheirArray(long ownBytes) {
        var limit = new CacheLimit(CacheSize.fixed(ownBytes), false);

        limit.setLoanBytes(3 * GIGABYTE);

        assertThat(limit.bytes() + limit.loanBytes()).isEqualTo(GIGABYTE);
    }
}
