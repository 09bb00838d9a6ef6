package io.splashdam.pipeline.internal.pause;

import io.splashdam.broker.console.PauseControl;
import io.splashdam.broker.console.PauseReport;
import io.splashdam.broker.failure.EscapingLogger;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelinePlan;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.remedy.ChangedCode;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.pipeline.internal.task.ConnectorSupervisor;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Supervision;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Supervises the parts of a pipeline in this process, and knows the pauses of the others. Thread-safe. The lock is not held while the log is used.
 *
 * <p>In a service, a thread of its own retries temporary failures, and exchanges pauses with the other processes.
 */
public final class PausedParts implements PauseControl, ConnectorSupervisor, AutoCloseable {
    private static final Logger log = EscapingLogger.of(PausedParts.class);
    private static final long CHECK_MS = 1_000;

    private final PartGraph parts;
    private final String pipelineId;
    private final SkipLog skips;
    private final PauseLog pauseLog;

    /** Finds the text of the key {@code skip} in an error. */
    private final @Nullable Pattern skippedErrors;

    private final InstantSource clock;
    private final Map<String, SupervisedPart> connectors = new ConcurrentHashMap<>();
    private final Map<String, Pause> pauses = new TreeMap<>();
    private final List<RecordFailure> recordFailures = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread checker;
    private volatile boolean isService;
    private volatile boolean isOpen;
    private volatile ChangedCode changedCode = ChangedCode.NONE;

    /** @param skip the text in the errors of the records that are skipped, or null */
    public PausedParts(PartGraph parts, LogClient logClient, @Nullable String skip, InstantSource clock) {
        this.parts = parts;
        this.pipelineId = parts.id();
        var records = new PipelineRecords(logClient, pipelineId);
        this.skips = new SkipLog(logClient, records);
        this.pauseLog = new PauseLog(records, this::here, this::resumeHere);
        this.skippedErrors = skip == null ? null : asWholeWords(skip.strip());
        this.clock = clock;
        this.checker = new Thread(this::checkUntilClosed, pipelineId + "-paused-parts");
        checker.setDaemon(true);
    }

    /** The text {@code line 17} must not find line 170. */
    private static Pattern asWholeWords(String text) {
        String boundary = "(?:(?<!\\w)|(?!\\w))";
        return Pattern.compile(boundary + Pattern.quote(text) + boundary);
    }

    /** Declares whether a user can resume failed parts. Must be called before the parts are added, and may be revoked. */
    public void setService(boolean isOn) {
        isService = isOn;
    }

    @Override
    public boolean isService() {
        return isService;
    }

    /** Sets what follows the advice to recalculate in the message of a pause. */
    public void setChangedCode(ChangedCode found) {
        changedCode = found;
    }

    /** Supervises an application that has not started. */
    public void add(PipelineApplication app, Supervision supervision) {
        var part = new SupervisedPart.Application(app.toString(), deadLetterTopic(app.deadLetterTopic()), supervision);
        boolean hasStores = app.outline().hasStores();
        supervision.setSupervisor(
                (failure, record) -> onFailure(part, failure, record),
                isService && hasStores,
                () -> skips.createTopic(part.deadLetterTopic()));
    }

    /** Supervises a connector that has not started. */
    public void add(ConnectorDefinition connector, ConnectRunner runner) {
        String topic = deadLetterTopic(connector.deadLetterTopic());
        connectors.put(
                connector.name(), new SupervisedPart.Connector(connector.toString(), topic, connector.name(), runner));
        runner.failures().setSupervisor(this);
    }

    private String deadLetterTopic(@Nullable String own) {
        return Objects.requireNonNullElse(own, defaultDeadLetterTopic(pipelineId));
    }

    /** Returns the topic for the skipped records of parts without a dead letter topic of their own. */
    public static String defaultDeadLetterTopic(String pipelineId) {
        return pipelineId + "-dead-letters";
    }

    /** Begins the exchange with the other processes of a service. Called when the checks of its start have passed. */
    public void start() {
        if (isService) {
            checker.start();
        }
    }

    /** Lets later failures of a service pause their parts. Until then, only the failure of a record in an application does so. */
    public void onOpen() {
        isOpen = true;
    }

    // ---------------------------------------------------------------- called by the threads of the parts

    private boolean onFailure(SupervisedPart part, Throwable failure, @Nullable FailedRecord record) {
        if (record != null && isAllowed(part, record, describe(failure), FailedRecord.isUnreadable(failure))) {
            part.allowSkip(record);
            return true;
        }
        // The stored calls of mapAsync begin with their tasks, so a record can fail before all parts are open.
        boolean pauses = isService && (isOpen || record != null);
        if (pauses) {
            pause(part, describe(failure), failure, record, TemporaryFailures.includes(failure));
        }
        return pauses;
    }

    /** Adds the line that has thrown the exception, unless it belongs to the JDK or to the engine. */
    private static String describe(Throwable failure) {
        boolean isError = failure instanceof Error;
        Throwable thrown = isError ? failure : Objects.requireNonNullElse(failure.getCause(), failure);
        String line = Stream.of(thrown.getStackTrace())
                .filter(frame -> frame.getModuleName() == null && frame.getLineNumber() > 0)
                .findFirst()
                .filter(frame -> !frame.getClassName().startsWith(KafkaStreams.class.getPackageName()))
                .map(frame -> " (at " + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .orElse("");
        return (isError ? failure.toString() : failure.getMessage()) + line;
    }

    /** If the log cannot be used, the part pauses, and finds the decision when it tries again. */
    private boolean isAllowed(SupervisedPart part, FailedRecord record, String error, boolean isUnreadable) {
        try {
            if (skippedErrors != null && skippedErrors.matcher(error).find()) {
                skips.allow(part.name(), part.deadLetterTopic(), record, error);
                return true;
            }
            if (skips.allows(part, record)) {
                return true;
            }
        } catch (RuntimeException e) {
            log.debug("The skips of {} cannot be used", part.name(), e);
        }
        if (!isService || !isOpen) {
            recordFailures.add(RecordFailure.of(part, record, error, isUnreadable));
        }
        return false;
    }

    @Override
    public boolean pausesOnFailure(String connector) {
        return isService && isOpen && connectors.containsKey(connector);
    }

    @Override
    public @Nullable String deadLetterTopic(String connector, FailedRecord record, String error) {
        SupervisedPart part = connectors.get(connector);
        return part != null && isAllowed(part, record, error, false) ? part.deadLetterTopic() : null;
    }

    @Override
    public void onPaused(String connector, String error, Throwable failure, @Nullable FailedRecord record) {
        pause(Objects.requireNonNull(connectors.get(connector)), error, failure, record, false);
    }

    @Override
    public synchronized void onRestarted(String connector) {
        Optional.ofNullable(connectors.get(connector)).ifPresent(part -> pauses.remove(part.name()));
    }

    private synchronized void pause(
            SupervisedPart part, String error, Throwable failure, @Nullable FailedRecord record, boolean isTemporary) {
        Pause earlier = pauses.get(part.name());
        if (earlier != null && !earlier.isAttempting()) {
            // Another thread of the part has failed first. This failure is repeated when the part continues.
            return;
        }
        long nowMs = clock.millis();
        boolean isRepeated = earlier != null && isTemporary;
        long sinceMs = earlier != null && isRepeated ? earlier.sinceMs() : nowMs;
        String cause = ChangedCode.concerns(failure) ? changedCode.addTo(error) : error;
        var pause = new Pause(part, cause, failure, record, isTemporary, sinceMs, nowMs, false);
        pauses.put(part.name(), pause);
        part.pause(cause);
        if (!isRepeated) {
            report(pause);
        }
    }

    private void report(Pause pause) {
        String line = pause.part().name() + " is paused: " + pause.cause().replaceFirst("\\.$", "") + ". "
                + pause.remedy(parts, changedCode) + ".";
        if (pause.record() != null || pause.failure() instanceof IOException) {
            log.error(line);
            log.debug("The stack of this failure", pause.failure());
        } else {
            log.error(line, pause.failure());
        }
    }

    // ---------------------------------------------------------------- called by users

    @Override
    public List<PauseReport> pauses() {
        return everywhere().entrySet().stream()
                .map(each -> each.getValue().report(pipelineId, each.getKey()))
                .toList();
    }

    /** Returns the pauses of all processes, by part. A pause of this process takes precedence. */
    private Map<String, PauseLog.Entry> everywhere() {
        Map<String, PauseLog.Entry> all = new TreeMap<>(pauseLog.elsewhere());
        all.putAll(here());
        return all;
    }

    private synchronized Map<String, PauseLog.Entry> here() {
        return pauses.values().stream()
                .collect(Collectors.toMap(pause -> pause.part().name(), Pause::entry));
    }

    /** Returns the failure of the record that a message names, if a user could have allowed that record to be skipped. */
    public Optional<RecordFailure> recordFailureIn(String message) {
        return recordFailures.stream()
                .filter(failure ->
                        asWholeWords(failure.place()).matcher(message).find())
                .findFirst();
    }

    /** Returns the skips that users have allowed, also in other processes. */
    public List<PipelinePlan.Skip> skips() {
        return skips.all();
    }

    /** Returns the failure of the first part that waits for a user, in any process, or null. */
    public synchronized @Nullable PipelineException failure() {
        return pauses().stream()
                .filter(report -> !report.isRetrying())
                .map(this::failureOf)
                .findFirst()
                .orElse(null);
    }

    private PipelineException failureOf(PauseReport report) {
        Pause own = pauses.get(report.part());
        return own == null
                ? new PipelineException(Reason.FAILED, pausedElsewhere(report))
                : new PipelineException(Reason.FAILED, report.part() + ": " + report.cause(), own.failure());
    }

    private static String pausedElsewhere(PauseReport report) {
        return report.part() + " is paused in another process (" + report.process() + "): " + report.cause();
    }

    @Override
    public boolean resume(String part) {
        boolean isPaused = everywhere().containsKey(part);
        if (isPaused) {
            pauseLog.resume(part);
        }
        return isPaused;
    }

    @Override
    public boolean skip(String part, String recordName) {
        PauseLog.Entry pause = everywhere().get(part);
        FailedRecord record = pause == null ? null : pause.record();
        if (pause == null || record == null || !pause.recordName().equals(recordName)) {
            return false;
        }
        // A paused sink looks for the decision before it writes. In other parts, the record fails once more.
        skips.allow(part, pause.deadLetterTopic(), record, pause.cause());
        pauseLog.resume(part);
        return true;
    }

    private synchronized void resumeHere(String part) {
        Pause pause = pauses.remove(part);
        if (pause != null) {
            log.info("{} continues from its last commit", part);
            pause.part().hideCause();
            pause.part().resume();
        }
    }

    // ---------------------------------------------------------------- the thread

    private void checkUntilClosed() {
        try {
            do {
                retry();
                useLog(this::exchange);
            } while (!closed.await(CHECK_MS, TimeUnit.MILLISECONDS));
            useLog(pauseLog::leave);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void useLog(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            log.debug("The pauses of pipeline {} cannot be exchanged", pipelineId, e);
        }
    }

    private void exchange() {
        Set<String> known = pauseLog.elsewhere().keySet();
        pauseLog.exchange();
        pauseLog.elsewhere().forEach((part, pause) -> {
            if (!known.contains(part)) {
                log.warn(pausedElsewhere(pause.report(pipelineId, part)));
            }
        });
    }

    private synchronized void retry() {
        long nowMs = clock.millis();
        for (Pause pause : List.copyOf(pauses.values())) {
            SupervisedPart part = pause.part();
            if (pause.isOver(nowMs)) {
                log.info("{} works again", part.name());
                pauses.remove(part.name());
                part.hideCause();
            } else if (pause.isDue(nowMs)) {
                pauses.put(part.name(), pause.attempting());
                part.resume();
            }
        }
    }

    /** Waits briefly for the thread, which would open the connections of the log client again. */
    @Override
    public void close() {
        closed.countDown();
        try {
            checker.join(CHECK_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
