package io.splashdam.server.console;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.console.Page;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs requests on a few threads. A client gets half of them at most, and the address with the fewest running requests
 * goes first. Each waiting request has an open connection, which limits their number. Owned by the server's event loop.
 */
final class Workers {
    private final int count;
    private final SingleThreadEventLoop loop;
    private final ThreadPoolExecutor threads;
    private final List<Job> waiting = new ArrayList<>();
    private final List<Job> running = new ArrayList<>();

    /** Tells the threads whether a job waits for them. */
    private volatile boolean hasWaiting;

    /**
     * Describes the work for one request.
     *
     * @param create passes one page to its argument, possibly after it has returned. It must not throw
     * @param onCreated is called on the event loop
     */
    record Job(HttpClients.Connection client, Consumer<Consumer<Page>> create, Consumer<Page> onCreated) {}

    Workers(String name, int count, EventLoop loop) {
        this.count = count;
        this.loop = (SingleThreadEventLoop) loop;
        var factory = new DefaultThreadFactory("splashdam-console-" + name, true);
        threads = new ThreadPoolExecutor(count, count, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(count), factory);
        threads.allowCoreThreadTimeOut(true);
    }

    void add(Job job) {
        waiting.add(job);
        startNext();
    }

    /** Drops a job unless it has started. */
    void cancel(Job job) {
        waiting.remove(job);
    }

    private void startNext() {
        if (running.size() < count && next() instanceof Job job) {
            start(job);
        }
        hasWaiting = !waiting.isEmpty();
    }

    private @Nullable Job next() {
        if (running.isEmpty()) {
            return waiting.isEmpty() ? null : waiting.getFirst();
        }
        return waiting.stream()
                .filter(job -> countRunning(job.client::hasSameClient) < count / 2)
                .min(Comparator.comparingLong((Job job) -> countRunning(job.client::hasSameAddress))
                        .thenComparingLong(job -> countRunning(job.client::hasSameClient)))
                .orElse(null);
    }

    private long countRunning(Predicate<HttpClients.Connection> isSame) {
        return running.stream().map(Job::client).filter(isSame).count();
    }

    private void start(Job job) {
        waiting.remove(job);
        running.add(job);
        job.client.onStarted();
        threads.execute(() -> run(job));
    }

    /** The event loop is not woken up to release the thread, unless a job waits. It does that before it sleeps again. */
    private void run(Job job) {
        job.create.accept(page -> onLoop(loop::execute, () -> respond(job, page)));
        onLoop(loop::lazyExecute, () -> releaseThread(job));
        if (hasWaiting) {
            onLoop(loop::execute, () -> {});
        }
    }

    private static void onLoop(Executor loop, Runnable step) {
        try {
            loop.execute(step);
        } catch (RejectedExecutionException closed) {
            // The server has closed all connections.
        }
    }

    private void respond(Job job, Page page) {
        job.client.onFinished();
        job.onCreated.accept(page);
    }

    private void releaseThread(Job job) {
        running.remove(job);
        if (!loop.isShuttingDown()) {
            startNext();
        }
    }

    /** Lets the running requests finish. Called after the event loop has ended. */
    void shutdown() {
        threads.shutdown();
    }
}
