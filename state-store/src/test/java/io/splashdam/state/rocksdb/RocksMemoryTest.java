package io.splashdam.state.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StateWrite;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RocksMemoryTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "31, 1", "32, 2", "64, 4", "100, 4", "1024, 64", "65536, 64"})
    void aShardHasRoomForTheFilterOfALargeFile(long cacheMib, int shards) {
        assertThat(1 << RocksMemory.shardBits(cacheMib << 20)).isEqualTo(shards);
    }

    @Test
    void aSmallStoreTakesLittleOfTheSharedMemory(@TempDir Path directory) {
        List<StoreSpec> specs = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
        try (RocksBackend backend = RocksBackend.open(directory, specs, RocksMemory.shared(32 << 20))) {
            StateWrite write = backend.write();
            write.put(0, new byte[1], 0, 1, new byte[5_000], 0, 5_000);
            write.apply();

            assertThat(backend.property(0, "rocksdb.cur-size-active-mem-table")).isBetween(5_000L, 150_000L);
        }
    }

    @Test
    void aStoreWithManyWritesGetsALargerFilter(@TempDir Path directory) {
        List<StoreSpec> specs = List.of(new StoreSpec("s", ValueLayout.PLAIN, true));
        try (RocksBackend backend = RocksBackend.open(directory, specs, RocksMemory.shared(32 << 20))) {
            StateWrite write = backend.write();
            for (int i = 0; i < RocksOptions.PUTS_OF_LARGE_STORE; i++) {
                write.put(0, ByteBuffer.allocate(4).putInt(i).array(), 0, 4, new byte[1], 0, 1);
            }
            write.apply();
            backend.flush();
            write.put(0, new byte[1], 0, 1, new byte[1], 0, 1);
            write.apply();

            assertThat(backend.property(0, "rocksdb.cur-size-active-mem-table")).isBetween(320_000L, 500_000L);
        }
    }
}
