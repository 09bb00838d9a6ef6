package io.splashdam.broker.replication;

/**
 * Holds what a follower reports about its replica in a fetch request.
 *
 * @param replicaId the id of the follower
 * @param brokerEpoch the epoch of its registration (KIP-903), or -1 in requests before version 15
 * @param offset the fetch offset: the follower has all records below it
 * @param logStartOffset the follower's log start offset
 */
public record FollowerFetch(int replicaId, long brokerEpoch, long offset, long logStartOffset) {}
