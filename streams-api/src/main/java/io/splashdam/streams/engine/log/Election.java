package io.splashdam.streams.engine.log;

import org.jspecify.annotations.Nullable;

/**
 * Chooses one of the instances that run the same work. The others wait to take over. Thread-safe.
 *
 * <p>An instance that has been paused or cut off may believe that it is still elected. The election therefore only keeps
 * instances from competing. Their common transactional id prevents the commits of all but one.
 */
public interface Election extends AutoCloseable {
    /** Describes what an instance has to do. */
    enum Role {
        /** The result is not known yet. Work that is running continues, but none is started. */
        UNDECIDED,
        /** This instance does the work. */
        ACTIVE,
        /** Another instance does the work. */
        STANDBY
    }

    /**
     * Returns the current role of this instance.
     *
     * @throws LogAccessFailure if the cluster has refused this instance
     */
    Role role();

    /**
     * Returns what the active instance has announced, or an empty string if that is unknown or equals the announcement of
     * this instance. Returns null unless this instance stands by.
     */
    @Nullable
    String activeAnnouncement();

    /**
     * Like {@link #activeAnnouncement}, but returns an empty string until the announcement is known to be newer than the start of this
     * instance. A node that restarts can get the announcement of a process that has crashed. The call requests a confirmation.
     */
    default @Nullable String confirmedAnnouncement() {
        return activeAnnouncement();
    }

    /** Replaces the announcement of this instance. The others learn it with their next heartbeat, if this instance is active. */
    void announce(String text);

    /** Makes the role undecided until the cluster has confirmed it. Called after a failure, which may mean a takeover. */
    void verify();

    /** Leaves the election, so that another instance takes over at once. */
    @Override
    void close();
}
