package io.splashdam.broker.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OffsetIndexTest {
    @Test
    void anOffsetIndexFindsTheLastEntryAtOrBeforeAnOffset() {
        OffsetIndex index = new OffsetIndex();
        for (int i = 1; i <= 100; i++) {
            index.add(i * 10, i * 1000);
        }
        assertThat(index.floorByOffset(5)).isZero();
        assertThat(index.floorByOffset(10)).isEqualTo(1000);
        assertThat(index.floorByOffset(19)).isEqualTo(1000);
        assertThat(index.floorByOffset(5000)).isEqualTo(100_000);
        assertThat(index.floorByPosition(1999)).isEqualTo(1000);
        assertThat(index.floorByPosition(999)).isZero();
        assertThat(index.upTo(3000).count()).isEqualTo(2);
        OffsetIndex decoded = OffsetIndex.decode(index.encode(0, 100), 200_000);
        assertThat(decoded.floorByOffset(505)).isEqualTo(50_000);
        assertThat(OffsetIndex.decode(index.encode(0, 100), 5_000)).isNull();
    }
}
