package io.splashdam.streams.http;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.ApplicationPages;
import io.splashdam.broker.console.Health;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.LookReport;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.monitor.StuckFunctions;
import io.splashdam.streams.engine.query.AppQueries;
import io.splashdam.streams.errors.InvalidStateStoreException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Presents an instance of an application on an HTTP server. Thread-safe. */
final class ShownApplication implements ApplicationPages {
    private static final Logger log = EscapingLogger.of(ShownApplication.class);

    private final Lifecycle app;
    private final HttpUsers readers;
    private final InstanceReporter reporter;

    ShownApplication(Lifecycle app) {
        this(app, AppQueries.readers(app.context().settings(), app.context().logClient()));
    }

    ShownApplication(Lifecycle app, HttpUsers readers) {
        this.app = app;
        this.reporter = new InstanceReporter(app);
        this.readers = readers;
    }

    @Override
    public String name() {
        return app.context().settings().applicationId();
    }

    /**
     * An instance stays ready during later rebalances. They affect all instances at the same time, so a load balancer
     * would have none left. It is also ready while it waits for another version, so that a rollout goes on to stop that version.
     */
    @Override
    public Health health() {
        if (reporter.isWaiting()) {
            return new Health(reporter.state(), false, true, List.of(app.gate().waitReason()), Map.of());
        }
        boolean isReady = app.hasRun() && app.state().isRunningOrRebalancing();
        return new Health(reporter.state(), app.failure() != null, isReady, problems(app), Map.of());
    }

    @Override
    public InstanceReport report() {
        return reporter.report();
    }

    @Override
    public @Nullable LookReport look(String id, String node) {
        return app.looks().read(id, node, System.nanoTime());
    }

    /** Returns the failure that has stopped or paused an application, or else its stuck functions and its longest wait. */
    static List<String> problems(Lifecycle app) {
        Throwable failure = app.failure();
        String causeOfPause = app.context().supervision().cause();
        if (failure == null && !causeOfPause.isEmpty()) {
            return List.of(causeOfPause);
        }
        Optional<String> wait = app.context().metrics().meter().tasks().stream()
                .map(task -> Map.entry(task.id(), task.waiting()))
                .filter(task -> !task.getValue().cause().isEmpty())
                .max(Comparator.comparingLong(task -> task.getValue().durationMs()))
                .map(task -> task.getValue().describe(task.getKey()));
        return failure != null
                ? List.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()))
                : Stream.concat(app.stuckFunctions().current().stream().map(StuckFunctions.Stuck::text), wait.stream())
                        .toList();
    }

    @Override
    public void writeTo(MetricPage page) {
        new ApplicationMetrics(app, page).write(reporter.state());
    }

    @Override
    public HttpUsers readers() {
        return readers;
    }

    @Override
    public boolean hasStore(String store) {
        return app.topology().storeNames().contains(store);
    }

    @Override
    public Page page(List<String> path, Request request) {
        try {
            return new RequestRouter(app).get(path, request);
        } catch (QueryFailure e) {
            return Page.error(e.status(), String.valueOf(e.getMessage()));
        } catch (InvalidStateStoreException e) {
            return Page.error(Page.UNAVAILABLE, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            log.warn("The request {} failed", request.uri(), e);
            return Page.error(Page.SERVER_ERROR, "The request failed: " + e);
        }
    }
}
