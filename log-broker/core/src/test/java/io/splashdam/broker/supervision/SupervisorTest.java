package io.splashdam.broker.supervision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SupervisorTest {
    private final Supervisor supervisor = Supervisor.start(100);
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void stop() {
        released.complete(null);
        supervisor.close();
    }

    private SupervisedExecutor thread(String name) {
        return supervisor.add(new SupervisedExecutor(name));
    }

    private void awaitTroubles(String... expected) {
        await().pollInterval(Duration.ofMillis(5))
                .untilAsserted(
                        () -> assertThat(supervisor.findings().troubles()).isEqualTo(List.of(expected)));
    }

    @Test
    void theOwnerOfALockIsReportedInsteadOfThoseWhoWaitForIt() {
        Object lock = new Object();
        SupervisedExecutor waiter = thread("waiter");
        thread("owner").execute(() -> {
            synchronized (lock) {
                waiter.execute(() -> {
                    synchronized (lock) {
                        released.join();
                    }
                });
                released.join();
            }
        });
        String stuck = "owner has made no progress for more than 100 ms";
        awaitTroubles(stuck);
        await().pollInterval(Duration.ofMillis(5))
                .during(Duration.ofMillis(150))
                .until(() -> supervisor.findings().troubles().equals(List.of(stuck)));
        released.complete(null);
        awaitTroubles();
    }

    @Test
    void aDeadlockIsReported() {
        var first = new ReentrantLock();
        var second = new ReentrantLock();
        var bothLocked = new CyclicBarrier(2);
        List<SupervisedExecutor> threads = List.of(thread("a"), thread("b"));
        var _ = List.of(
                threads.get(0).submit(() -> lockBoth(first, bothLocked, second)),
                threads.get(1).submit(() -> lockBoth(second, bothLocked, first)));

        await().until(() -> supervisor.findings().troubles().size() == 2);
        threads.forEach(SupervisedExecutor::shutdownNow);
    }

    private static boolean lockBoth(Lock own, CyclicBarrier bothLocked, Lock other) throws Exception {
        own.lock();
        bothLocked.await();
        return other.tryLock(1, TimeUnit.MINUTES);
    }

    @Test
    void anEndlessLoopIsReported() {
        thread("loop").execute(() -> {
            while (!released.isDone()) {
                Thread.onSpinWait();
            }
        });
        awaitTroubles("loop has made no progress for more than 100 ms");
    }

    @Test
    void aPeriodicTaskThatHasEndedCountsAsADeadThread() {
        Runnable failing = () -> {
            throw new IllegalStateException("expected by the test");
        };
        thread("once").execute(failing);
        var _ = thread("timer").scheduleWithFixedDelay(failing, 0, 1, TimeUnit.SECONDS);
        awaitTroubles("timer has died of java.lang.IllegalStateException");
    }

    @Test
    void aShutdownWaitsOnlyWhileNoThreadIsStuck() {
        var slow = new CompletableFuture<Boolean>().completeOnTimeout(true, 300, TimeUnit.MILLISECONDS);
        assertThat(supervisor.tryClose(slow::join)).isTrue();

        SupervisedExecutor stuck = thread("stuck");
        stuck.execute(released::join);
        assertThat(supervisor.tryClose(stuck::stop)).isFalse();
    }
}
