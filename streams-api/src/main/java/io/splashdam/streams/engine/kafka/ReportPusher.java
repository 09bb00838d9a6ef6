package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.console.PushedReports;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread that prepares the reports of applications and connectors for the pushes of their Admin client.
 *
 * <p>Thread-safe. The lock guards the sources, so that none is called after its removal.
 */
final class ReportPusher {
    private static final Logger log = LoggerFactory.getLogger(ReportPusher.class);
    private static final long CHECK_INTERVAL_MS = 900;

    /** A push may contain the old and the new reports. */
    private static final int MAX_CHARS = PushedReports.MAX_PUSH_BYTES / 2 - 1024;

    private final Consumer<Admin> replaceClient;
    private final List<Supplier<PushedReports>> sources = new ArrayList<>();
    private volatile @Nullable ReportMetrics metrics;
    private boolean isRunning;
    private boolean hasWarned;

    ReportPusher(Consumer<Admin> replaceClient) {
        this.replaceClient = replaceClient;
    }

    /** Called with each new client that pushes metrics. */
    void onOpened(Admin client) {
        try {
            metrics = new ReportMetrics(client);
        } catch (UnsupportedOperationException e) {
            log.debug("The supplied Admin client cannot push reports", e);
        }
    }

    /** Adds a source, and returns the action that removes it. */
    synchronized Runnable add(Supplier<PushedReports> source) {
        sources.add(source);
        if (!isRunning) {
            isRunning = true;
            Thread thread = new Thread(this::run, "splashdam-reports");
            thread.setDaemon(true);
            thread.start();
        }
        return () -> remove(source);
    }

    private synchronized void remove(Supplier<PushedReports> source) {
        sources.remove(source);
        notifyAll();
    }

    private synchronized void run() {
        try {
            while (!sources.isEmpty()) {
                wait(CHECK_INTERVAL_MS);
                check();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isRunning = false;
        }
    }

    private void check() {
        ReportMetrics open = metrics;
        long nowNs = System.nanoTime();
        try {
            if (open == null || !open.isWanted()) {
                return;
            }
            if (sources.isEmpty() || open.isDue(nowNs)) {
                open.replace(encodedReports());
            } else if (open.isStalled(nowNs)) {
                replaceClient.accept(open.client());
            }
        } catch (RuntimeException e) {
            if (!hasWarned) {
                log.warn("The console of the brokers receives no reports: {}", e.toString());
            }
            hasWarned = true;
        }
    }

    private String encodedReports() {
        List<PushedReports> all = sources.stream().map(Supplier::get).toList();
        String encoded = new PushedReports(
                        all.stream().flatMap(each -> each.instances().stream()).toList(),
                        all.stream().flatMap(each -> each.connectors().stream()).toList())
                .encode();
        if (encoded.length() > MAX_CHARS) {
            throw new IllegalStateException(
                    "Expected reports of at most " + MAX_CHARS + " bytes, but they have " + encoded.length());
        }
        return encoded;
    }
}
