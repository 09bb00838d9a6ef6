package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.console.Health;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.pipeline.ManagedApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a process wait until no process of its pipeline runs with other parts or stages, and shows that in the probes.
 * The thread that starts the pipeline waits. Any thread may call the other methods.
 */
final class Rollout implements AutoCloseable {
    /** How long a bounded run waits for the sessions of processes that were killed, as in a reset. */
    private static final Duration TIMEOUT_OF_RUN = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(Rollout.class);

    private final PipelineInstance instance;
    private final String id;
    private final ManagedApplication.Version version;

    /** @param code returns a hash of the functions and settings of the parts */
    Rollout(PipelineInstance instance, Supplier<String> code, Runnable onChange) {
        PartGraph parts = instance.definition().graph();
        this.instance = instance;
        this.id = parts.id();
        this.version = ManagedApplication.versionOf(
                instance.logClient(), id, describe(parts), instance.apps(), code, onChange);
    }

    private static String describe(PartGraph parts) {
        return parts.parts().stream()
                .map(part -> part.key() + " " + new TreeSet<>(part.inputs()) + " " + new TreeSet<>(part.outputs()))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    /**
     * Returns when this process may start. A service waits without a limit, unless it could never replace the other version.
     *
     * @return true if another version has run meanwhile
     */
    boolean awaitTurn(boolean isService) throws InterruptedException {
        instance.connectors().sites().show(id, this::health);
        long deadlineNs = System.nanoTime() + TIMEOUT_OF_RUN.toNanos();
        boolean hasWaited = false;
        while (!version.tryToEnter()) {
            if (version.isTaken() && !hasWaited) {
                hasWaited = true;
                if (isService) {
                    new StartChecks(instance).checkEarly();
                }
                version.showWait();
            }
            if (version.isTaken() && !isService && System.nanoTime() - deadlineNs >= 0) {
                throw new PipelineException(
                        Reason.CONFLICT,
                        "Another version of pipeline " + id + " is running; stop all its processes;"
                                + " one that was killed counts until its session.timeout.ms has passed");
            }
            var _ = instance.await(() -> false, version.pause());
        }
        return hasWaited;
    }

    /** A process that waits is ready, so that a rollout goes on to stop the other version. */
    private Health health() {
        String wait = version.waitReason();
        if (!wait.isEmpty()) {
            return new Health("WAITING", false, true, List.of(wait), Map.of());
        }
        int count = version.codeCount();
        List<String> problems = count < 2
                ? List.of()
                : List.of("The processes run " + count + " versions of the code, so each record meets one of them");
        return new Health("MIXED", false, instance.hasOpened(), problems, Map.of());
    }

    /** Called when the parts of this process have stopped without a failure, and before {@link #close}. */
    void handOver() {
        try {
            if (version.hasSuccessor()) {
                new Handover(instance).run();
            }
        } catch (RuntimeException e) {
            log.warn(
                    "Pipeline {} has not finished the records that are under way, so the next version may refuse to take over: {}",
                    id,
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Nullable
    PipelineException failure() {
        LogAccessFailure failure = version.failure();
        return failure == null ? null : Failures.ofApplication("", failure);
    }

    @Override
    public void close() {
        version.close();
    }
}
