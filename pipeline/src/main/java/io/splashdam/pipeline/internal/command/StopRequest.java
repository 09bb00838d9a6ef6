package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.runtime.RunSignals;
import io.splashdam.shell.StopSignal;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets SIGTERM and SIGINT stop a run in order. The main thread commits, and ends the process with its own exit code, so that the
 * shutdown hooks of a user's program run afterwards. Thread-safe.
 */
final class StopRequest implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StopRequest.class);
    private static final long STOP_TIMEOUT_S = 55;
    private static final long PROBE_INTERVAL_S = 2;

    private final PipelineDefinition definition;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final RunSignals signals = new RunSignals();

    private final StopSignal signal;

    StopRequest(PipelineDefinition definition) {
        this.definition = definition;
        this.signal = StopSignal.withExitCode(this::onSignal);
    }

    /** Returns the signals for the run that is to be stopped. */
    RunSignals signals() {
        return signals;
    }

    private void onSignal(int exitCode) {
        signals.requestStop();
        try {
            if (!awaitStopped()) {
                System.exit(exitCode);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Gives up early without a broker, because nothing can be committed then. A single probe may fail by chance. */
    private boolean awaitStopped() throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_TIMEOUT_S);
        while (!stopped.await(PROBE_INTERVAL_S, TimeUnit.SECONDS) && System.nanoTime() - deadlineNs < 0) {
            if (definition.settings().embedded() == null && Stream.of(1, 2).noneMatch(attempt -> isReachable())) {
                log.warn(
                        "Stopping without a commit, because no broker responds. The next run continues from the last commit");
                break;
            }
        }
        return stopped.getCount() == 0;
    }

    private boolean isReachable() {
        String bootstrap = String.valueOf(definition.settings().bootstrap());
        try (LogClient probe = LogConnection.to(bootstrap, Map.of())
                .unwrap(LogClient.class)
                .withSettings(definition.clientSettings())) {
            return probe.isReachable();
        } catch (LogAccessFailure e) {
            return false;
        }
    }

    @Override
    public void close() {
        stopped.countDown();
        signal.close();
    }
}
