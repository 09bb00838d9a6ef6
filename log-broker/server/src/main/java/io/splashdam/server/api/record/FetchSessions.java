package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.TopicNames;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.server.wire.FetchRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Holds the fetch sessions of all clients of a broker, at most {@code max.incremental.fetch.session.cache.slots}. If
 * there is no free slot, the least recently used session is evicted, but only if it has not been used for some time.
 * Otherwise the client fetches without a session, as it does at {@code fetch.sessions.max.bytes}.
 *
 * <p>Synchronized, because a session may be continued on another connection, and so on another event loop, than the one
 * that created it.
 */
public final class FetchSessions {
    /** A session that was used within this time is not evicted. */
    static final long MIN_EVICTION_MS = 120_000;

    /** The estimated size of a partition in a session, without the name of its topic. */
    private static final int PARTITION_BYTES = 320;

    /** The default number of slots. A session counts at least as this part of the budget, so no user gets all slots. */
    private static final int SHARED_SLOTS = 1_000;

    private static final int FIRST_WITH_IDS = 13;

    private final int maxSessions;
    private final RandomGenerator random;
    private final Map<Integer, CachedSession> byId = new LinkedHashMap<>(16, 0.75f, true);
    private final Budget budget;
    private final Budget.Ledger ledger;

    private static final class CachedSession {
        private final FetchSession session;
        private final Owner owner;
        private long usedMs;
        private long countedBytes;

        CachedSession(FetchSession session, Owner owner) {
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
    public FetchSessions(int maxSessions, RandomGenerator random, Budget budget) {
        this.budget = budget;
        this.ledger = budget.newLedger();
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
    synchronized SessionLookup find(FetchRequest request, long nowMs, Owner owner) {
        int epoch = request.sessionEpoch();
        if (epoch != FetchSession.FIRST_EPOCH && epoch != FetchSession.FINAL_EPOCH) {
            return continued(request, nowMs, owner);
        }
        if (owned(request.sessionId(), owner) != null) {
            remove(request.sessionId());
        }
        return epoch == FetchSession.FINAL_EPOCH ? SessionLookup.NO_SESSION : opened(request, nowMs, owner);
    }

    /** A user can neither continue nor end the session of another one. */
    private @Nullable CachedSession owned(int id, Owner owner) {
        CachedSession found = byId.get(id);
        return found != null && found.owner.equals(owner) ? found : null;
    }

    private SessionLookup continued(FetchRequest request, long nowMs, Owner owner) {
        CachedSession cachedSession = owned(request.sessionId(), owner);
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
        session.update(request, true, nowMs);
        cachedSession.usedMs = nowMs;
        long more = sizeBytes(session.size(), session.usesIds()) - cachedSession.countedBytes;
        if (hasOverlongName(request) || !budget.admitGrowth(owner, more, "fetch session")) {
            remove(session.id());
            return SessionLookup.refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        count(cachedSession, more);
        if (session.size() == 0) {
            remove(session.id());
            return SessionLookup.NO_SESSION;
        }
        return new SessionLookup(ErrorCode.NONE, session, true);
    }

    private SessionLookup opened(FetchRequest request, long nowMs, Owner owner) {
        evictUnused(nowMs);
        long bytes = sizeBytes(request.partitions().size(), request.version() >= FIRST_WITH_IDS);
        if (hasOverlongName(request) || byId.size() >= maxSessions || !budget.admit(owner, bytes, "fetch session")) {
            return SessionLookup.NO_SESSION;
        }
        CachedSession cachedSession =
                new CachedSession(new FetchSession(freeId(), request.version() >= FIRST_WITH_IDS), owner);
        cachedSession.session.update(request, false, nowMs);
        cachedSession.usedMs = nowMs;
        byId.put(cachedSession.session.id(), cachedSession);
        count(cachedSession, bytes);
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

    /** Removes unused sessions while the slots or half of the budget are taken. */
    private void evictUnused(long nowMs) {
        while (!byId.isEmpty() && (byId.size() >= maxSessions || budget.used() > budget.limit() / 2)) {
            CachedSession oldest = byId.values().iterator().next();
            if (nowMs - oldest.usedMs < MIN_EVICTION_MS) {
                return;
            }
            remove(oldest.session.id());
        }
    }

    private long sizeBytes(int partitions, boolean usesIds) {
        long bytes = (long) partitions * (PARTITION_BYTES + (usesIds ? 0 : TopicNames.MAX_LENGTH));
        return Math.max(bytes, budget.limit() / Math.max(maxSessions, SHARED_SLOTS));
    }

    private void count(CachedSession cachedSession, long more) {
        cachedSession.countedBytes += more;
        ledger.add(cachedSession.owner, more);
    }

    synchronized void remove(int id) {
        CachedSession removed = byId.remove(id);
        if (removed != null) {
            removed.session.close();
            count(removed, -removed.countedBytes);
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
