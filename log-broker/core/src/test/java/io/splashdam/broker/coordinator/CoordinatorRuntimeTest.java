package io.splashdam.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CoordinatorRuntimeTest {
    private static final CoordinatorRuntimeConfig LIMITS = new CoordinatorRuntimeConfig(10_000, 1_024, 100);

    private final MemoryShardLog log = new MemoryShardLog(2);
    private final CoordinatorRuntime<Notes> runtime = new CoordinatorRuntime<>(LIMITS, Notes::new);
    private long nowMs;

    /** A shard that stores strings and can let one request wait. */
    private static final class Notes implements CoordinatorShard {
        final List<String> notes = new ArrayList<>();
        final List<PendingRequest<String>> waiting = new ArrayList<>();
        long deadlineMs = Long.MAX_VALUE;

        @Override
        public void replay(CoordinatorRecord record, ClockReading now) {
            notes.add(new String(record.key(), StandardCharsets.UTF_8));
        }

        @Override
        public Decision onLoaded(ClockReading now) {
            return Decision.EMPTY;
        }

        @Override
        public long nextDeadlineMs() {
            return deadlineMs;
        }

        @Override
        public Decision onTime(ClockReading now) {
            deadlineMs = Long.MAX_VALUE;
            return new Decision(List.of(record("timer")), answerAll("time"));
        }

        List<Completion<?>> answerAll(String answer) {
            List<Completion<?>> completions = new ArrayList<>();
            waiting.forEach(pendingRequest -> completions.add(new Completion<>(pendingRequest, answer)));
            waiting.clear();
            return completions;
        }

        Decision write(String note, PendingRequest<String> pendingRequest) {
            return new Decision(List.of(record(note)), List.of(new Completion<>(pendingRequest, "wrote " + note)));
        }

        Decision read(PendingRequest<String> pendingRequest) {
            return Decision.respond(pendingRequest, notes.toString());
        }

        Decision park(PendingRequest<String> pendingRequest, long untilMs) {
            waiting.add(pendingRequest);
            deadlineMs = untilMs;
            return Decision.EMPTY;
        }

        static CoordinatorRecord record(String note) {
            return new CoordinatorRecord(note.getBytes(StandardCharsets.UTF_8), new byte[10]);
        }
    }

    @BeforeEach
    void elect() {
        runtime.elect(0, 0, log);
        runtime.elect(1, 0, log);
    }

    private void step() {
        while (runtime.doWork(new ClockReading(nowMs, 0)) > 0) {
            // Repeats until there is nothing to do.
        }
    }

    private CompletableFuture<String> submit(int partition, Operation<Notes, String> operation) {
        return runtime.submit(partition, 100, operation, error -> "failed " + error)
                .toCompletableFuture();
    }

    private CompletableFuture<String> write(String note) {
        return submit(0, (shard, pendingRequest, now) -> shard.write(note, pendingRequest));
    }

    private CompletableFuture<String> read(int partition) {
        return submit(partition, (shard, pendingRequest, now) -> shard.read(pendingRequest));
    }

    private static @Nullable String now(CompletableFuture<String> future) {
        return future.getNow(null);
    }

    @Test
    void requestsAreRejectedUntilTheLogIsLoaded() {
        assertThat(now(write("early"))).isEqualTo("failed COORDINATOR_LOAD_IN_PROGRESS");
        step();
        assertThat(runtime.isLoaded()).isTrue();
    }

    @Test
    void responsesWaitForTheCommitEvenForReads() {
        step();
        CompletableFuture<String> write = write("a");
        CompletableFuture<String> read = read(0);
        CompletableFuture<String> elsewhere = read(1);
        step();
        assertThat(now(write)).isNull();
        assertThat(now(read)).isNull();
        assertThat(now(elsewhere)).isEqualTo("[]");
        log.commitAll();
        step();
        assertThat(now(write)).isEqualTo("wrote a");
        assertThat(now(read)).isEqualTo("[a]");
        assertThat(runtime.pendingBytes()).isZero();
    }

    @Test
    void recordsOfOneStepBecomeOneBatch() {
        step();
        write("a");
        write("b");
        write("c");
        step();
        assertThat(log.pending(0)).isEqualTo(1);
        log.commitAll();
        assertThat(log.records(0)).hasSize(3);
    }

    @Test
    void batchesStayWithinTheirLimit() {
        step();
        for (int i = 0; i < 90; i++) {
            write("note " + i);
        }
        step();
        assertThat(log.pending(0)).isGreaterThan(3);
        log.commitAll();
        step();
        assertThat(log.records(0)).hasSize(90);
        assertThat(runtime.pendingBytes()).isZero();
    }

    @Test
    void timersCanAppendRecordsAndCompleteRequests() {
        step();
        CompletableFuture<String> parked = submit(0, (shard, pendingRequest, now) -> shard.park(pendingRequest, 50));
        step();
        assertThat(runtime.nextDeadlineMs()).isEqualTo(50);
        nowMs = 50;
        step();
        assertThat(now(parked)).isNull();
        log.commitAll();
        step();
        assertThat(now(parked)).isEqualTo("time");
    }

    @Test
    void aFailedAppendReloadsTheShard() {
        step();
        write("kept");
        step();
        log.commitAll();
        CompletableFuture<String> parked = submit(0, (shard, pendingRequest, now) -> shard.park(pendingRequest, 5_000));
        CompletableFuture<String> lost = write("lost");
        CompletableFuture<String> read = read(0);
        step();
        CompletableFuture<String> behind = write("behind");
        step();
        assertThat(log.pending(0)).isEqualTo(2);
        log.failAll(0, ErrorCode.KAFKA_STORAGE_ERROR);
        step();
        assertThat(now(lost)).isEqualTo("failed NOT_COORDINATOR");
        assertThat(now(behind)).isEqualTo("failed NOT_COORDINATOR");
        assertThat(now(read)).isEqualTo("failed NOT_COORDINATOR");
        assertThat(now(parked)).isEqualTo("failed NOT_COORDINATOR");
        assertThat(now(write("during"))).isEqualTo("failed COORDINATOR_LOAD_IN_PROGRESS");
        assertThat(runtime.pendingBytes()).isZero();
        nowMs += LIMITS.reloadBackoffMs();
        step();
        CompletableFuture<String> after = read(0);
        step();
        assertThat(now(after)).isEqualTo("[kept]");
    }

    @Test
    void theShardIsNotLoadedWhileAnAppendIsInProgress() {
        step();
        write("a");
        step();
        write("b");
        step();
        write("c");
        step();
        int loads = log.loads();
        log.commitOne(0);
        step();
        // The second append fails. The third one is still in progress and may end up in the log.
        log.failOne(0, ErrorCode.NOT_ENOUGH_REPLICAS);
        step();
        nowMs += 10 * LIMITS.reloadBackoffMs();
        step();
        assertThat(log.loads()).isEqualTo(loads);
        log.commitAll();
        step();
        assertThat(log.loads()).isEqualTo(loads + 1);
        CompletableFuture<String> read = read(0);
        step();
        assertThat(now(read)).isEqualTo("[a, c]");
    }

    @Test
    void loadingIsRetriedIfTheLogIsUnreadable() {
        log.isUnreadable(true);
        step();
        assertThat(now(read(0))).isEqualTo("failed COORDINATOR_NOT_AVAILABLE");
        log.isUnreadable(false);
        nowMs += LIMITS.reloadBackoffMs();
        step();
        CompletableFuture<String> read = read(0);
        step();
        assertThat(now(read)).isEqualTo("[]");
    }

    @Test
    void theSizeOfWaitingRequestsIsLimited() {
        step();
        List<CompletableFuture<String>> parked = new ArrayList<>();
        for (int i = 0; i < 101; i++) {
            parked.add(submit(0, (shard, pendingRequest, now) -> shard.park(pendingRequest, 5_000)));
        }
        assertThat(now(parked.get(99))).isNull();
        assertThat(now(parked.get(100))).isEqualTo("failed COORDINATOR_NOT_AVAILABLE");
        step();
        nowMs = 5_000;
        step();
        log.commitAll();
        step();
        assertThat(now(parked.get(99))).isEqualTo("time");
        assertThat(runtime.pendingBytes()).isZero();
    }

    @Test
    void anExceptionReloadsOnlyTheShardThatThrewIt() {
        step();
        CompletableFuture<String> broken = submit(0, (shard, pendingRequest, now) -> {
            throw new IllegalStateException("Expected order, but found chaos");
        });
        CompletableFuture<String> elsewhere = read(1);
        step();
        assertThat(now(broken)).isEqualTo("failed UNKNOWN_SERVER_ERROR");
        assertThat(runtime.unexpectedErrors()).isEqualTo(1);
        assertThat(now(elsewhere)).isEqualTo("[]");
        nowMs += LIMITS.reloadBackoffMs();
        step();
        CompletableFuture<String> read = read(0);
        step();
        assertThat(now(read)).isEqualTo("[]");
    }

    @Test
    void aStackOverflowInOneRequestDoesNotEndTheCoordinator() {
        step();
        CompletableFuture<String> broken = submit(0, (shard, pendingRequest, now) -> {
            throw new StackOverflowError();
        });
        step();
        assertThat(now(broken)).isEqualTo("failed UNKNOWN_SERVER_ERROR");
        nowMs += LIMITS.reloadBackoffMs();
        step();
        CompletableFuture<String> read = read(0);
        step();
        assertThat(now(read)).isEqualTo("[]");
    }

    @Test
    void closingFailsAllWaitingRequests() {
        step();
        CompletableFuture<String> parked = submit(0, (shard, pendingRequest, now) -> shard.park(pendingRequest, 5_000));
        step();
        CompletableFuture<String> queued = write("queued");
        runtime.close();
        assertThat(now(parked)).isEqualTo("failed NOT_COORDINATOR");
        assertThat(now(queued)).isEqualTo("failed COORDINATOR_NOT_AVAILABLE");
        assertThat(now(write("late"))).isEqualTo("failed COORDINATOR_NOT_AVAILABLE");
        assertThat(runtime.pendingBytes()).isZero();
    }
}
