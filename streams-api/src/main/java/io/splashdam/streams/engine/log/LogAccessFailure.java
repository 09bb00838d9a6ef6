package io.splashdam.streams.engine.log;

import org.jspecify.annotations.Nullable;

/** Thrown when this instance can no longer use the log. The message contains the cause and the solution. */
public final class LogAccessFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private enum Kind {
        TIMEOUT,
        FENCED_MEMBER,
        OTHER_INSTANCE,
        OTHER
    }

    private final Kind kind;

    /** Creates an exception with a message for the user. */
    public LogAccessFailure(String message, @Nullable Throwable cause) {
        this(message, cause, Kind.OTHER);
    }

    private LogAccessFailure(String message, @Nullable Throwable cause, Kind kind) {
        super(message, cause);
        this.kind = kind;
    }

    /** Creates the exception for a log that has not responded in time. */
    public static LogAccessFailure timeout(String message, @Nullable Throwable cause) {
        return new LogAccessFailure(message, cause, Kind.TIMEOUT);
    }

    /** Returns true if a failure only means that the log has not responded in time. */
    public static boolean isTimeout(Throwable failure) {
        return failure instanceof LogAccessFailure access && access.kind == Kind.TIMEOUT;
    }

    /** Creates the exception for a member whose group knows its instance under another member id (KIP-345). */
    public static LogAccessFailure fencedMember(String message, Throwable cause) {
        return new LogAccessFailure(message, cause, Kind.FENCED_MEMBER);
    }

    /** Creates the exception for an instance that cannot continue beside another one. */
    public static LogAccessFailure otherInstance(String message, @Nullable Throwable cause) {
        return new LogAccessFailure(message, cause, Kind.OTHER_INSTANCE);
    }

    /** Returns true if another instance of the application has caused a failure. */
    public static boolean isConflict(Throwable failure) {
        return isFencedMember(failure)
                || (failure instanceof LogAccessFailure access && access.kind == Kind.OTHER_INSTANCE);
    }

    public static boolean isFencedMember(Throwable failure) {
        return failure instanceof LogAccessFailure access && access.kind == Kind.FENCED_MEMBER;
    }
}
