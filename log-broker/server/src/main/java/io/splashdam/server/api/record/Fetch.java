package io.splashdam.server.api.record;

import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.FetchResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Fetch (key 1), versions 4 to 18: returns record batches of partitions. Waits for records if there are none.
 *
 * <ul>
 * <li>4: isolation level
 * <li>5: log start offset
 * <li>7: fetch sessions (KIP-227), see {@link FetchSessions}
 * <li>9: leader epochs (KIP-320)
 * <li>10: zstd
 * <li>11: the client's rack (KIP-392), see {@link ReplicaSelector}
 * <li>12: flexible; last fetched epoch and diverging epoch
 * <li>13: topic ids (KIP-516)
 * <li>15, 17, 18: broker epoch (KIP-903), directory id (ignored) and high watermark (KIP-1166) of followers
 * <li>16: the current leader (KIP-951)
 * </ul>
 *
 * <p>A request with a replica id on the listener for brokers is a follower's. Its offsets advance the high watermarks, and
 * it reads beyond them. On other listeners it reads like a consumer. With the replica id -2, any replica returns
 * the records below its own high watermark.
 *
 * <p>The response is sent immediately if (1) the client does not want to wait, (2) none of the partitions exist, (3)
 * enough bytes are available, or (4) a partition has an error, a diverging log, a nearer replica, or a high
 * watermark that a follower waits for. Otherwise the request waits as a
 * {@link DelayedFetch}. The first non-empty partition returns at least one complete batch, regardless of its size.
 *
 * <p>Requires READ on each topic, or CLUSTER_ACTION with the id of a replica.
 */
public final class Fetch {
    private final FetchSources sources;
    private final FetchSessions sessions;
    private final Runnable onFollower;
    private final InstantSource clock;
    private final Set<DelayedFetch> waiting = ConcurrentHashMap.newKeySet();

    /** A follower starts a new session on each connection, and reconnects whenever it gets further partitions. */
    private final Map<Connection, Integer> followerSessions = new ConcurrentHashMap<>();

    private volatile boolean isClosing;

    public Fetch(FetchSources sources, Runnable onFollower, InstantSource clock) {
        this.onFollower = onFollower;
        this.sources = sources;
        this.sessions = sources.sessions();
        this.clock = clock;
    }

    public void handle(
            Connection connection,
            PendingResponse pendingResponse,
            DecodedRequest.Fetch decoded,
            RequestContext requestContext,
            RequestTimer.TimedRequest timedRequest) {
        if (decoded.request().replicaId() >= 0 && sources.listener().isInterBroker()) {
            onFollower.run();
        }
        FetchSessions.SessionLookup found = sessions.find(
                decoded.request(), clock.millis(), requestContext.permissions().owner());
        if (!found.error().isNone()) {
            timedRequest.error(found.error());
            timedRequest.ended();
            pendingResponse.send(FetchResponse.encode(
                    decoded.header(),
                    requestContext.throttle().throttleMs(),
                    found.error(),
                    FetchSession.NO_SESSION,
                    List.of(),
                    List.of()));
            return;
        }
        FetchSession session = found.session();
        if (session != null && !found.isIncremental() && decoded.request().replicaId() >= 0) {
            followerSessions.put(connection, session.id());
        }
        FetchRead read = new FetchRead(sources, decoded, found, requestContext, timedRequest);
        // A request does not wait if the waiting ones of its client have most of their share of the heap.
        if (isClosing || read.tryRead() || !pendingResponse.tryHoldSpare(read.heapBytes())) {
            pendingResponse.send(read.toResponse(pendingResponse.hasSpareMemory()));
            timedRequest.ended();
        } else {
            new DelayedFetch(connection, pendingResponse, read, waiting).start();
        }
    }

    /** Cancels the waiting requests of a closed connection, and ends its session if it was a follower's. */
    public void onClose(Connection connection) {
        Integer sessionId = followerSessions.remove(connection);
        if (sessionId != null) {
            sessions.remove(sessionId);
        }
        for (DelayedFetch fetch : waiting) {
            if (fetch.isOn(connection)) {
                fetch.cancel();
            }
        }
    }

    /** Completes all waiting requests with the records that are available. Later requests do not wait. */
    public void close() {
        isClosing = true;
        waiting.forEach(DelayedFetch::forceComplete);
    }

    public int sessionCount() {
        return sessions.size();
    }

    public int waitingCount() {
        return waiting.size();
    }
}
