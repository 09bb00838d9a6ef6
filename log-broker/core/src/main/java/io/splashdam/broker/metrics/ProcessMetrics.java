package io.splashdam.broker.metrics;

import com.sun.management.UnixOperatingSystemMXBean;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricPage.Family;
import io.splashdam.broker.observe.MetricSource;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;

/** Provides metrics of the process and its JVM, with the names that the Java client of Prometheus uses. */
public final class ProcessMetrics implements MetricSource {
    private static final double MS_PER_SECOND = 1e3;
    private static final double NS_PER_SECOND = 1e9;

    @Override
    public void writeTo(MetricPage page) {
        memory(page);
        collections(page);
        page.gauge("jvm_threads_current", "Number of live threads.")
                .add(ManagementFactory.getThreadMXBean().getThreadCount());
        page.gauge("process_start_time_seconds", "Start time of the process, in seconds since 1970.")
                .add(ManagementFactory.getRuntimeMXBean().getStartTime() / MS_PER_SECOND);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            page.counter("process_cpu_seconds_total", "CPU time used by the process, in seconds.")
                    .add(unix.getProcessCpuTime() / NS_PER_SECOND);
            page.gauge("process_open_fds", "Open file descriptors: sockets and files.")
                    .add(unix.getOpenFileDescriptorCount());
            page.gauge("process_max_fds", "Limit on open file descriptors (ulimit -n).")
                    .add(unix.getMaxFileDescriptorCount());
        }
    }

    private static void memory(MetricPage page) {
        Family used = page.gauge("jvm_memory_used_bytes", "Memory in use, in bytes.");
        Family max = page.gauge(
                "jvm_memory_max_bytes", "Maximum size of the memory area, in bytes; -1 if it is not limited.");
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        MemoryUsage rest = ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage();
        used.add(heap.getUsed(), "area", "heap").add(rest.getUsed(), "area", "nonheap");
        max.add(heap.getMax(), "area", "heap").add(rest.getMax(), "area", "nonheap");
        Family buffers = page.gauge("jvm_buffer_pool_used_bytes", "Memory used by buffers outside the heap, in bytes.");
        for (BufferPoolMXBean pool : ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)) {
            buffers.add(pool.getMemoryUsed(), "pool", pool.getName());
        }
    }

    private static void collections(MetricPage page) {
        Family count = page.counter("jvm_gc_collections_total", "Number of garbage collections.");
        Family time = page.counter("jvm_gc_collection_seconds_total", "Time spent in garbage collections, in seconds.");
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
            count.add(collector.getCollectionCount(), "gc", collector.getName());
            time.add(collector.getCollectionTime() / MS_PER_SECOND, "gc", collector.getName());
        }
    }
}
