package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.group.ElectedTasks;
import io.splashdam.streams.engine.localstate.AppStores;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.runtime.StandaloneTasks;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.runtime.ThreadTasks;
import io.splashdam.streams.engine.settings.AppSettings;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates the threads of an instance that runs all tasks of its application. {@link Members} is the alternative. */
final class StandaloneThreads {
    private final TopicWatch watch;
    private final InstanceContext context;
    private final AppSettings config;
    private final LogClient logClient;
    private final AppStores openStores;
    private final @Nullable Election election;
    private final List<ThreadShare> shares;
    private final TaskPlan firstPlan;

    /** @param election decides which node of a cluster is active, or is null if there is only one instance */
    StandaloneThreads(TopicWatch watch, InstanceContext context, AppStores openStores, @Nullable Election election) {
        this.watch = watch;
        this.context = context;
        this.config = context.settings();
        this.logClient = context.logClient();
        this.openStores = openStores;
        this.election = election;
        TopicWatch.Plan plan = watch.plan();
        firstPlan = plan.tasks();
        shares = ThreadShare.distribute(plan.execution().threads());
    }

    /** Returns one thread for each share of the tasks. They have not been started. */
    List<StreamThread> create(ThreadListener listener) {
        return IntStream.rangeClosed(1, shares.size())
                .mapToObj(number -> context.thread(number, () -> threadTasks(number, shares.get(number - 1)), listener))
                .toList();
    }

    private ThreadTasks threadTasks(int number, ThreadShare share) {
        TopicWatch.Plan plan = watch.plan();
        EngineConfig engineConfig = context.engineConfig(share.taskGroup(), shares.size());
        StandaloneTasks tasks = new StandaloneTasks(
                new TaskEngine(plan.topology(), plan.tasks(), engineConfig, logClient, openStores),
                logClient.source(config.guarantee()),
                share.groupIn(plan.tasks(), firstPlan),
                share::has,
                () -> watch.isOutdated(plan));
        if (election == null) {
            return tasks;
        }
        // Standby tasks read no input, so the layout needs no partitions.
        GroupLayout layout = new GroupLayout(plan.topology(), plan.tasks(), config.applicationId(), topic -> 0);
        StateUpdater stateUpdater = new StateUpdater(
                config.applicationId() + "-restore-" + number,
                plan.topology(),
                plan.tasks(),
                engineConfig,
                logClient,
                openStores,
                layout,
                config.number("state.flush.interval.ms"),
                InstantSource.system());
        // A takeover opens the stores again, which only those on a disk survive.
        return new ElectedTasks(
                tasks,
                election,
                stateUpdater,
                config.hasStoresInMemory() ? Set.of() : share.tasksAmong(layout.stateful()));
    }
}
