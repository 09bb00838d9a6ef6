package io.splashdam.state.rocksdb;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;

/**
 * Derives the default of {@code state.memory} from the memory that a process may use (docs/internals/design/stores.md).
 *
 * @param totalBytes the limit of the container, the size of the machine, or {@code -XX:MaxRAM}
 */
record ProcessMemory(long totalBytes, long maxHeapBytes) {
    /** What Java and RocksDB need for classes, compilers, threads and buffers. */
    private static final long RESERVED_BYTES = 256L << 20;

    private static final long MIN_BYTES = 32L << 20;
    private static final long BYTES_OF_SMALL_HEAPS = 64L << 20;

    /** The blocks of deleted files stay in the cache, so even a small state fills it in the end. */
    private static final long MAX_BYTES = 1L << 30;

    static ProcessMemory current() {
        long machineBytes = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Long.MAX_VALUE;
        return new ProcessMemory(
                Math.min(machineBytes, maxRamBytes()), Runtime.getRuntime().maxMemory());
    }

    private static long maxRamBytes() {
        try {
            var java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            VMOption option = java == null ? null : java.getVMOption("MaxRAM");
            return option == null || option.getOrigin() == VMOption.Origin.DEFAULT
                    ? Long.MAX_VALUE
                    : Long.parseLong(option.getValue());
        } catch (IllegalArgumentException e) {
            // This Java does not have the option.
            return Long.MAX_VALUE;
        }
    }

    /** A small heap on a large machine shows that the process is not meant to have the machine to itself. */
    long stateBytes() {
        long halfOfFreeBytes = (totalBytes - maxHeapBytes - RESERVED_BYTES) / 2;
        long wantedBytes = Math.min(MAX_BYTES, Math.max(BYTES_OF_SMALL_HEAPS, maxHeapBytes / 2));
        return Math.max(MIN_BYTES, Math.min(halfOfFreeBytes, wantedBytes));
    }
}
