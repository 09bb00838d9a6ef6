package io.splashdam.console.errors;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.console.RemoteCluster;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.http.User;
import io.splashdam.console.http.Waiting;
import io.splashdam.console.messages.Content;
import io.splashdam.console.read.ClientTopics;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.Topics;
import io.splashdam.console.read.UnavailableException;
import io.splashdam.console.schemas.Schemas;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Check;
import io.splashdam.console.watch.Finding;
import io.splashdam.console.watch.Monitor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** Serves the routes for dead letters, and reports open ones as findings. Thread-safe. */
public final class ErrorsApi implements Check, AutoCloseable {
    private static final RepeatLog log = RepeatLog.of(ErrorsApi.class);
    private static final long CHECK_MS = 10;
    private static final long REQUEST_MS = 200;
    private static final long MAX_WAIT_MS = 1_000;

    private final Readers readers;
    private final Monitor monitor;
    private final Schemas schemas;
    private final DeadLetters letters;

    /** Reads for the check, which must not wait for a disk or another node. */
    private final ThreadPoolExecutor background =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
                Thread thread = new Thread(task, "splashdam-console-errors");
                thread.setDaemon(true);
                return thread;
            });

    private CompletableFuture<?> refresh = CompletableFuture.completedFuture(null);

    record Errors(List<TopicErrors> topics, String problem) {}

    /** Describes who is affected by new records in a topic. The user may not see the hidden groups. */
    record Audience(List<String> groups, int hiddenGroups, boolean compacted) {}

    /** Serves the dead letters of all topics of a broker's cluster. */
    public ErrorsApi(Broker broker, Readers readers, Monitor monitor, Schemas schemas) {
        this(new BrokerLetters(broker, readers), readers, monitor, schemas);
    }

    /** Serves the dead letters of one pipeline. The topics must be those of {@link #topicsOf}. */
    public ErrorsApi(RemoteCluster cluster, ClientTopics topics, Monitor monitor, Schemas schemas) {
        this(new PipelineLetters(cluster, topics), new Readers(topics), monitor, schemas);
    }

    private ErrorsApi(LetterLog letterLog, Readers readers, Monitor monitor, Schemas schemas) {
        this.readers = readers;
        this.monitor = monitor;
        this.schemas = schemas;
        letters = new DeadLetters(letterLog, readers);
    }

    /** Returns the topics that the dead letters of a pipeline can need. */
    public static ClientTopics topicsOf(RemoteCluster cluster) {
        return new ClientTopics(cluster.clientSettings(), topic -> PipelineLetters.isVisible(cluster, topic));
    }

    public void addTo(Routes routes) {
        routes.get("errors", this::list);
        routes.get("topics/{topic}/audience", this::audience);
        routes.change("errors/{topic}/replay", call -> readers.inTurn(call.user(), () -> handle(call, true)));
        routes.change("errors/{topic}/dismiss", call -> readers.inTurn(call.user(), () -> handle(call, false)));
    }

    @Override
    public List<Finding> findings(Snapshot snapshot) {
        var _ = refresh(snapshot, CHECK_MS);
        return letters.summaries()
                .filter(topic -> topic.count() > 0)
                .map(TopicErrors::finding)
                .toList();
    }

    /** Starts a refresh unless one is running. Synchronized, because requests and the monitor call it. */
    private synchronized CompletableFuture<?> refresh(Snapshot snapshot, long maxMs) {
        if (refresh.isDone() && !background.isShutdown()) {
            refresh = CompletableFuture.runAsync(() -> letters.refresh(snapshot, maxMs), background)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            log.error("The console could not read the dead letters", failure);
                        }
                    });
        }
        return refresh;
    }

    private Errors list(Call call) {
        letters.prefer(call.user());
        Snapshot snapshot = monitor.snapshot();
        // A running refresh may have an older snapshot, and less time.
        Waiting.atMost(MAX_WAIT_MS, List.of(refresh(snapshot, 0)));
        CompletableFuture<?> own = refresh(snapshot, REQUEST_MS);
        Waiting.atMost(MAX_WAIT_MS, List.of(own));
        return new Errors(
                letters.summaries()
                        .filter(each -> call.user().allows(AclOperation.READ, ResourceType.TOPIC, each.topic()))
                        .toList(),
                own.isDone() && !own.isCompletedExceptionally() ? letters.problem() : "The list may be out of date.");
    }

    private Audience audience(Call call) {
        TopicImage image = readers.topic(call.user(), AclOperation.WRITE, call.path("topic"));
        String topic = image.name();
        Snapshot snapshot = monitor.snapshot();
        List<String> all = Stream.concat(
                        snapshot.groups().values().stream()
                                .filter(group -> group.readings().stream()
                                        .anyMatch(each -> each.topic().equals(topic)))
                                .map(GroupState::id),
                        snapshot.applications().values().stream()
                                .filter(app -> app.inputs().stream()
                                        .anyMatch(each -> each.topic().equals(topic)))
                                .map(ApplicationState::id))
                .distinct()
                .toList();
        List<String> visible = all.stream()
                .filter(id -> call.user().allows(Permission.ofGroup(id)))
                .toList();
        return new Audience(
                visible,
                all.size() - visible.size(),
                readers.topics().limits(image).isCompacted());
    }

    private Handled handle(Call call, boolean isReplay) {
        User user = call.user();
        TopicImage topic = readers.topic(user, AclOperation.READ, call.path("topic"));
        if (!isReplay) {
            // A dismissal hides the letters from all users.
            user.require(AclOperation.WRITE, ResourceType.TOPIC, topic.name());
        }
        Selection selection = call.body(Selection.class);
        selection.check(topic);
        EventLine event = EventLine.of(isReplay ? "dead_letters.replayed" : "dead_letters.dismissed")
                .with("topic", topic.name());
        try {
            Handled handled = letters.handle(
                    topic,
                    selection,
                    cause -> isReplay ? Optional.of(replay(user, topic, cause, selection, event)) : Optional.empty());
            if (handled.count() > 0) {
                user.audit(event.with("count", handled.count()).with("edited", selection.value() != null));
            }
            return handled;
        } catch (UnavailableException e) {
            throw Refusal.unavailable("A topic cannot be read: " + e.reason() + ".");
        } catch (KafkaException | CompletionException e) {
            user.audit(event.with("count", "unknown"));
            throw Refusal.unavailable("The transaction has failed, and can safely be repeated: "
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        }
    }

    private Replay replay(User user, TopicImage source, Cause cause, Selection selection, EventLine event) {
        Topics topics = readers.topics();
        TopicReader reader = readers.open(user, source);
        if (!cause.obstacle().isEmpty()) {
            throw Refusal.conflict(cause.obstacle());
        }
        String target = cause.step().isEmpty() ? cause.topic() : cause.step() + StepReplay.TOPIC_SUFFIX;
        user.admit(QuotaType.PRODUCE, 0);
        event.with("to", target);
        user.require(AclOperation.WRITE, ResourceType.TOPIC, target);
        if (cause.step().isEmpty()) {
            Content.Input.requireFit(selection.value(), schemas, target + "-value");
            return new TopicReplay(topics, user, reader, durable(user, target), selection);
        }
        if (cause.step().endsWith(ApplicationReplay.STEP_SUFFIX)) {
            // The application has created this topic for its first letter, and a reset deletes it.
            if (topics.find(target) == null) {
                throw Refusal.conflict(StepReplay.RESET);
            }
            if (!cause.topic().isEmpty() && user.allows(Permission.ofTopic(cause.topic()))) {
                Content.Input.requireFit(selection.value(), schemas, cause.topic() + "-value");
            }
            return new ApplicationReplay(topics, user, reader, durable(user, target), selection, source);
        }
        TopicImage changelog = StepReplay.changelogOf(cause.step(), readers);
        user.require(AclOperation.READ, ResourceType.TOPIC, target);
        if (topics.find(target) == null
                && !user.allows(AclOperation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            user.require(AclOperation.CREATE, ResourceType.TOPIC, target);
        }
        topics.createIfAbsent(target, StepReplay.SETTINGS);
        return new StepReplay(topics, user, reader, durable(user, target), selection, changelog);
    }

    /** Requires READ, because the comparison with a forged letter would reveal the content of a record. */
    private TopicImage durable(User user, String name) {
        TopicImage target = readers.topic(user, AclOperation.READ, name);
        if (readers.topics().limits(target).isUnforced()) {
            throw Refusal.conflict("The topic " + target.name()
                    + " has durability=os, so a power failure could lose a record that counts as replayed;"
                    + " set durability=fsync for the replay.");
        }
        return target;
    }

    @Override
    public synchronized void close() {
        background.shutdown();
    }
}
