package io.splashdam.streams.query;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@link QueryResult}. */
final class PartitionResult<R> implements QueryResult<R> {
    private final @Nullable R result;
    private final @Nullable FailureReason reason;
    private final String message;
    private final List<String> executionInfo = new ArrayList<>();
    private @Nullable Position position;

    /** @param reason null if the query has succeeded */
    PartitionResult(@Nullable R result, @Nullable FailureReason reason, String message) {
        this.result = result;
        this.reason = reason;
        this.message = message;
    }

    @Override
    public void addExecutionInfo(String line) {
        executionInfo.add(line);
    }

    @Override
    public void setPosition(Position position) {
        this.position = position;
    }

    @Override
    public boolean isSuccess() {
        return reason == null;
    }

    @Override
    public boolean isFailure() {
        return reason != null;
    }

    @Override
    public List<String> getExecutionInfo() {
        return executionInfo;
    }

    @Override
    public @Nullable Position getPosition() {
        return position;
    }

    @Override
    public FailureReason getFailureReason() {
        if (reason == null) {
            throw new IllegalArgumentException(
                    "The query has succeeded and has no failure reason; check isFailure() first");
        }
        return reason;
    }

    @Override
    public String getFailureMessage() {
        if (reason == null) {
            throw new IllegalArgumentException(
                    "The query has succeeded and has no failure message; check isFailure() first");
        }
        return message;
    }

    @Override
    public @Nullable R getResult() {
        if (reason != null) {
            throw new IllegalArgumentException(
                    "The query has failed with " + reason + " (" + message + "); check isSuccess() first");
        }
        return result;
    }

    @Override
    public String toString() {
        String outcome = reason == null
                ? "SucceededQueryResult{result=" + result
                : "FailedQueryResult{failureReason=" + reason + ", failure='" + message + "'";
        return outcome + ", executionInfo=" + executionInfo + ", position=" + position + "}";
    }
}
