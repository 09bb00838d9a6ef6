package io.splashdam.broker.record;

import com.github.luben.zstd.ZstdCompressCtx;
import io.splashdam.perf.jmh.SampleText;
import io.splashdam.perf.jmh.SteadyState;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Compresses the records of a batch with Zstandard. */
public class ZstdContextBenchmark extends SteadyState {
    private final ZstdCodec codec = new ZstdCodec();
    private final BoundedBytes compressed = new BoundedBytes(1 << 20);
    private final byte[] target = new byte[1 << 20];
    private byte[] records;

    @Param({"200", "16384"})
    public int bytes;

    @Setup
    public void generate() {
        records = SampleText.ofBytes(bytes);
    }

    @Benchmark
    public int pooledContext() {
        compressed.clear();
        codec.compress(records, 0, bytes, compressed);
        return compressed.size();
    }

    @Benchmark
    public int plainNewContext() {
        try (var context = new ZstdCompressCtx()) {
            return context.setLevel(3).compressByteArray(target, 0, target.length, records, 0, bytes);
        }
    }
}
