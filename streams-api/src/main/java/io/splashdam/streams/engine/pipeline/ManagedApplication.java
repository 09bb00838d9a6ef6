package io.splashdam.streams.engine.pipeline;

import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.LookReport;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.CatchUp;
import io.splashdam.streams.engine.app.ContinuedCatchUp;
import io.splashdam.streams.engine.app.InstanceReporter;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.app.StartPreview;
import io.splashdam.streams.engine.app.Supervision;
import io.splashdam.streams.engine.changes.Rescaling;
import io.splashdam.streams.engine.changes.StateReader;
import io.splashdam.streams.engine.commit.OpenCallsCheck;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.serde.RegistryBinding;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Gives a pipeline the control over an application that {@link KafkaStreams} does not offer. Thread-safe. */
public final class ManagedApplication {
    private final KafkaStreams streams;

    private final Lifecycle lifecycle;

    /** Says what follows a wait for the application. */
    public enum Goal {
        /** The input continues. */
        PRESENT(CatchUp.Goal.PRESENT),
        /** The input has ended for this run, and the windows stay open. */
        END(CatchUp.Goal.END_KEEPING_WINDOWS),
        /** The input has ended, and windows are closed next. */
        CLOSED_WINDOWS(CatchUp.Goal.END);

        private final CatchUp.Goal ofEngine;

        Goal(CatchUp.Goal ofEngine) {
            this.ofEngine = ofEngine;
        }
    }

    /** Waits until the application has processed the records that its topics have. Owned by one thread. */
    public interface Progress {
        /** Returns false on timeout. The next call then continues the same wait. */
        boolean await(Duration timeout) throws InterruptedException;
    }

    /** Lets only one version of a pipeline run at a time. One thread calls {@link #tryToEnter}, and any thread the other methods. */
    public interface Version extends AutoCloseable {
        /**
         * Returns true if this process may start its parts. Otherwise, the call has to be repeated after a {@link #pause}.
         *
         * @throws LogAccessFailure if the pipeline runs in the process of its broker, and this is another process
         */
        boolean tryToEnter();

        /** Returns true if the last attempt has found another version. */
        boolean isTaken();

        /** Returns the time until the next attempt. */
        Duration pause();

        /** Says in the log, in the probes and to the running version that this process waits, until it has entered. */
        void showWait();

        /** Returns the text of {@link #showWait}, or an empty text. */
        String waitReason();

        /** Returns true if this process has entered, and a process of another version waits. */
        boolean hasSuccessor();

        /** Returns the number of different hashes of the code among the running processes. It is 0 if that is unknown. */
        int codeCount();

        /** Returns a failure if another version has taken over while this process was cut off from the cluster, and otherwise null. */
        @Nullable
        LogAccessFailure failure();

        /** Lets another version start, unless further processes run this one. */
        @Override
        void close();
    }

    private ManagedApplication(KafkaStreams streams) {
        this.streams = streams;
        this.lifecycle = streams.unwrap(Lifecycle.class);
    }

    /**
     * Lets applications that have not started keep one order through the topics between them.
     *
     * @param onChange is called after each change of an application's state. It must not block
     */
    public static List<ManagedApplication> connect(List<KafkaStreams> pipeline, Runnable onChange) {
        List<ManagedApplication> all =
                pipeline.stream().map(ManagedApplication::new).toList();
        Lifecycle.connect(all.stream().map(app -> app.lifecycle).toList());
        all.forEach(app -> app.lifecycle.onChange(onChange));
        return all;
    }

    /**
     * Returns the version of a pipeline, which has not entered.
     *
     * @param parts describes the sources, applications and sinks, and their topics
     * @param code returns a hash of the functions and settings, which may differ between processes of one version
     * @param onRefused is called by another thread if there may be a {@link Version#failure}
     */
    public static Version versionOf(
            LogClient logClient,
            String pipelineId,
            String parts,
            List<ManagedApplication> apps,
            Supplier<String> code,
            Runnable onRefused) {
        return new PipelineVersion(logClient, pipelineId, parts, apps, code, onRefused);
    }

    public KafkaStreams streams() {
        return streams;
    }

    public String id() {
        return lifecycle.context().settings().applicationId();
    }

    Lifecycle lifecycle() {
        return lifecycle;
    }

    // ---------------------------------------------------------------- before the start

    /** See {@link Lifecycle#check}. */
    public void check(Map<String, Integer> plannedPartitions, boolean isEarly) {
        lifecycle.check(plannedPartitions, isEarly);
    }

    /** See {@link Lifecycle#preview}. */
    public StartPreview preview(Map<String, Integer> plannedPartitions) {
        return lifecycle.preview(plannedPartitions);
    }

    /**
     * Returns a function that converts JSON to the keys or the values of an input, if the application reads them with a schema. Throws
     * an {@link IllegalArgumentException} if the serde has no schema of its own.
     */
    public Optional<UnaryOperator<byte[]>> schemaWriter(TopologyOutline outline, String topic, boolean isKey) {
        RegistryBinding registry = lifecycle.context().settings().serdes().registry();
        return outline.schemaSerde(topic, isKey)
                .map(serde -> RegistrySerde.of(registry.bind(
                        serde, isKey ? RegistryBinding.Role.OUTPUT_KEY : RegistryBinding.Role.OUTPUT_VALUE)))
                .map(serde -> serde.jsonWriter(topic));
    }

    /** See {@link Lifecycle#rescale}. */
    public Rescaling rescale(int tasks, Set<String> keyedStores) {
        return lifecycle.rescale(tasks, keyedStores);
    }

    /** See {@link Lifecycle#leaveFailureToCaller}. */
    public void leaveFailureToCaller() {
        lifecycle.leaveFailureToCaller();
    }

    /** See {@link Lifecycle#showDifferences}. */
    public void showDifferences(List<String> texts) {
        lifecycle.showDifferences(texts);
    }

    /** Sets a listener for the first dropped record of each operator and cause. It is called before the commit of that record. */
    public void onFirstDrop(Consumer<DroppedRecords> listener) {
        lifecycle.context().metrics().drops().onFirstDrop(listener);
    }

    /** Begins a look into the step with this node, and returns a supplier of what it has seen so far. */
    public Supplier<LookReport> look(String node) {
        return lifecycle.looks().open(node);
    }

    public Supervision supervision() {
        return lifecycle.context().supervision();
    }

    /**
     * Says what it means for timers that no records arrive (docs/internals/design/timers.md). The stream threads call
     * the suppliers often.
     *
     * @param isComplete returns false while a source has yet to copy what has happened
     * @param isService returns false in a run, where only records advance time
     * @param hasExports see {@link ApplicationClock#setSources}
     */
    public void describeInput(
            BooleanSupplier isComplete,
            BooleanSupplier isService,
            Predicate<String> hasExports,
            ToLongFunction<String> copiedMs) {
        clock().setInput(isComplete, isService);
        clock().setSources(hasExports, copiedMs);
    }

    /** Lets a replay close the windows and fire the timers that the wall clock had reached; see {@link StoredApplication#contributionOfClock}. */
    public void repeatClock(Map<String, Long> contribution) {
        clock().repeat(contribution);
    }

    /**
     * Keeps the windows and timers of a replay at the event times that those of another version have reached. Must be called before the start.
     *
     * @param others the applications of that version, by their ids
     * @param onUnpaired gets the limit of each operator that has no predecessor there. It is called by the stream threads
     */
    public void limitTimes(Map<String, StoredApplication.Progress> others, LongConsumer onUnpaired) {
        setLimits(others, true, onUnpaired);
    }

    /**
     * Does the same until {@link #releaseTimes}, for a replay whose input may have been corrected. No operator is brought forward to such a time,
     * because that may come from a wrong timestamp.
     */
    public void holdTimes(Map<String, StoredApplication.Progress> earlier) {
        setLimits(earlier, false, _ -> {});
    }

    public void releaseTimes() {
        clock().setLimits(TimeLimits.UNLIMITED);
    }

    private void setLimits(
            Map<String, StoredApplication.Progress> others, boolean hasSameRecords, LongConsumer onUnpaired) {
        var own = new StoredApplication(lifecycle.context().logClient(), id());
        clock().setLimits(new LiveTimes(others, id(), own::definitions, hasSameRecords, onUnpaired));
    }

    private ApplicationClock clock() {
        return lifecycle.context().applicationClock();
    }

    public ReplayTimes replayTimes() {
        return lifecycle.context().replayTimes();
    }

    // ---------------------------------------------------------------- after the start

    /** Returns true if the stores have been restored, or a failure has paused the application. */
    public boolean isOpen() {
        return lifecycle.state() == KafkaStreams.State.RUNNING
                || !supervision().cause().isEmpty();
    }

    /** Returns true if no other instance has a task. */
    public boolean hasAllTasks() {
        return lifecycle.started().hasAllTasks();
    }

    /** Returns a wait for the records that exist when it is first called. */
    public Progress catchUp(Goal goal) {
        var catchUp = new ContinuedCatchUp();
        return timeout -> catchUp.await(lifecycle, timeout, goal.ofEngine);
    }

    /** Pauses the application, and returns a test for whether all its threads have stopped processing. */
    public BooleanSupplier pause() {
        streams.pause();
        Map<StreamThread, CountDownLatch> pauses = lifecycle.started().threads().stream()
                .collect(Collectors.toMap(
                        thread -> thread, thread -> thread.latches().followPause()));
        return () -> pauses.entrySet().stream()
                .allMatch(
                        each -> each.getValue().getCount() == 0 || each.getKey().hasEnded());
    }

    /** Returns true if a stopped application has left records in its repartition topics, or open calls. */
    public boolean hasRecordsUnderWay() {
        var state = new StateReader(logClient(), id());
        return lifecycle.topology().repartitions().stream().anyMatch(each -> state.hasUnread(each.topic()))
                || !OpenCallsCheck.stored(id(), logClient()).isEmpty();
    }

    /** Returns true if another instance runs the application. */
    public boolean hasOtherInstances() {
        return logClient().hasInstances(id());
    }

    /** Returns the client that has the settings of this application. */
    public LogClient logClient() {
        return lifecycle.context().logClient();
    }

    public InputLags lags() {
        return lifecycle.context().metrics().meter().lags();
    }

    public ApplicationTotals totals() {
        return new ApplicationTotals(this);
    }

    /** Returns a supplier of the reports that the console shows. */
    public Supplier<InstanceReport> reporter() {
        return new InstanceReporter(lifecycle)::report;
    }
}
