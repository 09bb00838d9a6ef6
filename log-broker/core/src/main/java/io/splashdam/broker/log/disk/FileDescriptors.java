package io.splashdam.broker.log.disk;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * The limit on open files, and the share of it that segment files may use. The rest is for connections.
 *
 * @param limit the limit of the process ({@code ulimit -n}), or {@link #UNLIMITED}
 * @param segmentFiles the number of segment files that may be open at the same time
 */
public record FileDescriptors(long limit, int segmentFiles) {
    public static final long UNLIMITED = Long.MAX_VALUE;

    /**
     * Descriptors reserved for the journal, the checkpoint, indexes, the console and files that the JVM opens later.
     */
    static final int RESERVED = 64;

    /**
     * The minimum number of descriptors for segment files, and also for connections. With fewer, the broker does not
     * start.
     */
    static final int MIN_SHARE = 16;

    private static final int MAX_SEGMENT_FILES = 1_000_000;

    /**
     * Divides the free descriptors between connections and segment files. Connections get {@code max.connections}, but
     * at most half.
     *
     * @param used the number of descriptors that are already open
     * @throws IOException if the limit is too low for a broker. The message contains the required limit and how to set
     *     it.
     */
    public static FileDescriptors of(long limit, long used, int maxConnections) throws IOException {
        if (limit == UNLIMITED) {
            return new FileDescriptors(limit, MAX_SEGMENT_FILES);
        }
        long free = limit - used - RESERVED;
        if (free < 2 * MIN_SHARE) {
            throw new IOException("the limit on open files is too low: the process may open " + limit
                    + " files (ulimit -n) and has already opened " + used + ", but a broker needs a limit of at least "
                    + (used + RESERVED + 2 * MIN_SHARE)
                    + "; raise it with `ulimit -n 65536`, or with LimitNOFILE=65536 in the systemd unit");
        }
        long connections = Math.min(maxConnections, free / 2);
        return new FileDescriptors(limit, (int) Math.min(MAX_SEGMENT_FILES, free - connections));
    }

    /**
     * Divides the descriptors of this process. At startup, the JVM raises the soft limit to the hard limit, unless it
     * runs with {@code -XX:-MaxFDLimit}.
     */
    public static FileDescriptors ofProcess(int maxConnections) throws IOException {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                && unix.getMaxFileDescriptorCount() > 0) {
            return of(unix.getMaxFileDescriptorCount(), unix.getOpenFileDescriptorCount(), maxConnections);
        }
        return of(UNLIMITED, 0, maxConnections);
    }

    /**
     * Returns whether the broker has more partitions than segment files that may be open. Writes to all of them then
     * have to close and reopen files.
     */
    public boolean isShortFor(int partitions) {
        return partitions > segmentFiles;
    }
}
