package io.splashdam.broker.log.segment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TimeIndexTest {
    @Test
    void aTimeIndexIgnoresTimestampsThatDoNotIncrease() {
        TimeIndex index = new TimeIndex();
        index.add(100, 5);
        index.add(90, 7);
        index.add(110, 9);
        assertThat(index.count()).isEqualTo(2);
        assertThat(index.floor(100)).isZero();
        assertThat(index.floor(101)).isEqualTo(5);
        assertThat(index.floor(200)).isEqualTo(9);
        assertThat(index.encode(0, 2).remaining()).isEqualTo(2 * TimeIndex.ENTRY_BYTES);
    }
}
