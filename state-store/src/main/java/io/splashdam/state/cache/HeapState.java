package io.splashdam.state.cache;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;

/** States whether the old generation of the heap has room for larger caches. */
public enum HeapState {
    /** Caches may grow. */
    FREE,
    /** Most of it is used, but perhaps by garbage. Caches keep their size. */
    USED,
    /** Most of it was also used after its last collection. Caches return what they have borrowed. */
    SCARCE;

    private static final double MAX_USED_SHARE = 0.6;

    /** The young generation supports no threshold, because it is meant to fill up. */
    private static final List<MemoryPoolMXBean> OLD_GENERATION = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .toList();

    static HeapState current() {
        for (MemoryPoolMXBean pool : OLD_GENERATION) {
            MemoryUsage now = pool.getUsage();
            double maxBytes = MAX_USED_SHARE
                    * (now.getMax() > 0 ? now.getMax() : Runtime.getRuntime().maxMemory());
            if (now.getUsed() > maxBytes) {
                MemoryUsage collected = pool.getCollectionUsage();
                return collected != null && collected.getUsed() > maxBytes ? SCARCE : USED;
            }
        }
        return FREE;
    }
}
