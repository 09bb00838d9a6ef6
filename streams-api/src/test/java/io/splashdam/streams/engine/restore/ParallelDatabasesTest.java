package io.splashdam.streams.engine.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StateException;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.rocksdb.RocksBackend;
import io.splashdam.state.rocksdb.RocksMemory;
import io.splashdam.streams.processor.TaskId;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB locks its directory, so a database that has been left open cannot be opened again. */
class ParallelDatabasesTest {
    private static final List<StoreSpec> STORES = List.of(new StoreSpec("a", ValueLayout.PLAIN, true));
    private static final List<TaskId> TASKS = List.of(new TaskId(0, 0), new TaskId(0, 1), new TaskId(0, 2));

    @TempDir
    Path root;

    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @Test
    void allDatabasesAreOpenedAtTheSameTime() {
        var together = new Phaser(TASKS.size());
        try (var databases = new ParallelDatabases(opener(true, task -> awaitOthers(together)), TASKS)) {
            TASKS.forEach(task -> databases.open(task, STORES).close());
        }
        assertThat(threads).hasSize(TASKS.size());
    }

    @Test
    void codeOfTheApplicationStaysOnItsThread() {
        try (var databases = new ParallelDatabases(opener(false, task -> {}), TASKS)) {
            TASKS.forEach(task -> databases.open(task, STORES).close());
        }
        assertThat(threads).containsExactly(Thread.currentThread());
    }

    @Test
    void failureIsThrownUnchangedAndLeavesNoDatabaseOpen() {
        var failure = new StateException("no space");
        StoreOpener failing = opener(true, task -> {
            if (task.partition() == 0) {
                throw failure;
            }
        });
        try (var databases = new ParallelDatabases(failing, TASKS)) {
            assertThatThrownBy(() -> databases.open(TASKS.get(0), STORES)).isSameAs(failure);
        }
        assertThat(root.resolve("0_2")).isDirectory();
        TASKS.forEach(task -> openDatabase(task, STORES).close());
    }

    @Test
    void taskWithOtherStoresGetsItsOwn() {
        List<StoreSpec> more = List.of(STORES.get(0), new StoreSpec("b", ValueLayout.PLAIN, true));
        try (var databases = new ParallelDatabases(opener(true, task -> {}), TASKS)) {
            databases.open(TASKS.get(0), STORES).close();
            try (StateBackend second = databases.open(TASKS.get(1), more)) {
                assertThat(second.position(1)).isEqualTo(StateBackend.NO_POSITION);
            }
        }
    }

    private static void awaitOthers(Phaser together) {
        try {
            together.awaitAdvanceInterruptibly(together.arrive(), 1, TimeUnit.MINUTES);
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    private StoreOpener opener(boolean allowsOtherThreads, Consumer<TaskId> beforeOpen) {
        return new StoreOpener() {
            @Override
            public StateBackend open(TaskId task, List<StoreSpec> stores) {
                threads.add(Thread.currentThread());
                beforeOpen.accept(task);
                return openDatabase(task, stores);
            }

            @Override
            public boolean allowsOtherThreads() {
                return allowsOtherThreads;
            }
        };
    }

    private StateBackend openDatabase(TaskId task, List<StoreSpec> stores) {
        return RocksBackend.open(root.resolve(task.toString()), stores, RocksMemory.shared(RocksMemory.DEFAULT_BYTES));
    }
}
