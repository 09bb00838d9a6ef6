package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessMemoryTest {
    @ParameterizedTest
    @CsvSource({
        "512, 128, 64",
        "512, 384, 32",
        "2048, 1536, 128",
        "4096, 1024, 512",
        "65536, 64, 64",
        "65536, 16384, 1024"
    })
    void stateFollowsTheHeapAndFitsBesideIt(long totalMb, long heapMb, long stateMb) {
        assertThat(new ProcessMemory(totalMb << 20, heapMb << 20).stateBytes()).isEqualTo(stateMb << 20);
    }
}
