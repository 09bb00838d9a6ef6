package io.splashdam.connect.runtime;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Marks the tombstones of a return to a savepoint. The program has not written them, so a sink that cannot delete skips them. */
public final class Withdrawal {
    public static final Header HEADER = new RecordHeader("splashdam.withdrawn", new byte[0]);

    private Withdrawal() {}
}
