package io.splashdam.streams.engine.restore;

import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Opens the databases of the tasks of one sub-topology on several threads, because each one waits for the disk several
 * times (docs/internals/design/stores.md). The first task shows which stores are on disk.
 *
 * <p>Owned by the thread that builds the tasks.
 */
public final class ParallelDatabases implements AutoCloseable {
    private static final int MAX_THREADS = 4;

    private final StoreOpener opener;
    private final List<TaskId> tasks;

    /** The databases that have been requested, and that no task has taken yet. */
    private final Map<TaskId, CompletableFuture<StateBackend>> requested = new HashMap<>();

    private @Nullable List<StoreSpec> requestedStores;

    ParallelDatabases(StoreOpener opener, List<TaskId> tasks) {
        this.opener = opener;
        this.tasks = tasks;
    }

    /** Has the result of {@link StoreOpener#open}. The caller has to close it. */
    StateBackend open(TaskId task, List<StoreSpec> stores) {
        if (requestedStores == null && tasks.size() > 1 && opener.allowsOtherThreads()) {
            requestAll(stores);
        } else if (!stores.equals(requestedStores)) {
            // The suppliers of the application may give each task other stores.
            close();
        }
        CompletableFuture<StateBackend> database = requested.remove(task);
        return database == null ? opener.open(task, stores) : await(database);
    }

    private void requestAll(List<StoreSpec> stores) {
        requestedStores = List.copyOf(stores);
        String name = Thread.currentThread().getName() + "-opener";
        ExecutorService threads = Executors.newFixedThreadPool(MAX_THREADS, work -> new Thread(work, name));
        tasks.forEach(task ->
                requested.put(task, CompletableFuture.supplyAsync(() -> opener.open(task, stores), threads)));
        threads.shutdown();
    }

    private static StateBackend await(CompletableFuture<StateBackend> database) {
        try {
            return database.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Waits for the databases that no task has taken, and closes them. Their failures are ignored, because they have not been
     * changed, and the next attempt to open them fails again.
     */
    @Override
    public void close() {
        for (CompletableFuture<StateBackend> database : requested.values()) {
            database.thenAccept(StateBackend::close)
                    .exceptionally(failure -> null)
                    .join();
        }
        requested.clear();
    }
}
