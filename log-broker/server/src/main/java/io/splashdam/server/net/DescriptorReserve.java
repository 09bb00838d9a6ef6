package io.splashdam.server.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import io.netty.channel.unix.UnixChannel;
import java.lang.management.ManagementFactory;

/**
 * Keeps a number of file descriptors free of connections, so that the broker can still open log files when there are
 * too many clients.
 *
 * <p>The operating system gives a new descriptor the lowest free number. The number of an accepted socket therefore
 * tells how many descriptors are in use. Where Netty does not provide the number, nothing is reserved.
 *
 * @param firstReserved connections with this descriptor or a higher one are closed
 */
record DescriptorReserve(long firstReserved) {
    private static final int MIN_RESERVED = 64;

    /** Returns the reserve of a process that may have {@code limit} descriptors: 64 and an eighth of the limit. */
    static DescriptorReserve of(long limit) {
        return new DescriptorReserve(limit - MIN_RESERVED - limit / 8);
    }

    static DescriptorReserve ofProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? of(unix.getMaxFileDescriptorCount())
                : new DescriptorReserve(Long.MAX_VALUE);
    }

    boolean isReachedBy(Channel accepted) {
        return accepted instanceof UnixChannel unix && unix.fd().intValue() >= firstReserved;
    }
}
