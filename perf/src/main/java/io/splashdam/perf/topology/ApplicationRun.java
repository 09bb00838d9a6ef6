package io.splashdam.perf.topology;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.OutputDigest.Summary;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Follows the output of one application, and compares it with the expected results. */
final class ApplicationRun {
    private static final long POLL_MS = 10;

    /** Longer than the default commit interval of Kafka Streams, and than a rebalance after a session timeout. */
    private static final long MAX_SILENCE_S = 90;

    private final TopologyHost host;
    private final TopicAccess.Reader reader;
    private final Summary expected;
    private final BooleanSupplier isCancelled;
    private final OutputDigest actual;
    private long firstResultNs;
    private long longestGapNs;
    private long lastResultNs = System.nanoTime();

    ApplicationRun(
            TopologyHost host,
            TopicAccess.Reader reader,
            Summary expected,
            OutputDigest actual,
            BooleanSupplier isCancelled) {
        this.host = host;
        this.reader = reader;
        this.expected = expected;
        this.isCancelled = isCancelled;
        this.actual = actual;
    }

    /** Reads the output until the application is running. Returns the {@code System.nanoTime()} of that change. */
    long awaitRunning() throws LoadFailure {
        OptionalLong sinceNs = host.runningSinceNs();
        while (sinceNs.isEmpty()) {
            poll((key, value) -> {});
            sinceNs = host.runningSinceNs();
        }
        return sinceNs.getAsLong();
    }

    /** Reads the output until it has exactly the expected results. */
    void awaitCorrect() throws LoadFailure {
        while (!isCorrect()) {
            poll((key, value) -> {});
        }
    }

    /** Reads the available output, and passes it to the observer too. */
    void poll(TopicAccess.Receiver observer) throws LoadFailure {
        long before = actual.records();
        reader.poll(POLL_MS, (key, value) -> {
            observer.accept(key, value);
            actual.add(key, value);
        });
        long nowNs = System.nanoTime();
        if (actual.records() > before) {
            firstResultNs = before == 0 ? nowNs : firstResultNs;
            longestGapNs = before == 0 ? 0 : Math.max(longestGapNs, nowNs - lastResultNs);
            lastResultNs = nowNs;
        }
        if (isCancelled.getAsBoolean()) {
            throw new LoadFailure(TopologyDriver.CANCELLED, null);
        }
        // This throws an exception if the application has failed.
        host.runningSinceNs();
        if (!actual.hasUpdates() && actual.records() >= expected.results() && !isCorrect()) {
            throw mismatch("the output is wrong");
        }
        if (nowNs - lastResultNs > TimeUnit.SECONDS.toNanos(MAX_SILENCE_S)) {
            throw mismatch("the run is not complete, and there was no output for " + MAX_SILENCE_S + " s");
        }
    }

    /** Returns true if the output so far has exactly the expected results. */
    boolean isCorrect() {
        return actual.summary().equals(expected);
    }

    /** Stops the application, and checks that it has written nothing that changes the results. */
    void finish() throws LoadFailure {
        host.stop();
        while (!reader.isAtEnd()) {
            poll((key, value) -> {});
        }
        if (!isCorrect()) {
            throw mismatch("the output changed after it was complete");
        }
    }

    private LoadFailure mismatch(String problem) {
        Summary found = actual.summary();
        String contents = found.results() == expected.results() && !isCorrect() ? " with other contents" : "";
        return new LoadFailure(
                problem + ": expected " + expected.results() + " results, but found " + found.results() + contents,
                null);
    }

    /** Returns the longest time between two outputs that became visible one after the other. */
    double longestGapMs() {
        return longestGapNs / 1e6;
    }

    long outputs() {
        return actual.records();
    }

    /** Returns the {@code System.nanoTime()} at which the first output was read, if there was any. */
    OptionalLong firstResultNs() {
        return actual.records() == 0 ? OptionalLong.empty() : OptionalLong.of(firstResultNs);
    }
}
