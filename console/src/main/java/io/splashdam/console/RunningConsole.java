package io.splashdam.console;

import io.splashdam.broker.Broker;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.watch.Monitor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs the threads of a console. Its screens are created at their first use, not during the start. Thread-safe. */
final class RunningConsole implements WebConsole {
    private static final RepeatLog log = RepeatLog.of(RunningConsole.class);

    private final Site site;
    private final @Nullable Broker broker;
    private final @Nullable Peers peers;
    private final AtomicBoolean isRecording = new AtomicBoolean();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ThreadPoolExecutor callThreads = NodeCalls.newThreads();
    private @Nullable Screens screens;

    RunningConsole(Site site, @Nullable Broker broker, @Nullable Peers peers) {
        this.site = site;
        this.broker = broker;
        this.peers = peers;
    }

    private synchronized Screens screens() {
        if (screens == null) {
            int nodeId = broker == null ? 0 : broker.image().nodeId();
            screens = new Screens(site, broker, new NodeCalls(nodeId, peers, callThreads));
        }
        return screens;
    }

    @Override
    public Page at(Request request) {
        return closed.getCount() == 0
                ? Page.error(Page.UNAVAILABLE, "This node is stopping.")
                : screens().at(request);
    }

    @Override
    public CompletableFuture<byte[]> onNodeCall(byte[] call) {
        try {
            return CompletableFuture.supplyAsync(() -> screens().calls().respond(call), callThreads);
        } catch (RejectedExecutionException busy) {
            return CompletableFuture.completedFuture(new byte[0]);
        }
    }

    @Override
    public void startRecording() {
        if (!isRecording.getAndSet(true)) {
            Thread recorder = new Thread(this::record, "splashdam-console-history");
            recorder.setDaemon(true);
            recorder.start();
        }
    }

    private void record() {
        long waitMs = Monitor.IDLE_INTERVAL_MS;
        try {
            while (!closed.await(waitMs, TimeUnit.MILLISECONDS)) {
                try {
                    waitMs = screens().monitor().recordIfIdle();
                } catch (RuntimeException | OutOfMemoryError e) {
                    log.error("The console could not record the state of the cluster", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** No thread is interrupted, because that would close the segment that it reads. */
    @Override
    public synchronized void close() {
        closed.countDown();
        callThreads.shutdown();
        if (screens != null) {
            screens.close();
        }
    }
}
