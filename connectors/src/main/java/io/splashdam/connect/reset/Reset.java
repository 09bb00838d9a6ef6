package io.splashdam.connect.reset;

import com.fasterxml.jackson.databind.node.TextNode;
import io.splashdam.connect.PipelineException;
import io.splashdam.connect.PipelineException.Reason;
import io.splashdam.connect.plugin.PluginDefinition;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.plan.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans and executes a reset. Each step can be repeated.
 *
 * <pre>
 *   stopped? ─► mark as pending ─► fence ─► delete topics ─► create ─► offsets ─► local state ─► mark as done
 *                     └───────────────── the applications refuse to start ─────────────────────────┘
 * </pre>
 */
public final class Reset {
    private static final Logger log = LoggerFactory.getLogger(Reset.class);
    private static final long CHECK_INTERVAL_NS = 200_000_000;

    /** What follows the application id in the transactional id of a thread, or of a member of the group. */
    private static final String THREAD = "-(\\d+(-\\d+)?|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}-\\d+)";

    private final Cluster cluster;
    private final Request request;
    private final List<ResetStage> stages;
    private final Journal interrupted = Journal.empty();
    private final Scope scope;

    private Reset(Cluster cluster, Request request, List<ResetStage> stages) {
        this.cluster = cluster;
        this.request = request;
        this.stages = stages;
        Set<String> topics = cluster.topics();
        Stream.concat(
                        Stream.of(request.pipelineId()),
                        stages.stream()
                                .filter(stage -> stage.application() != null)
                                .map(ResetStage::id))
                .map(ResetMarker::topicOf)
                .filter(topics::contains)
                .distinct()
                .forEach(topic -> interrupted.addPending(cluster.values(topic).getOrDefault(ResetMarker.KEY, "")));
        for (String topic : request.options().emptied) {
            if (!topics.contains(topic)
                    && !interrupted.emptied().containsKey(topic)
                    && interrupted.deleted().values().stream().noneMatch(own -> own.contains(topic))) {
                throw new PipelineException(
                        Reason.NOT_FOUND, "--empty-topic " + topic + ": there is no such topic; check the name");
            }
        }
        for (String topic : request.options().kept) {
            if (!topics.contains(topic)) {
                throw new PipelineException(
                        Reason.NOT_FOUND, "--keep-topic " + topic + ": there is no such topic; check the name");
            }
        }
        this.scope = scope();
    }

    /** Executes a reset, or only plans it. */
    public static ResetReport run(LogClient logClient, Request request, List<ResetStage> stages) {
        Reset reset = new Reset(new Cluster(logClient), request, stages);
        ResetOptions options = request.options();
        Plan plan = options.isDryRun ? reset.plan() : reset.execute(options.timeout.toMillis());
        return new ResetReport(List.copyOf(plan.steps()), List.copyOf(plan.notes()), plan.changesAnything());
    }

    /** A reset that has not finished is completed, even if the user now asks for less. */
    private Scope scope() {
        Set<String> emptied = new TreeSet<>(request.options().emptied);
        emptied.addAll(interrupted.emptied().keySet());
        if (request.options().rereadsSources) {
            stages.stream()
                    .filter(stage -> stage.kind() == StageKind.SOURCE)
                    .forEach(source -> emptied.addAll(source.writes()));
        }
        for (String topic : request.options().kept) {
            if (emptied.contains(topic)) {
                throw new PipelineException(
                        Reason.INVALID,
                        "--keep-topic " + topic
                                + ": another option or an unfinished reset empties it; remove the option");
            }
        }
        List<String> ids =
                request.options().applications.stream().map(request.idOf()).toList();
        List<ResetStage> selected = stages.stream()
                .filter(stage -> stage.application() != null)
                .filter(stage -> ids.isEmpty()
                        || ids.contains(stage.id())
                        || interrupted.deleted().containsKey(stage.id()))
                .toList();
        return new Scope(stages, selected, emptied, request.options().kept);
    }

    /** Returns what {@link #execute} would do. */
    private Plan plan() {
        Plan plan = new Planner(cluster, scope, request, interrupted).plan();
        running().forEach(name -> plan.notes().add(name + " is running; stop it before the reset"));
        return plan;
    }

    /**
     * Executes the reset, and returns what it has done.
     *
     * @param timeoutMs how long to wait for the sessions of instances that were killed
     */
    private Plan execute(long timeoutMs) {
        List<StateDirectory> locked = new ArrayList<>();
        try {
            scope.applications().forEach(stage -> lock(stage).ifPresent(locked::add));
            awaitStopped(timeoutMs);
            Plan plan = new Planner(cluster, scope, request, interrupted).plan();
            // Without applications, the progress is recorded under the id of the pipeline.
            Set<String> marked = plan.offsets().isEmpty()
                    ? Set.of(request.pipelineId())
                    : plan.offsets().keySet();
            if (plan.changesAnything()) {
                cluster.mark(marked, plan.journal().asPending());
                change(plan, locked);
                cluster.mark(marked, ResetMarker.DONE + Instant.now());
            }
            return plan;
        } finally {
            locked.forEach(StateDirectory::close);
        }
    }

    private void change(Plan plan, List<StateDirectory> locked) {
        try {
            // An instance may have started before it could see the marker.
            awaitStopped(0);
            List<String> known = Stream.concat(
                            cluster.admin().groups().keySet().stream(),
                            stages.stream()
                                    .filter(stage -> stage.application() != null)
                                    .map(ResetStage::id))
                    .toList();
            cluster.admin().fence(id -> scope.reset().stream().anyMatch(stage -> isTransactionOf(stage, id, known)));
            scope.reset().stream()
                    .flatMap(stage -> Stream.ofNullable(stage.plugin()))
                    .filter(PluginDefinition::isSource)
                    .forEach(this::deleteOffsets);
            Set<String> deleted = new TreeSet<>(plan.journal().emptied().keySet());
            plan.journal().deleted().values().forEach(deleted::addAll);
            deleted.retainAll(cluster.topics());
            LogAdmin admin = cluster.admin();
            admin.deleteTopics(deleted);
            plan.journal()
                    .emptied()
                    .forEach((name, it) ->
                            admin.createTopic(name, it.partitions(), it.replicationFactor(), it.config()));
            plan.offsets().forEach((group, offsets) -> {
                if (!offsets.isEmpty()) {
                    admin.setOffsets(group, offsets, ResetMarker.OFFSET_METADATA);
                }
            });
            locked.forEach(StateDirectory::clean);
        } catch (RuntimeException e) {
            Reason ofLog = LogAccessFailure.isTimeout(e) ? Reason.UNREACHABLE : Reason.FAILED;
            throw new PipelineException(
                    e instanceof PipelineException own ? own.reason() : ofLog,
                    e.getMessage() + "; the applications cannot start until the reset has been repeated",
                    e);
        }
    }

    /** The keys of Kafka Connect's offsets are JSON arrays that begin with the name of the connector. */
    private void deleteOffsets(PluginDefinition source) {
        String prefix = "[" + new TextNode(source.connector()) + ",";
        Stream.of(
                        PluginDefinition.groupOfWorkers(source.pipeline()) + "-offsets",
                        source.config().getOrDefault("offsets.storage.topic", ""))
                .filter(cluster.topics()::contains)
                .forEach(topic -> cluster.deleteKeys(topic, key -> key.startsWith(prefix)));
    }

    /** @param known the ids of all applications and groups */
    private boolean isTransactionOf(ResetStage stage, String transactionalId, List<String> known) {
        if (stage.plugin() != null) {
            // An open transaction of any task would hide the offsets behind it.
            return transactionalId.startsWith(work(stage) + "-" + request.pipelineId() + "-");
        }
        return stage.application() == null
                ? transactionalId.equals(work(stage))
                : transactionalId.matches(Pattern.quote(stage.id()) + THREAD)
                        // Thread 0 of the application a-1 and thread 1-0 of a have the same id.
                        && known.stream()
                                .noneMatch(other -> other.length() > stage.id().length()
                                        && transactionalId.startsWith(other + "-"));
    }

    /** Returns the name under which a stage takes part in elections. It is the transactional id of a connector. */
    private String work(ResetStage stage) {
        if (stage.plugin() != null) {
            return PluginDefinition.groupOfWorkers(request.pipelineId());
        }
        return switch (stage.kind()) {
            case SOURCE -> request.pipelineId() + "-source-" + stage.id();
            case APPLICATION -> stage.id();
            case SINK -> request.pipelineId() + "-" + stage.id() + "-sink";
        };
    }

    private static Optional<StateDirectory> lock(ResetStage stage) {
        Path root = Objects.requireNonNull(stage.application()).stateDirectory();
        try {
            return Files.isDirectory(root.resolve(stage.id()))
                    ? Optional.of(StateDirectory.open(root, stage.id()))
                    : Optional.empty();
        } catch (StartFailure e) {
            throw e.kind() == StartFailure.Kind.LOCKED_STATE_DIRECTORY
                    ? new PipelineException(
                            Reason.CONFLICT, stage + " is running with its state in " + root + "; stop it first")
                    : new PipelineException(Reason.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private void awaitStopped(long timeoutMs) {
        long deadlineNs = System.nanoTime() + timeoutMs * 1_000_000L;
        List<ResetStage> running = running();
        if (!running.isEmpty() && timeoutMs > 0) {
            log.warn("waiting up to {} ms for {} to stop", timeoutMs, running);
        }
        while (!running.isEmpty()) {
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

    private List<ResetStage> running() {
        Map<String, Boolean> active = cluster.admin().groups();
        return scope.reset().stream()
                .filter(stage -> active.getOrDefault(work(stage), false)
                        || active.getOrDefault(work(stage) + "-election", false)
                        || cluster.admin().hasMembers(LogClient.presenceGroup(work(stage))))
                .toList();
    }
}
