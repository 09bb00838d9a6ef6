package io.splashdam.state.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedBudgetTest {
    @Test
    void cachesShrinkWhileFurtherApplicationsRun() {
        CacheSize size = new CacheSize(1_000, 1_000, new CachePool(0, 1_500, () -> HeapState.FREE));
        CacheLimit first = new CacheLimit(size, true);
        assertThat(first.bytes()).isEqualTo(1_000);

        CacheLimit second = new CacheLimit(size, true);
        assertThat(first.bytes()).isEqualTo(second.bytes()).isEqualTo(750);
        // Results may depend on this limit (docs/internals/design/stores.md).
        assertThat(first.uncommittedBytes()).isEqualTo(1_000);

        second.close();
        assertThat(first.bytes()).isEqualTo(1_000);
    }
}
