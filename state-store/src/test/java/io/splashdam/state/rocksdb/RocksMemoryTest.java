package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksMemoryTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "31, 1", "32, 2", "64, 4", "100, 4", "1024, 64", "65536, 64"})
    void aShardHasRoomForTheFilterOfALargeFile(long cacheMib, int shards) {
        assertThat(1 << RocksMemory.shardBits(cacheMib << 20)).isEqualTo(shards);
    }
}
