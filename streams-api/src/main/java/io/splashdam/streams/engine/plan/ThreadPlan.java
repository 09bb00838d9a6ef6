package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.stream.Collectors;

/** Says how many threads of an instance can work (docs/internals/design/exchange.md). Immutable. */
public record ThreadPlan(Setting setting, ProcessorTopology topology, TaskPlan tasks, ExchangeMode exchange) {
    /**
     * Holds what the settings and the log say about threads.
     *
     * @param count {@code num.stream.threads}
     * @param hasGroups true if the log lets instances share their tasks
     * @param isFollowed true if the tasks follow the threads; see {@link TaskLimit#followsThreads}
     * @param mayBypass true if a thread that has all tasks need not use the repartition topics; see {@link Bypass}
     */
    public record Setting(int count, boolean hasGroups, boolean isFollowed, boolean mayBypass) {
        public static final Setting ONE = new Setting(1, false, false, false);
    }

    /** Returns the number of threads that get work if the instance runs alone. */
    public int working() {
        if (setting.hasGroups && exchange.hasTopics()) {
            return Math.min(setting.count, tasks.taskCount());
        }
        return Math.min(
                setting.count,
                sharesPartitions() ? widestStage() : tasks.groups().size());
    }

    /** Returns true if each thread runs some partitions of all stages, and false if it runs whole groups of stages. */
    public boolean sharesPartitions() {
        // The input of a store can get an exchange at any time.
        boolean hasLocalExchange = exchange == ExchangeMode.LOCAL
                && !(topology.repartitions().isEmpty() && topology.storeNames().isEmpty());
        // Unconnected stages get threads of their own, so that one cannot block another.
        boolean suitsStages = setting.count > tasks.groups().size()
                || !topology.repartitions().isEmpty();
        return !hasLocalExchange
                && !setting.hasGroups
                && suitsStages
                && widestStage() >= Math.min(setting.count, tasks.groups().size());
    }

    /** Returns the greatest number of tasks of a sub-topology. */
    public int widestStage() {
        return tasks.partitions().values().stream().reduce(0, Math::max);
    }

    /** Returns true if some of the threads that the user has asked for get no work. */
    public boolean hasIdleThreads() {
        return tasks.taskCount() > 0 && working() < setting.count;
    }

    /** Returns the number of working threads and what limits it, in one or two sentences. */
    public String explain() {
        String count = working() + " of " + setting.count + (setting.count == 1 ? " thread" : " threads")
                + " can work (num.stream.threads).";
        if (setting.count == 1) {
            return count;
        }
        if (exchange == ExchangeMode.LOCAL && !sharesPartitions() && widestStage() > 1) {
            return count + " With exchange=local, connected stages share one thread.";
        }
        return hasIdleThreads() ? count + " More threads need more partitions. " + remedy() : count;
    }

    /** Stores keep their number of tasks when an input grows, and a rescale requires a multiple of that number. */
    private String remedy() {
        int present = Math.max(1, widestStage());
        int wanted = (setting.count + present - 1) / present * present;
        String settings = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .filter(topic -> !topology.isRepartition(topic))
                .sorted()
                .map(topic -> Remedy.setting("topic." + topic + ".partitions", String.valueOf(wanted))
                        .toString())
                .collect(Collectors.joining(" and "));
        return topology.subTopologies().stream()
                        .allMatch(subTopology -> subTopology.storesByKey().isEmpty())
                ? "In a pipeline, use " + settings + "."
                : "Before the first run of a pipeline, use " + settings + ". Once the application has run, use "
                        + Remedy.rescale(wanted) + ".";
    }
}
