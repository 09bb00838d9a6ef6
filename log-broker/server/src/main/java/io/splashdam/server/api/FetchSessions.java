package io.splashdam.server.api;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.server.wire.FetchRequest;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the fetch sessions of all clients of a broker, at most {@code max.incremental.fetch.session.cache.slots}. If
 * there is no free slot, the least recently used session is evicted, but only if it has not been used for some time.
 * Otherwise the client fetches without a session.
 *
 * <p>Synchronized, because a session may be continued on another connection, and so on another event loop, than the one
 * that created it.
 */
public final class FetchSessions {
    /** A session that was used within this time is not evicted. */
    static final long MIN_EVICTION_MS = 120_000;

    private static final int BYTES_PER_PARTITION = 200;

    /** Maximum number of partitions of all sessions together. A session needs no permission, so they get an eighth of the heap at most. */
    static final int MAX_PARTITIONS =
            (int) Math.min(500_000, Runtime.getRuntime().maxMemory() / 8 / BYTES_PER_PARTITION);

    private static final int FIRST_WITH_IDS = 13;

    private final int maxSessions;
    private final RandomGenerator random;
    private final Map<Integer, CachedSession> byId = new LinkedHashMap<>(16, 0.75f, true);
    private int partitions;

    private static final class CachedSession {
        private final FetchSession session;
        private final String owner;
        private long usedMs;
        private int countedPartitions;

        CachedSession(FetchSession session, String owner) {
            this.owner = owner;
            this.session = session;
        }
    }

    /**
     * Creates an empty cache.
     *
     * @param maxSessions maximum number of sessions
     * @param random generates the session ids; should be hard to predict
     */
    public FetchSessions(int maxSessions, RandomGenerator random) {
        this.maxSessions = maxSessions;
        this.random = random;
    }

    /** The session of a request, or the error to return. The session is null if the client fetches without one. */
    record SessionLookup(ErrorCode error, @Nullable FetchSession session, boolean isIncremental) {
        static final SessionLookup NO_SESSION = new SessionLookup(ErrorCode.NONE, null, false);

        static SessionLookup refused(ErrorCode error) {
            return new SessionLookup(error, null, false);
        }
    }

    /** Finds or creates the session of a request, and applies the request's changes to it. */
    synchronized SessionLookup find(FetchRequest request, long nowMs, String principal) {
        int epoch = request.sessionEpoch();
        if (epoch != FetchSession.FIRST_EPOCH && epoch != FetchSession.FINAL_EPOCH) {
            return continued(request, nowMs, principal);
        }
        if (owned(request.sessionId(), principal) != null) {
            remove(request.sessionId());
        }
        return epoch == FetchSession.FINAL_EPOCH ? SessionLookup.NO_SESSION : opened(request, nowMs, principal);
    }

    /** A user can neither continue nor end the session of another one. */
    private @Nullable CachedSession owned(int id, String principal) {
        CachedSession found = byId.get(id);
        return found != null && found.owner.equals(principal) ? found : null;
    }

    private SessionLookup continued(FetchRequest request, long nowMs, String principal) {
        CachedSession cachedSession = owned(request.sessionId(), principal);
        if (cachedSession == null) {
            return SessionLookup.refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        FetchSession session = cachedSession.session;
        if (session.epoch() != request.sessionEpoch()) {
            return SessionLookup.refused(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.usesIds() != request.version() >= FIRST_WITH_IDS) {
            return SessionLookup.refused(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        session.update(request, true);
        cachedSession.usedMs = nowMs;
        count(cachedSession);
        if (partitions > MAX_PARTITIONS || hasOverlongName(request)) {
            remove(session.id());
            return SessionLookup.refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.size() == 0) {
            remove(session.id());
            return SessionLookup.NO_SESSION;
        }
        return new SessionLookup(ErrorCode.NONE, session, true);
    }

    private SessionLookup opened(FetchRequest request, long nowMs, String principal) {
        if (hasOverlongName(request) || !evictFor(request.partitions().size(), nowMs)) {
            return SessionLookup.NO_SESSION;
        }
        CachedSession cachedSession =
                new CachedSession(new FetchSession(freeId(), request.version() >= FIRST_WITH_IDS), principal);
        cachedSession.session.update(request, false);
        cachedSession.usedMs = nowMs;
        byId.put(cachedSession.session.id(), cachedSession);
        count(cachedSession);
        return new SessionLookup(ErrorCode.NONE, cachedSession.session, false);
    }

    /** A session needs no permission, and with names of 32 KiB its partitions would use up the heap. */
    private static boolean hasOverlongName(FetchRequest request) {
        for (FetchRequest.FetchPartition wanted : request.partitions()) {
            String name = wanted.topic().name();
            if (name != null && name.length() > TopicNames.MAX_LENGTH) {
                return true;
            }
        }
        return false;
    }

    private boolean evictFor(int forPartitions, long nowMs) {
        Iterator<CachedSession> leastUsed = byId.values().iterator();
        while (byId.size() >= maxSessions || partitions + forPartitions > MAX_PARTITIONS) {
            if (!leastUsed.hasNext()) {
                return false;
            }
            CachedSession oldest = leastUsed.next();
            if (nowMs - oldest.usedMs < MIN_EVICTION_MS) {
                return false;
            }
            leastUsed.remove();
            partitions -= oldest.countedPartitions;
        }
        return true;
    }

    private void count(CachedSession cachedSession) {
        partitions -= cachedSession.countedPartitions;
        cachedSession.countedPartitions = cachedSession.session.size();
        partitions += cachedSession.countedPartitions;
    }

    synchronized void remove(int id) {
        CachedSession removed = byId.remove(id);
        if (removed != null) {
            partitions -= removed.countedPartitions;
        }
    }

    private int freeId() {
        int id;
        do {
            id = random.nextInt() & Integer.MAX_VALUE;
        } while (id == FetchSession.NO_SESSION || byId.containsKey(id));
        return id;
    }

    synchronized int size() {
        return byId.size();
    }
}
