package io.splashdam.broker.coordinator.group.consumer;

/**
 * Describes the progress of a member towards its target assignment.
 *
 * <pre>
 *            new target                             revoked                      released by other members
 *  STABLE ─────────────────────► UNREVOKED_PARTITIONS ───────► UNRELEASED_PARTITIONS ─────────► STABLE
 * </pre>
 */
public enum MemberState {
    /** The member has its target assignment. */
    STABLE(0),
    /** The member must revoke partitions and has not done so yet. Its epoch changes only after that. */
    UNREVOKED_PARTITIONS(1),
    /** The member waits for partitions that other members have not released yet. */
    UNRELEASED_PARTITIONS(2),
    /** A newer broker has written an unknown state. The member must rejoin. */
    UNKNOWN(127);

    private final int id;

    MemberState(int id) {
        this.id = id;
    }

    /** Returns the id that is stored in the log. */
    int id() {
        return id;
    }

    static MemberState of(int id) {
        for (MemberState state : values()) {
            if (state.id == id) {
                return state;
            }
        }
        return UNKNOWN;
    }
}
