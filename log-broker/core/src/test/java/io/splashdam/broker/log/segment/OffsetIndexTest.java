package io.splashdam.broker.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OffsetIndexTest {
    @Test
    void anOffsetIndexFindsTheLastEntryAtOrBeforeAnOffset() {
        OffsetIndex index = new OffsetIndex();
        for (int i = 1; i <= 100; i++) {
            index.add(i * 10, i * 1000, -i);
        }
        assertThat(index.floorByOffset(5)).isZero();
        assertThat(index.floorByOffset(10)).isEqualTo(1000);
        assertThat(index.floorByOffset(19)).isEqualTo(1000);
        assertThat(index.floorByOffset(5000)).isEqualTo(100_000);
        assertThat(index.entryAt(999)).isEqualTo(-1);
        assertThat(index.position(index.entryAt(1999))).isEqualTo(1000);
        assertThat(index.digest(index.entryAt(50_000))).isEqualTo(-50);
    }
}
