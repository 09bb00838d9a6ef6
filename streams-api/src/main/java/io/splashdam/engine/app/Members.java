package io.splashdam.engine.app;

import io.splashdam.engine.runtime.Engine;
import io.splashdam.engine.runtime.EngineConfig;
import io.splashdam.engine.runtime.GroupLayout;
import io.splashdam.engine.runtime.GroupMember;
import io.splashdam.engine.runtime.GroupMemberTasks;
import io.splashdam.engine.runtime.GroupSettings;
import io.splashdam.engine.runtime.HostTasks;
import io.splashdam.engine.runtime.LogClient;
import io.splashdam.engine.runtime.StateDirectory;
import io.splashdam.engine.runtime.StateUpdater;
import io.splashdam.engine.runtime.StreamThread;
import io.splashdam.engine.runtime.SubTopologyTopics;
import io.splashdam.engine.runtime.TaskPlan;
import io.splashdam.engine.runtime.ThreadTasks;
import io.splashdam.engine.topology.ProcessorTopology;
import io.splashdam.state.KeyValueStore;
import io.splashdam.streams.AppConfig;
import io.splashdam.streams.StoreKind;
import io.splashdam.streams.processor.TaskId;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the threads of an application that shares its tasks with other instances. Each thread is a group member. */
final class Members {
    private final TopicWatch topics;
    private final GroupSettings settings;
    private final AppConfig config;
    private final InstanceContext instance;
    private final EngineConfig engineConfig;
    private final LogClient logClient;
    private final StateDirectory directory;
    private final AppStores opener;
    private final String server;
    private volatile List<HostTasks> hosts = List.of();
    private final List<StreamThread> threads = new CopyOnWriteArrayList<>();

    /** @param server {@code application.server}, or empty */
    Members(
            TopicWatch topics,
            GroupSettings settings,
            AppConfig config,
            InstanceContext instance,
            EngineConfig engineConfig,
            LogClient logClient,
            StateDirectory directory,
            AppStores opener,
            String server) {
        this.topics = topics;
        this.settings = settings;
        this.config = config;
        this.instance = instance;
        this.engineConfig = engineConfig;
        this.logClient = logClient;
        this.directory = directory;
        this.opener = opener;
        this.server = server;
    }

    StreamThread thread(int number, StreamThread.Listener listener) {
        String name = instance.ids().streamThread(number);
        StreamThread thread = new StreamThread(
                name,
                () -> threadTasks(number, name),
                config.commitIntervalMs(),
                config.idleCommitIntervalMs(logClient),
                instance.clock(),
                instance.metrics(),
                listener);
        threads.add(thread);
        return thread;
    }

    void remove(StreamThread ended) {
        threads.remove(ended);
    }

    GroupLayout layout() {
        return topics.plan().layout();
    }

    private ThreadTasks threadTasks(int number, String name) {
        TopicWatch.Plan plan = topics.plan();
        ProcessorTopology topology = plan.topology();
        TaskPlan taskPlan = plan.tasks();
        GroupLayout layout = plan.layout();
        Context context = new Context(plan);
        GroupMember member = logClient.member(config.applicationId(), number, config.guarantee(), context);
        Engine engine = new Engine(topology, taskPlan, engineConfig, logClient, opener, member.transaction());
        StateUpdater stateUpdater = new StateUpdater(
                config.applicationId() + "-restore-" + number,
                topology,
                taskPlan,
                engineConfig,
                logClient,
                opener,
                layout,
                config.stateFlushIntervalMs(),
                InstantSource.system());
        return new GroupMemberTasks(name, engine, member, layout, opener, stateUpdater, () -> topics.isOutdated(plan));
    }

    private final class Context implements GroupMember.Context {
        private final TopicWatch.Plan plan;

        Context(TopicWatch.Plan plan) {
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
                    new HashMap<>(config.store() == StoreKind.IN_MEMORY ? Map.of() : directory.storedPositions());
            // The stores of standbys are ahead of what was last written to the directory.
            opener.positions()
                    .sums(StorePositions.ChangelogPosition::offset)
                    .forEach((task, position) -> stored.merge(task, position, Math::max));
            return stored;
        }

        @Override
        public GroupSettings settings() {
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

    /**
     * Returns the object that runs queries on a store. Only partitions whose tasks run in this instance can be queried.
     */
    StoreOwner owner(String store, int subTopology) {
        int partitions = topics.plan().tasks().partitions().getOrDefault(subTopology, 0);
        return new Owner(threads, store, subTopology, partitions);
    }

    private final class Owner implements StoreOwner {
        private final List<StreamThread> threads;
        private final String store;
        private final int subTopology;
        private final int partitions;

        Owner(List<StreamThread> threads, String store, int subTopology, int partitions) {
            this.threads = threads;
            this.store = store;
            this.subTopology = subTopology;
            this.partitions = partitions;
        }

        @Override
        public int partitions() {
            return partitions;
        }

        @Override
        public @Nullable String server(int partition) {
            TaskId task = new TaskId(subTopology, partition);
            return hosts.stream()
                    .filter(host ->
                            host.active().contains(task) && !host.server().equals(server))
                    .map(HostTasks::server)
                    .findFirst()
                    .orElse(null);
        }

        @Override
        public boolean has(int partition) {
            return threads.stream().anyMatch(thread -> thread.runs(new TaskId(subTopology, partition)));
        }

        @Override
        public <R> R ask(int partition, Function<KeyValueStore, R> query) {
            StreamThread owner = threads.stream()
                    .filter(thread -> thread.runs(new TaskId(subTopology, partition)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("Partition " + partition + " of store " + store
                            + " is not in this instance at present: it belongs to another instance or is being moved;"
                            + " query that instance, or retry"));
            try {
                return owner.query(store, partition, query).join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }
    }
}
