package io.splashdam.broker.share;

import static io.splashdam.broker.share.delivery.AcknowledgeType.ACCEPT;
import static io.splashdam.broker.share.delivery.AcknowledgeType.RELEASE;
import static io.splashdam.broker.share.delivery.AcknowledgeType.RENEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.share.delivery.AcknowledgeType;
import io.splashdam.broker.share.delivery.Acknowledgement;
import io.splashdam.broker.share.delivery.Demand;
import io.splashdam.broker.share.delivery.OffsetRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests sessions, waiting and storing on a real log. The test controls the time and the writes to the coordinator. */
class ShareRequestsTest {
    private static final int WAIT_MS = 500;
    private static final int LOCK_MS = 30_000;

    private final MemoryDisk disk = new MemoryDisk();
    private final ManualShareThread thread = new ManualShareThread();
    private final SlowPersister persister = new SlowPersister();
    private final List<Member> members = new ArrayList<>();
    private final Budget memory = new Budget("memory", 1 << 20, shortage -> {});
    private final Budget sessions = new Budget("sessions", 16, shortage -> {});

    private Broker broker;
    private SharePartitionKey key;
    private ShareRequests requests;
    private boolean isListenerClosing;

    @BeforeEach
    void start() throws IOException {
        broker = Broker.start(
                BrokerConfig.of(Map.of()), disk, Broker.Threads.CALLER, InstantSource.system(), new Random(1));
        broker.client().createTopicIfAbsent("jobs", 1, Map.of());
        key = new SharePartitionKey("workers", broker.image().topic("jobs").id(), 0);
        var context = new ShareContext(
                broker.config().group().share(),
                broker::image,
                broker.partitions(),
                persister,
                thread,
                memory.newLedger(),
                new ShareMetrics());
        requests = new ShareRequests(context, sessions);
    }

    @AfterEach
    void closedConnectionsLeaveNothingBehind() {
        persister.holdsWrites = false;
        while (persister.heldWrites() > 0) {
            persister.endWrite(ErrorCode.NONE);
        }
        members.forEach(Member::disconnect);
        broker.close();

        assertThat(memory.used()).isZero();
        assertThat(sessions.used()).isZero();
        assertThat(thread.hasTimeouts()).isFalse();
    }

    @Test
    void anAcknowledgementIsAnsweredWhenItIsStored() {
        append(2);
        Member worker = new Member();
        assertThat(received(worker.fetch(2))).isEqualTo("0-1 x1");
        persister.holdsWrites = true;

        var answer = worker.acknowledge(0, 1, ACCEPT);

        assertThat(answer).isNotDone();
        endWrite(ErrorCode.NONE);
        assertThat(resultOf(answer)).isEqualTo(ErrorCode.NONE);
        assertThat(persister.summary().startOffset()).isEqualTo(2);
    }

    @Test
    void acknowledgementsThatArriveDuringAWriteShareTheNextOne() {
        append(3);
        List<Member> workers = List.of(new Member(), new Member(), new Member());
        workers.forEach(worker -> worker.fetch(1));
        persister.holdsWrites = true;
        var first = workers.get(0).acknowledge(0, 0, ACCEPT);
        var second = workers.get(1).acknowledge(1, 1, ACCEPT);
        var third = workers.get(2).acknowledge(2, 2, ACCEPT);

        endWrite(ErrorCode.NONE);
        assertThat(first).isDone();
        assertThat(second).isNotDone();
        endWrite(ErrorCode.NONE);

        assertThat(List.of(resultOf(second), resultOf(third))).containsOnly(ErrorCode.NONE);
        assertThat(persister.heldWrites()).isZero();
    }

    @Test
    void aFailedWriteFailsAllLaterAcknowledgementsAndTheirRecordsReturn() {
        append(2);
        Member first = new Member();
        Member second = new Member();
        first.fetch(1);
        second.fetch(1);
        persister.holdsWrites = true;
        var failed = first.acknowledge(0, 0, ACCEPT);
        var later = second.acknowledge(1, 1, ACCEPT);

        // An offset below the start offset is ignored, but this start offset is not stored yet.
        var repeated = first.acknowledge(0, 0, ACCEPT);
        endWrite(ErrorCode.NOT_COORDINATOR);

        assertThat(List.of(resultOf(failed), resultOf(later), resultOf(repeated)))
                .containsOnly(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        assertThat(received(second.fetch(5))).isEqualTo("0-1 x1");
    }

    @Test
    void aFetchWaitsWithoutAnErrorWhileTheCoordinatorIsUnavailable() {
        append(1);
        persister.readError = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
        Member worker = new Member();

        var fetch = worker.fetch(1);
        assertThat(fetch).isNotDone();
        thread.advance(WAIT_MS);

        expectEmptyPartition(fetch);
        persister.readError = ErrorCode.NONE;
        assertThat(received(worker.fetch(1))).isEqualTo("0 x1");
    }

    @Test
    void theFirstStartOffsetIsStoredBeforeARecordIsDelivered() {
        append(3);
        var _ = persister.initialize(key, 1, ShareState.UNKNOWN, Owner.NONE);
        persister.holdsWrites = true;

        var fetch = new Member().fetch(5);
        append(1);

        assertThat(fetch).isNotDone();
        endWrite(ErrorCode.NONE);
        assertThat(persister.summary().startOffset()).isEqualTo(3);
        assertThat(received(fetch)).isEqualTo("3 x1");
    }

    @Test
    void anExpiredLockGivesTheRecordToAWaitingMember() {
        append(2);
        Member slow = new Member();
        slow.fetch(2);
        thread.advance(LOCK_MS - 100);
        assertThat(resultOf(slow.acknowledge(1, 1, RENEW))).isEqualTo(ErrorCode.NONE);
        var waiting = new Member().fetch(5);

        thread.advance(100);

        assertThat(received(waiting)).isEqualTo("0 x2");
        assertThat(resultOf(slow.acknowledge(0, 0, ACCEPT))).isEqualTo(ErrorCode.INVALID_RECORD_STATE);
        assertThat(resultOf(slow.acknowledge(1, 1, ACCEPT))).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void membersThatWaitForLocksAreServedInTheOrderOfTheirArrival() {
        append(2_000);
        append(1_000);
        Member greedy = new Member();
        assertThat(received(greedy.fetch(2_000))).isEqualTo("0-1999 x1");
        var first = new Member().fetch(2_000);
        var second = new Member().fetch(2_000);

        greedy.acknowledge(0, 1_999, RELEASE);
        var again = greedy.fetch(2_000);

        assertThat(received(first)).isEqualTo("0-1999 x2");
        assertThat(second).isNotDone();
        assertThat(again).isNotDone();
    }

    @Test
    void aClosedConnectionReleasesItsRecordsAndItsFetchAcquiresNothing() {
        append(1);
        Member gone = new Member();
        gone.fetch(1);
        var abandoned = gone.fetch(1);

        gone.disconnect();
        append(1);

        assertThat(abandoned.join().deliveries()).isEmpty();
        assertThat(received(new Member().fetch(5))).isEqualTo("0 x2, 1 x1");
    }

    @Test
    void aFetchNeitherWaitsNorAcquiresRecordsWhileItsListenerCloses() {
        Member worker = new Member();
        var waiting = worker.fetch(1);

        isListenerClosing = true;
        requests.completeWaitingFetches();
        var repeated = worker.fetch(1);
        append(1);

        assertThat(received(waiting)).isEmpty();
        assertThat(received(repeated)).isEmpty();
    }

    @Test
    void aResetIsNoticedAlthoughTheSessionOfAHungMemberRemains() {
        append(2);
        Member hung = new Member();
        hung.fetch(2);
        hung.acknowledge(0, 1, ACCEPT);

        var _ = persister.initialize(key, 2, 0, Owner.NONE);

        assertThat(received(new Member().fetch(5))).isEqualTo("0-1 x1");
    }

    @Test
    void recordsThatAResetSkipsAreNotDeliveredFromTheStateOfAHungMember() {
        append(5);
        Member hung = new Member();
        hung.fetch(1);

        var _ = persister.initialize(key, 2, 4, Owner.NONE);

        assertThat(received(new Member().fetch(5))).isEqualTo("4 x1");
    }

    @Test
    void theStartOffsetFollowsTheLogStartOffsetIntoLockedRecords() {
        append(6);
        Member worker = new Member();
        worker.fetch(4);
        broker.client().deleteRecordsBefore("jobs", 0, 2).join();

        assertThat(received(new Member().fetch(5))).isEqualTo("4-5 x1");
        assertThat(persister.summary().startOffset()).isEqualTo(2);
        assertThat(resultOf(worker.acknowledge(0, 3, ACCEPT))).isEqualTo(ErrorCode.NONE);
        assertThat(persister.summary().startOffset()).isEqualTo(4);
    }

    @Test
    void aDeletedTopicEndsTheWaitAtOnce() {
        var fetch = new Member().fetch(1);

        broker.client().deleteTopic("jobs");
        thread.advance(0);

        assertThat(fetch).isDone();
        assertThat(fetch.join().deliveries().get(0).error())
                .isIn(ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aDamagedBatchIsNeitherDeliveredNorSkipped() throws IOException {
        append(2);
        broker.close();
        start();
        DiskFile segment = disk.open("logs/jobs-0/00000000000000000000.log");

        // The flag of a transaction marker, in the header of the batch.
        segment.write(BatchView.ATTRIBUTES + 1, new ByteBuffer[] {ByteBuffer.wrap(new byte[] {0x20})}, 1);
        var fetch = new Member().fetch(2);
        thread.advance(WAIT_MS);

        assertThat(fetch.join().deliveries().get(0).error()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(persister.summary().startOffset()).isZero();
    }

    @Test
    void oneUserCannotTakeAllSessions() {
        for (int i = 0; i < 12; i++) {
            new Member("greedy").fetch(1);
        }

        var refused = new Member("greedy").fetch(1);
        var admitted = new Member("modest").fetch(1);
        thread.advance(WAIT_MS);

        assertThat(refused.join().error()).isEqualTo(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
        assertThat(admitted.join().error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void withoutMemoryNewRecordsWaitButThoseInFlightAreCompleted() {
        append(20);
        Member worker = new Member();
        worker.fetch(10);
        Budget.Ledger others = memory.newLedger();
        others.add(Owner.named("bob"), memory.limit() / 2);
        others.add(Owner.named("carol"), memory.limit() / 2);

        assertThat(resultOf(worker.acknowledge(3, 3, RELEASE))).isEqualTo(ErrorCode.NONE);
        assertThat(received(worker.fetch(1))).isEqualTo("3 x2");
        var waiting = worker.fetch(10);
        assertThat(waiting).isNotDone();

        others.close();
        thread.advance(WAIT_MS);
        assertThat(received(waiting)).isEqualTo("10-19 x1");
    }

    @Test
    void withoutMemoryReleasedRecordsAreDeliveredAlthoughNewOnesFollowThem() {
        append(20);
        Member worker = new Member();
        worker.fetch(10);
        Budget.Ledger others = memory.newLedger();
        others.add(Owner.named("bob"), memory.limit() / 2);
        others.add(Owner.named("carol"), memory.limit() / 2);

        worker.acknowledge(0, 9, RELEASE);

        assertThat(received(worker.fetch(500))).isEqualTo("0 x2");
        others.close();
    }

    @Test
    void aFetchThatFoundTooFewBytesDoesNotReadAgainForEachAppend() {
        var fetch = new Member().fetch(5_000, 1_000);
        append(1);
        append(1_000);
        assertThat(fetch).isNotDone();

        thread.advance(WaitingFetch.PAUSE_MS);

        assertThat(received(fetch)).isEqualTo("0-1000 x1");
    }

    @Test
    void aFetchThatFoundTooFewBytesReceivesThemAtItsDeadline() {
        append(1);
        var fetch = new Member().fetch(5_000, 1_000);
        thread.advance(WAIT_MS - 1);
        assertThat(fetch).isNotDone();

        thread.advance(1);

        assertThat(received(fetch)).isEqualTo("0 x1");
    }

    @Test
    void aPartitionWithoutRecordsIsListedOnlyInTheFirstResponseOfASession() {
        Member worker = new Member();
        var first = worker.fetch(1);
        thread.advance(WAIT_MS);
        var second = worker.fetch(1);
        thread.advance(WAIT_MS);

        expectEmptyPartition(first);
        assertThat(second.join().deliveries()).isEmpty();
    }

    @Test
    void requestsMustHaveTheNextEpochOfAnOpenSession() {
        Member worker = new Member();
        worker.epoch = 1;
        assertThat(worker.acknowledge(0, 0, ACCEPT).join().error()).isEqualTo(ErrorCode.SHARE_SESSION_NOT_FOUND);

        worker.epoch = ShareRequest.OPEN;
        worker.fetch(1);
        worker.epoch = 2;

        assertThat(worker.fetch(1).join().error()).isEqualTo(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
    }

    private void append(int count) {
        var records = new SimpleRecord[count];
        Arrays.fill(records, new SimpleRecord(new byte[1]));
        broker.client()
                .append(
                        "jobs",
                        0,
                        MemoryRecords.withRecords(Compression.NONE, records).buffer());
        thread.advance(0);
    }

    private void endWrite(ErrorCode error) {
        persister.endWrite(error);
        thread.advance(0);
    }

    private void expectEmptyPartition(CompletableFuture<ShareResponse> response) {
        assertThat(response.join().deliveries()).singleElement().satisfies(delivery -> {
            assertThat(delivery.key()).isEqualTo(key);
            assertThat(delivery.error()).isEqualTo(ErrorCode.NONE);
            assertThat(delivery.acquired()).isEmpty();
        });
    }

    private ErrorCode resultOf(CompletableFuture<ShareResponse> response) {
        assertThat(response).isDone();
        return response.join().acknowledged().get(key);
    }

    /** Returns the acquired offsets with their delivery counts, such as {@code 0-4 x2, 5 x1}. */
    private static String received(CompletableFuture<ShareResponse> response) {
        assertThat(response).isDone();
        return response.join().deliveries().stream()
                .flatMap(delivery -> delivery.acquired().stream())
                .map(records -> records.offsets() + " x" + records.deliveryCount())
                .collect(Collectors.joining(", "));
    }

    /** Represents a member with its own connection. */
    private final class Member {
        private final String id = "member-" + members.size();
        private final ShareRequest.Client client;
        private int epoch = ShareRequest.OPEN;

        Member() {
            this("alice");
        }

        Member(String user) {
            client = new ShareRequest.Client(this, Owner.named(user), topic -> true);
            members.add(this);
        }

        CompletableFuture<ShareResponse> fetch(int maxRecords) {
            return fetch(maxRecords, 1);
        }

        CompletableFuture<ShareResponse> fetch(int maxRecords, int minBytes) {
            var demand = new Demand(maxRecords, maxRecords, true);
            return send(
                    Map.of(),
                    new ShareRequest.Fetch(
                            List.of(key), List.of(), demand, WAIT_MS, minBytes, 1 << 20, () -> isListenerClosing));
        }

        CompletableFuture<ShareResponse> acknowledge(long first, long last, AcknowledgeType type) {
            return send(Map.of(key, List.of(new Acknowledgement(new OffsetRange(first, last), List.of(type)))), null);
        }

        private CompletableFuture<ShareResponse> send(
                Map<SharePartitionKey, List<Acknowledgement>> acknowledgements, ShareRequest.Fetch fetch) {
            var response = new CompletableFuture<ShareResponse>();
            var _ = response.thenAccept(sent ->
                    sent.deliveries().forEach(delivery -> delivery.records().release()));
            requests.handle(new ShareRequest(client, key.groupId(), id, epoch++, acknowledgements, fetch), response);
            thread.advance(0);
            return response;
        }

        void disconnect() {
            requests.onClose(this);
            thread.advance(0);
        }
    }
}
