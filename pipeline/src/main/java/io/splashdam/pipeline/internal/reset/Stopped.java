package io.splashdam.pipeline.internal.reset;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.engine.pipeline.StoredApplication.LocalStores;
import io.splashdam.streams.engine.plan.StartFailure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes sure that some parts of a pipeline do not run while their state is read or changed. Used by one thread. */
public final class Stopped implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reset.class);
    private static final long CHECK_INTERVAL_NS = 200_000_000;

    /** What follows the application id in the transactional id of a thread, or of a member of the group. */
    private static final String THREAD = "-(\\d+(-\\d+)?|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}-\\d+)";

    /** What follows the name of the work in the transactional id of a source that runs in every process. */
    private static final String PROCESS = "(-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})?";

    private final Cluster cluster;
    private final Request request;
    private final List<Part> selected;
    private final Map<String, LocalStores> locked = new HashMap<>();

    public Stopped(Request request, List<Part> selected) {
        this.cluster = request.cluster();
        this.request = request;
        this.selected = selected;
    }

    /** Locks the local stores, and waits for the sessions of instances that were killed. */
    public void await() {
        selected.stream()
                .filter(Part::isApplication)
                .forEach(part -> lock(part).ifPresent(it -> locked.put(part.id(), it)));
        awaitStopped(request.timeout().toMillis());
    }

    /** Waits for the sessions of instances that were killed, but only while they matter. Locks nothing. */
    public void awaitWhile(BooleanSupplier matters) {
        awaitStopped(request.timeout().toMillis(), matters);
    }

    /** Ends the open transactions. Fails if an instance has started meanwhile. */
    public void fence() {
        awaitStopped(0);
        List<String> known = Stream.concat(
                        cluster.admin().groups().keySet().stream(),
                        request.graph().parts(Part::isApplication).stream().map(Part::id))
                .toList();
        cluster.admin().fence(id -> selected.stream().anyMatch(part -> isTransactionOf(part, id, known)));
    }

    /** Runs an action that reads the state, and fails if an application has run meanwhile. */
    public <T> T read(Supplier<T> action) {
        fence();
        Supplier<List<?>> commits = () -> selected.stream()
                .map(part -> cluster.logClient().committedOffsets(part.id()))
                .toList();
        List<?> before = commits.get();
        T result = action.get();
        awaitStopped(0);
        if (!before.equals(commits.get())) {
            throw new PipelineException(
                    Reason.CONFLICT,
                    "one of " + selected.stream().map(Part::key).toList()
                            + " has run while its state was read; try again");
        }
        return result;
    }

    /** Runs an action that changes the state of applications. They refuse to start until it has succeeded. */
    public void change(Set<String> ids, ResetState.Pending pending, Runnable action) {
        ids.forEach(id -> cluster.application(id).setState(pending));
        try {
            // An instance may have started before it could see the marker.
            fence();
            action.run();
            ids.stream().map(locked::get).filter(Objects::nonNull).forEach(LocalStores::delete);
        } catch (RuntimeException e) {
            Reason ofLog = LogAccessFailure.isTimeout(e) ? Reason.UNREACHABLE : Reason.FAILED;
            throw new PipelineException(
                    e instanceof PipelineException own ? own.reason() : ofLog,
                    e.getMessage() + "; the applications cannot start until you repeat " + pending.remedy(),
                    e);
        }
        var done = new ResetState.Done(Instant.now().toString());
        ids.forEach(id -> cluster.application(id).setState(done));
    }

    @Override
    public void close() {
        locked.values().forEach(LocalStores::close);
    }

    /** @param known the ids of all applications and groups */
    private boolean isTransactionOf(Part part, String transactionalId, List<String> known) {
        if (part instanceof PluginDefinition) {
            // An open transaction of any task would hide the offsets behind it.
            return transactionalId.startsWith(work(part) + "-" + request.pipelineId() + "-");
        }
        return !part.isApplication()
                ? transactionalId.matches(Pattern.quote(work(part)) + PROCESS)
                : transactionalId.matches(Pattern.quote(part.id()) + THREAD)
                        // Thread 0 of the application a-1 and thread 1-0 of a have the same id.
                        && known.stream()
                                .noneMatch(other ->
                                        other.length() > part.id().length() && transactionalId.startsWith(other + "-"));
    }

    /** Returns the name under which a part takes part in elections. It is the transactional id of a connector. */
    private String work(Part part) {
        if (part instanceof PluginDefinition) {
            return PluginDefinition.groupOfWorkers(request.pipelineId());
        }
        return switch (part.kind()) {
            case SOURCE -> request.pipelineId() + "-source-" + part.id();
            case APPLICATION -> part.id();
            case SINK -> request.pipelineId() + "-" + part.id() + "-sink";
        };
    }

    private Optional<LocalStores> lock(Part part) {
        Path root = request.stateDirectory(part);
        try {
            return cluster.application(part.id()).lockLocalStores(root);
        } catch (StartFailure e) {
            throw e.kind() == StartFailure.Kind.LOCKED_STATE_DIRECTORY
                    ? new PipelineException(
                            Reason.CONFLICT, part.key() + " is running with its state in " + root + "; stop it first")
                    : new PipelineException(Reason.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private void awaitStopped(long timeoutMs) {
        awaitStopped(timeoutMs, () -> true);
    }

    private void awaitStopped(long timeoutMs, BooleanSupplier matters) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000L;
        List<String> running = running();
        if (!running.isEmpty() && timeoutMs > 0) {
            log.warn("waiting up to {} ms for {} to stop", timeoutMs, running);
        }
        while (!running.isEmpty() && matters.getAsBoolean()) {
            if (System.nanoTime() >= deadlineNs) {
                throw new PipelineException(
                        Reason.CONFLICT,
                        running.get(0) + " is running; stop all its instances;"
                                + " one that was killed counts until its session.timeout.ms has passed");
            }
            LockSupport.parkNanos(CHECK_INTERVAL_NS);
            running = running();
        }
    }

    /** Returns the keys of the parts that are running. */
    public List<String> running() {
        Map<String, Boolean> active = cluster.admin().groups();
        return selected.stream()
                .filter(part -> active.getOrDefault(work(part), false)
                        || active.getOrDefault(work(part) + "-election", false)
                        || cluster.admin().hasMembers(LogClient.presenceGroup(work(part))))
                .map(Part::key)
                .toList();
    }
}
