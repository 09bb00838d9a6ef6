package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.commit.BypassCheck;
import io.splashdam.streams.engine.group.GroupMemberTasks;
import io.splashdam.streams.engine.group.GroupTopics;
import io.splashdam.streams.engine.group.MemberEngines;
import io.splashdam.streams.engine.localstate.AppStores;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.localstate.StorePositions;
import io.splashdam.streams.engine.log.GroupMember;
import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.HostTasks;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.GroupLayout;
import io.splashdam.streams.engine.plan.MemberSettings;
import io.splashdam.streams.engine.plan.SubTopologyTopics;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.restore.StateUpdater;
import io.splashdam.streams.engine.runtime.StreamThread;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.runtime.ThreadListener;
import io.splashdam.streams.engine.runtime.ThreadTasks;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the threads of an application that shares its tasks with other instances. Each thread is a group member. */
final class Members {
    private final TopicWatch topics;
    private final MemberSettings settings;
    private final AppSettings config;
    private final InstanceContext instance;
    private final LogClient logClient;
    private final StateDirectory directory;
    private final AppStores opener;
    private final String server;
    private final GroupVersion version;
    private volatile List<HostTasks> hosts = List.of();

    /** @param server {@code application.server}, or empty */
    Members(
            TopicWatch topics,
            InstanceContext instance,
            StateDirectory directory,
            AppStores opener,
            String server,
            GroupVersion version) {
        this.version = version;
        this.topics = topics;
        this.instance = instance;
        this.config = instance.settings();
        this.settings = config.ofMembers(topics.plan().topology());
        this.logClient = instance.logClient();
        this.directory = directory;
        this.opener = opener;
        this.server = server;
    }

    StreamThread thread(int number, ThreadListener listener) {
        String name = instance.ids().streamThread(number);
        return instance.thread(number, () -> threadTasks(number, name), listener);
    }

    private ThreadTasks threadTasks(int number, String name) {
        TopicWatch.Plan plan = topics.plan();
        ProcessorTopology topology = plan.topology();
        TaskPlan taskPlan = plan.tasks();
        GroupLayout layout = plan.layout();
        EngineConfig engineConfig = instance.engineConfig("0", config.threads());
        Context context = new Context(plan, engineConfig);
        GroupMember member = logClient.member(config.applicationId(), number, config.guarantee(), context);
        var engines = new MemberEngines(
                taskPlan,
                plan.bypass(),
                tasks -> new TaskEngine(topology, tasks, engineConfig, logClient, opener, member.transaction()),
                new BypassCheck(logClient, config.applicationId(), layout));
        StateUpdater stateUpdater = new StateUpdater(
                config.applicationId() + "-restore-" + number,
                topology,
                taskPlan,
                engineConfig,
                logClient,
                opener,
                layout,
                config.number("state.flush.interval.ms"),
                InstantSource.system());
        return new GroupMemberTasks(name, engines, member, layout, opener, stateUpdater, () -> topics.isOutdated(plan));
    }

    private final class Context implements GroupMember.Context {
        private final TopicWatch.Plan plan;
        private final EngineConfig engineConfig;

        Context(TopicWatch.Plan plan, EngineConfig engineConfig) {
            this.engineConfig = engineConfig;
            this.plan = plan;
        }

        @Override
        public GroupLayout layout() {
            return plan.layout();
        }

        @Override
        public List<SubTopologyTopics> topics() {
            return GroupTopics.of(plan.topology(), config, engineConfig.additionalWindowRetentionMs());
        }

        @Override
        public void checkTopics() {
            topics.request();
        }

        @Override
        public Map<TaskId, Long> knownEnds() {
            return opener.positions().sums(StorePositions.ChangelogPosition::endOffset);
        }

        @Override
        public String processId() {
            return directory.processId();
        }

        @Override
        public Map<TaskId, Long> storedPositions() {
            Map<TaskId, Long> stored =
                    new HashMap<>(config.hasStoresInMemory() ? Map.of() : directory.storedPositions());
            // The stores of standbys are ahead of what was last written to the directory.
            opener.positions()
                    .sums(StorePositions.ChangelogPosition::offset)
                    .forEach((task, position) -> stored.merge(task, position, Math::max));
            return stored;
        }

        @Override
        public GroupVersion version() {
            return version;
        }

        @Override
        public MemberSettings settings() {
            return settings;
        }

        @Override
        public String server() {
            return server;
        }

        @Override
        public void onRebalanced(List<HostTasks> newHosts) {
            hosts = newHosts;
        }
    }

    /** Returns the tasks of all instances that can be queried. May be called by any thread. */
    List<HostTasks> hosts() {
        return hosts;
    }

    /** Returns the address of the other instance that runs a task, or null. May be called by any thread. */
    @Nullable
    String otherServer(TaskId task) {
        return hosts.stream()
                .filter(host -> host.active().contains(task) && !host.server().equals(server))
                .map(HostTasks::server)
                .findFirst()
                .orElse(null);
    }
}
