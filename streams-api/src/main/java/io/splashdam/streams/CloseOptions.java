package io.splashdam.streams;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how an application is closed: {@code
 * CloseOptions.timeout(Duration.ofSeconds(10)).withGroupMembershipOperation(REMAIN_IN_GROUP)}.
 *
 * <p>Not thread-safe. The methods that begin with {@code with} change this object and return it.
 */
public class CloseOptions {
    protected GroupMembershipOperation operation = GroupMembershipOperation.DEFAULT;
    protected Optional<Duration> timeout = Optional.empty();

    /** Specifies whether the instance leaves its group. */
    public enum GroupMembershipOperation {
        /** Has the same effect as {@link #LEAVE_GROUP}. */
        DEFAULT,
        /** The other instances take over its tasks at once. */
        LEAVE_GROUP,
        /** Its tasks wait for a restart until {@code session.timeout.ms} has expired. */
        REMAIN_IN_GROUP
    }

    private CloseOptions() {}

    /** Creates a copy. */
    protected CloseOptions(CloseOptions other) {
        operation = other.operation;
        timeout = other.timeout;
    }

    /** Specifies how long the caller waits. */
    public static CloseOptions timeout(@Nullable Duration timeout) {
        return new CloseOptions().withTimeout(timeout);
    }

    /** Specifies whether the instance leaves its group. */
    public static CloseOptions groupMembershipOperation(GroupMembershipOperation operation) {
        return new CloseOptions().withGroupMembershipOperation(operation);
    }

    /** Sets how long the caller waits. Null means 30 seconds. */
    public CloseOptions withTimeout(@Nullable Duration timeout) {
        this.timeout = Optional.ofNullable(timeout);
        return this;
    }

    /** Sets whether the instance leaves its group. */
    public CloseOptions withGroupMembershipOperation(GroupMembershipOperation operation) {
        this.operation = Objects.requireNonNull(operation, "operation cannot be null");
        return this;
    }
}
