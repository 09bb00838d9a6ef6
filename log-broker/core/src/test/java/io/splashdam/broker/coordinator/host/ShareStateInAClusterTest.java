package io.splashdam.broker.coordinator.host;

import static io.splashdam.broker.coordinator.host.CoordinatorNode.A;
import static io.splashdam.broker.coordinator.share.DeliveryState.ACKNOWLEDGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.host.CoordinatorNode.SentShareState;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.SharePersister;
import io.splashdam.broker.coordinator.share.SharePersister.Result;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.coordinator.share.StateRequest;
import io.splashdam.broker.limit.Owner;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a replicated share coordinator, and the requests to those of other brokers. */
class ShareStateInAClusterTest {
    private static final TopicPartition STATE = new TopicPartition(ClusterImage.SHARE_STATE_TOPIC, 0);
    private static final long PRUNE_INTERVAL_MS =
            BrokerConfig.defaults().shareCoordinator().pruneIntervalMs();

    private final CoordinatorNode node = new CoordinatorNode();
    private final SharePersister persister = node.coordinators.sharePersister();
    private SharePartitionKey key;

    @BeforeEach
    void createTopic() {
        node.elect(A, 1);
        key = new SharePartitionKey("workers", node.partition(A).topicId(), 0);
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void concurrentWritesWaitForOneCommit() {
        initializeHere();
        node.isFollowerFetching = false;

        var first = persister.write(key, 0, accepted(5)).toCompletableFuture();
        var second = node.send(persister.write(key, 0, accepted(7)));

        assertThat(List.of(first, second)).noneMatch(CompletableFuture::isDone);
        assertThat(node.partition(STATE).flushedEnd()).isEqualTo(3);
        node.isFollowerFetching = true;
        node.run();
        assertThat(List.of(first, second)).allMatch(each -> each.getNow(null) == ErrorCode.NONE);
    }

    @Test
    void recordsAreDeletedOnlyAfterTheirSnapshotIsCommitted() {
        initializeHere();
        node.answer(persister.write(key, 0, accepted(5)));
        node.isFollowerFetching = false;

        node.advance(PRUNE_INTERVAL_MS);

        assertThat(node.partition(STATE).endOffset()).isEqualTo(3);
        assertThat(node.partition(STATE).startOffset()).isZero();
        node.isFollowerFetching = true;
        node.run();
        assertThat(node.partition(STATE).startOffset()).isEqualTo(2);
        node.elect(STATE, 1);
        assertThat(node.answer(persister.read(key, 0)).state().batches())
                .isEqualTo(accepted(5).batches());
    }

    @Test
    void anIdleCoordinatorWritesNothing() {
        initializeHere();
        node.answer(persister.write(key, 0, accepted(5)));
        node.advance(PRUNE_INTERVAL_MS);
        long end = node.partition(STATE).endOffset();

        node.advance(10 * PRUNE_INTERVAL_MS);

        assertThat(node.partition(STATE).endOffset()).isEqualTo(end);
    }

    @Test
    void aBusyCoordinatorPrunesBeforeTheInterval() {
        initializeHere();

        for (int offset = 1; offset <= 101_000; offset++) {
            persister.write(key, 0, new ShareState(1, offset, 0, 0, List.of()));
            if (offset % 1_000 == 0) {
                node.run();
            }
        }

        assertThat(node.partition(STATE).startOffset()).isGreaterThan(90_000);
    }

    @Test
    void aNewCoordinatorDeletesTheStateOfATopicThatWasDeletedMeanwhile() {
        initializeHere();
        node.elect(STATE, 2);
        node.delete(A);

        node.elect(STATE, 1);

        List<CoordinatorRecord> records = new ArrayList<>();
        InternalTopicLog.replay(node.partition(STATE), records::add);
        assertThat(records).extracting(CoordinatorRecord::isTombstone).containsExactly(false, true);
    }

    @Test
    void requestsThatWaitForAnotherBrokerGetOneMessageForEachGroup() throws InterruptedException {
        node.elect(STATE, 2);
        SharePartitionKey second = new SharePartitionKey(key.groupId(), key.topicId(), 1);
        SharePartitionKey ofOthers = new SharePartitionKey("others", key.topicId(), 0);
        persister.delete(key);
        List<CompletableFuture<ErrorCode>> waiting = Stream.of(key, second, ofOthers)
                .map(each -> persister.delete(each).toCompletableFuture())
                .toList();

        respond(nextSent(), ErrorCode.NONE);

        List<SentShareState> messages = List.of(nextSent(), nextSent());
        assertThat(messages)
                .extracting(SentShareState::requests)
                .containsExactlyInAnyOrder(
                        List.of(new StateRequest.Delete(key), new StateRequest.Delete(second)),
                        List.of(new StateRequest.Delete(ofOthers)));
        messages.forEach(each -> respond(each, ErrorCode.NONE));
        assertThat(waiting).allMatch(each -> each.getNow(null) == ErrorCode.NONE);
    }

    @Test
    void aRequestLeavesASilentBrokerForTheNextCoordinator() throws InterruptedException {
        node.elect(STATE, 2);
        var written = persister.write(key, 0, accepted(1)).toCompletableFuture();
        assertThat(nextSent().brokerId()).isEqualTo(2);

        node.elect(STATE, 3);

        SentShareState repeated = nextSent();
        assertThat(repeated.brokerId()).isEqualTo(3);
        respond(repeated, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        respond(nextSent(), ErrorCode.NONE);
        assertThat(written).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void requestsForASilentBrokerAreLimited() {
        node.elect(STATE, 2);

        long waiting = Stream.generate(
                        () -> persister.write(key, 0, accepted(1)).toCompletableFuture())
                .limit(20_000)
                .filter(each -> each.getNow(null) != ErrorCode.COORDINATOR_NOT_AVAILABLE)
                .count();

        assertThat(waiting).isBetween(10_000L, 16_000L);
    }

    private void initializeHere() {
        node.elect(STATE, 1);
        assertThat(node.answer(persister.initialize(key, 1, 0, Owner.NONE))).isEqualTo(ErrorCode.NONE);
    }

    private static ShareState accepted(long offset) {
        return new ShareState(1, 0, 1, 0, List.of(new StateBatch(offset, offset, ACKNOWLEDGED, 1)));
    }

    private SentShareState nextSent() throws InterruptedException {
        return Objects.requireNonNull(node.sentShareState.poll(30, TimeUnit.SECONDS));
    }

    private void respond(SentShareState sent, ErrorCode error) {
        sent.response()
                .complete(
                        sent.requests().stream().collect(Collectors.toMap(StateRequest::key, any -> Result.of(error))));
    }
}
