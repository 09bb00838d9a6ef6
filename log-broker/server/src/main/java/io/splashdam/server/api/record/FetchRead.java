package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.partition.FetchCheck;
import io.splashdam.broker.partition.IsolationLevel;
import io.splashdam.broker.partition.Leadership;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.partition.ProgressListener;
import io.splashdam.broker.replication.FollowerFetch;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.net.Payload;
import io.splashdam.server.net.Turns;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.FetchRequest;
import io.splashdam.server.wire.FetchResponse;
import io.splashdam.server.wire.FetchedPartition;
import io.splashdam.server.wire.NodeEndpoint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the partitions of one Fetch request. It may read several times while the request waits; the response contains
 * the last result. Owned by the event loop of the request's connection.
 */
final class FetchRead {
    private static final byte READ_COMMITTED = 1;

    /**
     * Maximum number of bytes that are copied into one response. Further records are sent directly from the file, even
     * if they are few.
     */
    private static final int MAX_COPIED_BYTES = 4 << 20;

    /** The heap that a partition of a session needs while the request waits. */
    private static final int SESSION_PARTITION_BYTES = 64;

    /** Up to this many partitions are read without a check for repetitions. */
    private static final int FEW_PARTITIONS = 256;

    private final FetchSources sources;
    private final DecodedRequest.Fetch decoded;
    private final RequestContext requestContext;
    private final RequestTimer.TimedRequest timedRequest;
    private final @Nullable FetchSession session;
    private final boolean isIncremental;

    private final IsolationLevel isolation;
    private final int maxBytes;
    private final int minBytes;
    private final List<PartitionRead> reads = new ArrayList<>();

    /** The partitions of the last read, without those that the session has parked. */
    private final List<Source> visited = new ArrayList<>();

    private final Set<Partition> watched = new HashSet<>();

    /** Null unless the request is that of a follower. */
    private final @Nullable FetchThrottle throttle;

    private final @Nullable ReplicaSelector selector;
    private boolean isFirstRead = true;
    private long readBytes;

    /** The partition is null if this broker does not serve it. */
    private record Source(
            FetchRequest.FetchPartition wanted, @Nullable Partition partition) {}

    FetchRead(
            FetchSources sources,
            DecodedRequest.Fetch decoded,
            FetchSessions.SessionLookup found,
            RequestContext requestContext,
            RequestTimer.TimedRequest timedRequest) {
        FetchRequest request = decoded.request();
        this.sources = sources;
        this.timedRequest = timedRequest;
        this.decoded = decoded;
        this.requestContext = requestContext;
        this.session = found.session();
        this.isIncremental = found.isIncremental();
        this.isolation = request.replicaId() >= 0 && sources.listener().isInterBroker()
                ? IsolationLevel.FOLLOWER
                : request.isolationLevel() == READ_COMMITTED
                        ? IsolationLevel.READ_COMMITTED
                        : IsolationLevel.READ_UNCOMMITTED;
        int allowedBytes = Math.min(
                sources.config().current().fetch().maxBytes(),
                requestContext.throttle().maxFetchBytes());
        this.maxBytes = Math.min(request.maxBytes(), allowedBytes);
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.throttle = isolation == IsolationLevel.FOLLOWER ? new FetchThrottle(request.replicaId()) : null;
        this.selector = ReplicaSelector.of(sources, request);
    }

    /** Returns the heap that the request keeps while it waits. */
    long heapBytes() {
        return decoded.heapBytes()
                + (session != null && isIncremental ? (long) session.size() * SESSION_PARTITION_BYTES : 0);
    }

    /**
     * Returns how long the request waits. A follower's wait ends early when the throttle allows withheld records, or
     * when it must show again that it follows the parked partitions.
     */
    long waitMs() {
        if (throttle == null) {
            return maxWaitMs();
        }
        return Math.min(session == null ? maxWaitMs() : session.untilFullReadMs(), throttle.delayMs());
    }

    private int maxWaitMs() {
        return decoded.request().maxWaitMs();
    }

    /** Reports the end of the request, whether it was answered or cancelled. */
    void ended() {
        timedRequest.ended(maxWaitMs());
    }

    /** Adds a listener to all partitions that may receive records. Returns whether any of them did not have it yet. */
    boolean watch(ProgressListener listener) {
        if (session != null) {
            session.addProgressListener(listener);
        }
        int before = watched.size();
        for (Source each : visited) {
            Partition partition = each.partition();
            if (partition != null && watched.add(partition)) {
                partition.addProgressListener(listener);
            }
        }
        return watched.size() > before;
    }

    void unwatch(ProgressListener listener) {
        if (session != null) {
            session.removeProgressListener(listener);
        }
        watched.forEach(partition -> partition.removeProgressListener(listener));
    }

    /** Returns false if another read would still find neither records nor an error. It only compares offsets. */
    boolean mayComplete() {
        for (Source each : visited) {
            Partition partition = each.partition();
            if (partition == null
                    || partition.isClosed()
                    || hasAwaitedHighWatermark(partition, each.wanted())
                    || each.wanted().fetchOffset() < partition.readableEnd(isolation)) {
                return true;
            }
        }
        return session != null && session.hasWoken();
    }

    private boolean hasAwaitedHighWatermark(Partition partition, FetchRequest.FetchPartition each) {
        return isolation == IsolationLevel.FOLLOWER
                && each.highWatermark() < Math.min(each.fetchOffset(), partition.highWatermark());
    }

    /** Reads all partitions. Returns whether the response can be sent now. If not, releases what was read. */
    boolean tryRead() {
        boolean isEnough = read();
        if (!isEnough) {
            // Each slice keeps its segment file open.
            release();
        }
        return isEnough;
    }

    private boolean read() {
        release();
        if (throttle != null) {
            throttle.reset();
        }
        visited.clear();
        List<FetchRequest.FetchPartition> wanted =
                session == null ? decoded.request().partitions() : session.wanted();
        int leftBytes = maxBytes;
        var authorization = new FetchAuthorization(sources.lookup(), requestContext.permissions(), decoded.request());
        Set<Partition> seen = session == null && wanted.size() > FEW_PARTITIONS ? new HashSet<>() : null;
        long bytes = 0;
        boolean isUrgent = false;
        boolean isAnyHere = session != null && session.hasParked();
        for (FetchRequest.FetchPartition each : wanted) {
            ErrorCode refusal = authorization.check(each.topic());
            if (!refusal.isNone()) {
                add(each, null, PartitionRead.unknown(each, refusal));
                continue;
            }
            Partition partition = find(each);
            if (seen != null && partition != null && !seen.add(partition)) {
                // Each repetition would be another read from the disk.
                add(each, null, PartitionRead.unknown(each, ErrorCode.INVALID_REQUEST));
                continue;
            }
            int leaderId = partition == null && selector != null
                    ? selector.preferredLeader(each)
                    : ReplicaSelector.THIS_BROKER;
            if (leaderId != ReplicaSelector.THIS_BROKER) {
                add(each, null, PartitionRead.redirected(each, leaderId, null));
                isAnyHere = true;
                continue;
            }
            if (partition == null) {
                ErrorCode error = sources.lookup().errorOfMissing(each.topic(), each.partition());
                add(each, null, PartitionRead.unknown(each, error));
                // A follower may know of a new partition before its leader does.
                isUrgent |= error == ErrorCode.NOT_LEADER_OR_FOLLOWER || isolation == IsolationLevel.FOLLOWER;
                continue;
            }
            isAnyHere = true;
            PartitionRead read = readPartition(partition, each, Math.min(each.maxBytes(), leftBytes), bytes == 0);
            boolean isDue = read.isUrgent() || hasAwaitedHighWatermark(partition, each);
            if (isDue || read.bytes() > 0 || session == null || !session.tryPark(each, partition, isolation)) {
                add(each, partition, read);
            }
            bytes += read.bytes();
            leftBytes = Math.max(0, leftBytes - read.bytes());
            isUrgent |= isDue;
        }
        isFirstRead = false;
        readBytes = bytes;
        return maxWaitMs() <= 0 || !isAnyHere || bytes >= minBytes || isUrgent;
    }

    private void add(FetchRequest.FetchPartition wanted, @Nullable Partition partition, PartitionRead read) {
        visited.add(new Source(wanted, partition));
        reads.add(read);
    }

    private PartitionRead readPartition(
            Partition partition, FetchRequest.FetchPartition each, int limitBytes, boolean mayExceed) {
        FetchCheck check = check(partition, each);
        if (selector != null && check.isValid()) {
            int followerId = selector.preferredFollower(partition, each.fetchOffset());
            if (followerId != ReplicaSelector.THIS_BROKER) {
                return PartitionRead.redirected(each, followerId, partition);
            }
        }
        if (throttle == null || !check.isValid() || !throttle.isLimited(partition, each.fetchOffset())) {
            return PartitionRead.read(partition, each, isolation, limitBytes, mayExceed, check);
        }
        int allowedBytes = throttle.leftBytes(partition);
        PartitionRead read = PartitionRead.read(
                partition, each, isolation, Math.min(limitBytes, allowedBytes), mayExceed && allowedBytes > 0, check);
        throttle.onRead(read.bytes());
        return read;
    }

    /** Checks a position. That of a follower is reported to the leader once, when the request arrives. */
    private FetchCheck check(Partition partition, FetchRequest.FetchPartition each) {
        FetchCheck check = isolation == IsolationLevel.FOLLOWER
                ? partition.checkFollowerFetch(each.currentLeaderEpoch(), each.fetchOffset(), each.lastFetchedEpoch())
                : partition.checkFetch(each.currentLeaderEpoch(), each.fetchOffset(), each.lastFetchedEpoch());
        Leadership leadership = partition.leadership();
        if (!isFirstRead || isolation != IsolationLevel.FOLLOWER || leadership == null || !check.isValid()) {
            return check;
        }
        FetchRequest request = decoded.request();
        return new FetchCheck(
                leadership.onFetch(new FollowerFetch(
                        request.replicaId(), request.replicaEpoch(), each.fetchOffset(), each.logStartOffset())),
                null);
    }

    private @Nullable Partition find(FetchRequest.FetchPartition each) {
        Partition replica = sources.lookup().replica(each.topic(), each.partition());
        if (replica == null || replica.isLeader() || decoded.request().replicaId() == FetchRequest.DEBUGGING_CONSUMER) {
            return replica;
        }
        if (selector == null || !selector.mayRead(replica, each.fetchOffset())) {
            return null;
        }
        replica.markRead();
        return replica;
    }

    /**
     * Builds the response from the last result, and releases the result.
     *
     * @param hasSpareMemory if false, even few records are sent from their files
     */
    Payload toResponse(boolean hasSpareMemory) {
        if (reads.isEmpty()) {
            read();
        }
        if (!requestContext.throttle().admitFetch(readBytes)) {
            return withheld();
        }
        List<FetchedPartition> responses = new ArrayList<>(reads.size());
        try {
            List<NextRead> next = nextReads();
            List<NodeEndpoint> endpoints = addTo(responses, hasSpareMemory);
            int sessionId = session == null ? FetchSession.NO_SESSION : session.id();
            Payload payload = FetchResponse.encode(
                    decoded.header(),
                    requestContext.throttle().throttleMs(),
                    ErrorCode.NONE,
                    sessionId,
                    responses,
                    endpoints);
            return next.isEmpty() ? payload : verifyingAfterwards(payload, requestContext.turns(), next);
        } catch (RuntimeException | Error outOfMemory) {
            responses.forEach(FetchedPartition::release);
            throw outOfMemory;
        } finally {
            release();
        }
    }

    /**
     * Returns the reads that a consumer is expected to continue with. They are unknown if the limit of the whole response has cut a
     * partition. Copied records are verified on their way, and need no reading ahead.
     */
    private List<NextRead> nextReads() {
        int sendfileMinBytes = sources.config().current().fetch().sendfileMinBytes();
        if (isolation == IsolationLevel.FOLLOWER || readBytes < sendfileMinBytes) {
            return List.of();
        }
        List<NextRead> next = new ArrayList<>();
        for (int i = 0; i < reads.size(); i++) {
            int limitBytes = visited.get(i).wanted().maxBytes();
            boolean isPredictable = reads.get(i).bytes() >= sendfileMinBytes
                    && limitBytes <= maxBytes - readBytes + reads.get(i).bytes();
            if (isPredictable && reads.get(i).next(limitBytes, isolation) instanceof NextRead read) {
                next.add(read);
            }
        }
        return next;
    }

    private static Payload verifyingAfterwards(Payload payload, Turns turns, List<NextRead> next) {
        return payload.onRelease(() -> next.forEach(read -> turns.execute(read::verify)));
    }

    /** Returns a response without partitions, for a client that has exceeded its quota (KIP-219). It does not begin a session. */
    private Payload withheld() {
        release();
        if (session != null && !isIncremental) {
            sources.sessions().remove(session.id());
        }
        int sessionId = session != null && isIncremental ? session.id() : FetchSession.NO_SESSION;
        return FetchResponse.encode(
                decoded.header(),
                requestContext.throttle().throttleMs(),
                ErrorCode.NONE,
                sessionId,
                List.of(),
                List.of());
    }

    /** Returns whether a partition's records may be copied into a response that has {@code copiedBytes} of copies. */
    static boolean mayCopy(int bytes, int copiedBytes, int sendfileMinBytes) {
        return bytes < sendfileMinBytes && bytes <= MAX_COPIED_BYTES - copiedBytes;
    }

    /**
     * Adds the results of all partitions to {@code responses}. Returns the addresses of the leaders that they name.
     */
    private List<NodeEndpoint> addTo(List<FetchedPartition> responses, boolean hasSpareMemory) {
        List<NodeEndpoint> endpoints = new ArrayList<>();
        int copiedBytes = 0;
        int sendfileMinBytes = sources.config().current().fetch().sendfileMinBytes();
        for (int i = 0; i < reads.size(); i++) {
            PartitionRead read = reads.get(i);
            Partition partition = visited.get(i).partition();
            if (throttle != null && partition != null) {
                throttle.onSent(partition, visited.get(i).wanted().fetchOffset(), read.bytes());
            }
            boolean mayCopy = hasSpareMemory && mayCopy(read.bytes(), copiedBytes, sendfileMinBytes);
            copiedBytes += mayCopy ? read.bytes() : 0;
            FetchedPartition response = read.toResponse(mayCopy, isolation != IsolationLevel.FOLLOWER);
            timedRequest.error(response.error());
            if (partition != null) {
                partition.trafficListener().onFetchRequest(!response.error().isNone());
            }
            if (response.error() == ErrorCode.FENCED_LEADER_EPOCH
                    || response.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER) {
                nameLeader(response, endpoints);
            }
            if (session == null || session.updateSent(response) || !isIncremental) {
                responses.add(response);
            }
        }
        return endpoints;
    }

    private void nameLeader(FetchedPartition response, List<NodeEndpoint> endpoints) {
        PartitionImage state = sources.lookup().stateOf(response.topic(), response.partition());
        NodeEndpoint leader = state == null ? null : sources.listener().endpointOf(state.leader());
        if (state != null && leader != null) {
            response.currentLeader(state.leader(), state.leaderEpoch());
            if (!endpoints.contains(leader)) {
                endpoints.add(leader);
            }
        }
    }

    /** Releases the last result. */
    void release() {
        reads.forEach(PartitionRead::release);
        reads.clear();
    }
}
