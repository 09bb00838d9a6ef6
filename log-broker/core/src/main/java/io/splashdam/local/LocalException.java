package io.splashdam.local;

import io.splashdam.cluster.ErrorCode;

/**
 * Thrown if the broker rejects an append, a read or another request of the in-process client. The message explains the
 * problem and, if possible, a remedy.
 */
public final class LocalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ErrorCode error;

    /** Creates an exception whose message begins with the name of the error code. */
    public LocalException(ErrorCode error, String message) {
        super(error + ": " + message);
        this.error = error;
    }

    /** Creates the exception for a request that a node of a cluster cannot serve in its own process. */
    public static LocalException inCluster(ErrorCode error, String problem) {
        return new LocalException(
                error,
                problem
                        + " Connect with the cluster's bootstrap address (bootstrap.servers) instead of the embedded client.");
    }

    static LocalException notLeader(String topic, int partition) {
        return inCluster(
                ErrorCode.NOT_LEADER_OR_FOLLOWER,
                "This node is not the leader of " + topic + "-" + partition + ", or its leader epoch has ended.");
    }

    /** Returns the error code that a Kafka client would receive. */
    public ErrorCode error() {
        return error;
    }
}
