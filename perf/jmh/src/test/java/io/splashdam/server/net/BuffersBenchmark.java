package io.splashdam.server.net;

import io.netty.buffer.AdaptiveByteBufAllocator;
import io.netty.buffer.ByteBufAllocator;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.perf.jmh.SteadyState;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Allocates and releases a direct buffer on a thread of Netty's kind, as an event loop does. The JVM has the options of a broker. */
@Fork(
        value = 2,
        jvmArgsAppend = {
            "-Xmx160m",
            "-Dio.netty.leakDetection.level=disabled",
            "-Djmh.executor=CUSTOM",
            "-Djmh.executor.class=io.splashdam.server.net.BuffersBenchmark$NettyThreads"
        })
public class BuffersBenchmark extends SteadyState {
    private final ByteBufAllocator adaptive = new AdaptiveByteBufAllocator();

    @Param({"256", "65536", "1048576"})
    public int bytes;

    /** Runs the benchmark. Both allocators keep caches only for threads of this factory. */
    public static class NettyThreads extends ThreadPoolExecutor {
        public NettyThreads(int count, String prefix) {
            super(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DefaultThreadFactory(prefix));
        }
    }

    /** A broker with connections always holds some buffers. An empty pool would free its chunk after each large buffer. */
    @Setup
    public void holdOneBuffer() {
        Buffers.pool().directBuffer(4096).writeByte(0);
        adaptive.directBuffer(4096).writeByte(0);
    }

    @Benchmark
    public boolean pooled() {
        return Buffers.pool().directBuffer(bytes).release();
    }

    @Benchmark
    public boolean plainAdaptive() {
        return adaptive.directBuffer(bytes).release();
    }
}
