package io.splashdam.server.console;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.console.Page;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs requests on a few threads. A client gets half of them at most, and the address with the fewest running requests
 * goes first. Each waiting request has an open connection, which limits their number. Owned by the server's event loop.
 */
final class Workers {
    private final int count;
    private final EventLoop loop;
    private final ThreadPoolExecutor threads;
    private final List<Job> waiting = new ArrayList<>();
    private final List<Job> running = new ArrayList<>();

    /** {@code create} must not throw. {@code onCreated} is called on the event loop. */
    record Job(HttpClients.Connection client, Supplier<Page> create, Consumer<Page> onCreated) {}

    Workers(String name, int count, EventLoop loop) {
        this.count = count;
        this.loop = loop;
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
        if (running.size() < count) {
            waiting.stream()
                    .filter(job -> countRunning(job.client::hasSameClient) < count / 2)
                    .min(Comparator.comparingLong((Job job) -> countRunning(job.client::hasSameAddress))
                            .thenComparingLong(job -> countRunning(job.client::hasSameClient)))
                    .ifPresent(this::start);
        }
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

    private void run(Job job) {
        Page page = job.create.get();
        if (!loop.isShuttingDown()) {
            loop.execute(() -> finish(job, page));
        }
    }

    private void finish(Job job, Page page) {
        running.remove(job);
        job.client.onFinished();
        startNext();
        job.onCreated.accept(page);
    }

    /** Lets the running requests finish. Called after the event loop has ended. */
    void shutdown() {
        threads.shutdown();
    }
}
