package io.splashdam.perf.compare;

import com.sun.management.OperatingSystemMXBean;
import io.splashdam.perf.cluster.Workspace;
import io.splashdam.shell.measure.ProcessFigures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Waits before a turn until the work of the previous one has ended: dirty pages are written, deleted topics are removed,
 * and the compilers of the brokers and of this process are idle. Owned by one thread.
 */
public final class Quiet {
    private static final long WINDOW_MS = 200;
    private static final int MAX_WINDOWS = 20;
    private static final long SYNC_TIMEOUT_S = 60;

    /** One tick of the kernel's CPU clock. A process that uses no more in a window counts as idle. */
    private static final long IDLE_NS = 10_000_000;

    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final DoubleSummaryStatistics busyShares = new DoubleSummaryStatistics();
    private final Workspace workspace;

    /** Creates an instance for the file system of a workspace. */
    public Quiet(Workspace workspace) {
        this.workspace = workspace;
    }

    /** Blocks until the processes are idle, for at most four seconds after the dirty pages have been written. */
    public void await(List<Side> sides) throws IOException, InterruptedException {
        List<Long> pids = sides.stream()
                .filter(side -> side.cluster() != null)
                .flatMap(side -> side.pids().stream())
                .toList();
        writeDirtyPages();
        long idleNs = IDLE_NS * (pids.size() + 1);
        double busyShare = 0;
        for (int window = 0; window < MAX_WINDOWS; window++) {
            long beforeNs = cpuNs(pids);
            // Each call returns the load since the previous one.
            system.getCpuLoad();
            Thread.sleep(WINDOW_MS);
            busyShare = system.getCpuLoad();
            if (cpuNs(pids) - beforeNs <= idleNs) {
                break;
            }
        }
        if (busyShare >= 0) {
            busyShares.accept(busyShare);
        }
    }

    /** Returns the mean share of all cores that was in use at the ends of the waits. */
    public double busyShare() {
        return busyShares.getAverage();
    }

    private void writeDirtyPages() throws IOException, InterruptedException {
        // Java has no call for this. Only Linux can restrict it to one file system.
        var builder = System.getProperty("os.name").equals("Linux")
                ? new ProcessBuilder("sync", "-f", workspace.directory().toString())
                : new ProcessBuilder("sync");
        workspace.start(builder).waitFor(SYNC_TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static long cpuNs(List<Long> pids) {
        return ProcessFigures.ofThisProcess().cpuNs()
                + pids.stream().mapToLong(pid -> ProcessFigures.of(pid).cpuNs()).sum();
    }
}
