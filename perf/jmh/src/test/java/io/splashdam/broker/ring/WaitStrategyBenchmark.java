package io.splashdam.broker.ring;

import com.lmax.disruptor.BlockingWaitStrategy;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.WaitStrategy;
import io.splashdam.perf.jmh.SteadyState;
import org.openjdk.jmh.annotations.Benchmark;

/** Publishes to a ring whose event handler is busy, so that nobody has to be woken up. */
public class WaitStrategyBenchmark extends SteadyState {
    private final RingBuffer<Object> parking = ring(new ParkingWaitStrategy(new WaitingRequests(() -> {})));
    private final RingBuffer<Object> blocking = ring(new BlockingWaitStrategy());

    private static RingBuffer<Object> ring(WaitStrategy strategy) {
        return RingBuffer.createMultiProducer(Object::new, 1024, strategy);
    }

    @Benchmark
    public void parking() {
        parking.publish(parking.next());
    }

    @Benchmark
    public void plainBlocking() {
        blocking.publish(blocking.next());
    }
}
