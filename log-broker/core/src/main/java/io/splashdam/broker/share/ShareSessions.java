package io.splashdam.broker.share;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Opens, continues and closes the share sessions of a broker, within its limits. Owned by the share thread. */
final class ShareSessions {
    /** The heap for one partition of a session, if no other session has this partition. */
    private static final int PARTITION_BYTES = 768;

    private final Map<ShareSession.Key, ShareSession> sessions = new HashMap<>();
    private final PartitionQueues queues;
    private final Budget.Ledger count;
    private final Budget.Ledger memory;

    ShareSessions(PartitionQueues queues, Budget count, Budget.Ledger memory) {
        this.queues = queues;
        this.count = count.newLedger();
        this.memory = memory;
    }

    /** Checks the epoch of a request and the limits, and opens a session if the request asks for one. */
    ErrorCode admit(ShareRequest request) {
        ShareRequest.Fetch fetch = request.fetch();
        if (request.sessionEpoch() == ShareRequest.OPEN) {
            return fetch == null ? ErrorCode.INVALID_SHARE_SESSION_EPOCH : open(request, fetch);
        }
        ShareSession session = sessions.get(ShareSession.Key.of(request));
        if (session == null) {
            return ErrorCode.SHARE_SESSION_NOT_FOUND;
        }
        if (request.sessionEpoch() == ShareRequest.CLOSE) {
            return ErrorCode.NONE;
        }
        if (fetch != null && !hasRoomFor(session, fetch)) {
            return ErrorCode.SHARE_SESSION_LIMIT_REACHED;
        }
        return session.advance(request.sessionEpoch()) ? ErrorCode.NONE : ErrorCode.INVALID_SHARE_SESSION_EPOCH;
    }

    /** The member keeps the records that it has acquired in its previous session. */
    private ErrorCode open(ShareRequest request, ShareRequest.Fetch fetch) {
        var session = new ShareSession(ShareSession.Key.of(request), request.client());
        ShareSession previous = sessions.get(session.key());
        if (previous != null) {
            remove(previous);
        }
        Owner owner = request.client().owner();
        if (!count.budget().admit(owner, 1, request.groupId()) || !hasRoomFor(session, fetch)) {
            return ErrorCode.SHARE_SESSION_LIMIT_REACHED;
        }
        sessions.put(session.key(), session);
        count.add(owner, 1);
        memory.add(owner, bytesOf(session, 1));
        return ErrorCode.NONE;
    }

    private boolean hasRoomFor(ShareSession session, ShareRequest.Fetch fetch) {
        long added =
                fetch.added().stream().filter(key -> !session.includes(key)).count();
        return memory.budget()
                .admit(
                        session.client().owner(),
                        bytesOf(session, added),
                        session.key().groupId());
    }

    /** The session and each of its partitions may have a copy of the group id. */
    private static long bytesOf(ShareSession session, long partitions) {
        return partitions * (PARTITION_BYTES + 2L * session.key().groupId().length());
    }

    /** Returns the session of a request that was admitted. */
    ShareSession of(ShareRequest request) {
        return Objects.requireNonNull(sessions.get(ShareSession.Key.of(request)));
    }

    List<ShareSession> all() {
        return List.copyOf(sessions.values());
    }

    /** Adds and removes the partitions that a fetch names. */
    void update(ShareSession session, ShareRequest.Fetch fetch) {
        session.replaceFetch(null);
        Owner owner = session.client().owner();
        for (SharePartitionKey key : fetch.added()) {
            if (!session.includes(key)) {
                session.add(queues.join(key, owner));
                memory.add(owner, bytesOf(session, 1));
            }
        }
        fetch.forgotten().forEach(key -> forget(session, key));
    }

    private void forget(ShareSession session, SharePartitionKey key) {
        PartitionQueue queue = session.remove(key);
        if (queue != null) {
            memory.add(session.client().owner(), -bytesOf(session, 1));
            queue.leave();
        }
    }

    /** Ends a session, and releases the records of its member. */
    void close(ShareSession session) {
        remove(session);
        queues.releaseAll(session.key().groupId(), session.key().memberId());
    }

    void closeAll(Object connection) {
        List<ShareSession> own = sessions.values().stream()
                .filter(session -> session.client().connection().equals(connection))
                .toList();
        own.forEach(this::close);
    }

    private void remove(ShareSession session) {
        session.close();
        sessions.remove(session.key());
        session.partitions().forEach(key -> forget(session, key));
        count.add(session.client().owner(), -1);
        memory.add(session.client().owner(), -bytesOf(session, 1));
    }
}
