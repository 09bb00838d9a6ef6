package io.splashdam.streams.engine.log;

import java.util.Set;

/** Is a member of a group that reads nothing, and has only processes with one {@link GroupVersion}. Thread-safe. */
public interface VersionMember extends AutoCloseable {
    /** Returns true if the coordinator has refused this member, because the group has another version. That is final. */
    boolean isRefused();

    /** Returns true if the member has given up for another reason, such as a missing permission. It has logged that. */
    boolean hasFailed();

    /** Returns the distinct labels that the members have sent in the last rebalance. */
    Set<String> labels();

    /** Leaves the group. */
    @Override
    void close();
}
