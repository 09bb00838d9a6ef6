package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lets applications that are started separately keep one order, like those of a pipeline. A writer with
 * {@code ordered.topics} records its {@link TopologySummary}, and a reader with {@code upstream.applications} reads it. Both
 * settings apply to the whole pipeline of the application that has them.
 *
 * <p>Used by one thread at a time.
 */
public final class SeparateApplications {
    private static final String ORDERED = "ordered.topics";
    private static final String UPSTREAM = "upstream.applications";

    private final AppSettings settings;
    private final LogClient logClient;
    private StoreDefinition recorded;
    private List<String> orderedTopics = List.of();
    private Map<String, TopologySummary> upstream = Map.of();

    /** The summaries of the last plan. */
    private Map<String, TopologySummary> planned = Map.of();

    public SeparateApplications(AppSettings settings, LogClient logClient, EarlierRuns earlier) {
        this.settings = settings;
        this.logClient = logClient;
        this.recorded = earlier.entry(StoreDefinitions.SUMMARY);
    }

    /**
     * Checks both settings, and reads the summaries of the upstream applications and of those before them.
     *
     * @param pipeline the applications that are started together and keep the order; empty if this one does not keep it
     * @throws StartFailure if a setting is wrong
     */
    public void read(Map<OrderedApplication, AppSettings> pipeline) {
        for (String key : List.of(ORDERED, UPSTREAM)) {
            if (pipeline.isEmpty() && !settings.list(key).isEmpty()) {
                throw new StartFailure(key + "=" + String.join(",", settings.list(key))
                        + " requires processing.order=time,"
                        + " and neither exchange=topic nor max.task.idle.ms=-1; change these, or remove " + key);
            }
        }
        List<ProcessorTopology> topologies =
                pipeline.keySet().stream().map(OrderedApplication::topology).toList();
        orderedTopics = entries(pipeline.values(), ORDERED);
        for (String topic : orderedTopics) {
            if (topologies.stream().noneMatch(topology -> writes(topology, topic))) {
                throw new StartFailure(ORDERED + " names " + topic + ", but application " + settings.applicationId()
                        + " does not write this topic with to(\"" + topic + "\"); correct or remove the entry");
            }
        }
        List<String> members =
                pipeline.keySet().stream().map(OrderedApplication::id).toList();
        Map<String, TopologySummary> found = new HashMap<>();
        for (String id : entries(pipeline.values(), UPSTREAM)) {
            collect(id, UPSTREAM + " names " + id, members, found);
            TopologySummary writer = found.get(id);
            if (writer != null
                    && topologies.stream()
                            .flatMap(each -> each.sourceTopics().stream())
                            .noneMatch(writer::writes)) {
                throw new StartFailure(UPSTREAM + " names " + id + ", but its " + ORDERED
                        + " has no topic that application " + settings.applicationId()
                        + " reads; add the topic there and restart " + id + ", or remove the entry");
            }
        }
        upstream = found;
    }

    private static List<String> entries(Collection<AppSettings> all, String key) {
        return all.stream().flatMap(each -> each.list(key).stream()).distinct().toList();
    }

    private static boolean writes(ProcessorTopology topology, String topic) {
        return !topology.isRepartition(topic)
                && topology.subTopologies().stream()
                        .flatMap(subTopology -> subTopology.sinks().stream())
                        .anyMatch(sink -> sink.topic().equals(topic));
    }

    private void collect(String id, String reason, List<String> members, Map<String, TopologySummary> found) {
        if (!members.contains(id) && !found.containsKey(id)) {
            TopologySummary summary = summary(id, reason);
            found.put(id, summary);
            summary.upstream()
                    .forEach(before -> collect(before, reason + ", which waits for " + before, members, found));
        }
    }

    private TopologySummary summary(String id, String reason) {
        String topic = StoreDefinitions.topic(id);
        try {
            StoreDefinition text = logClient.partitionCount(topic) < 0
                    ? null
                    : StoreDefinitions.read(logClient, id).get(StoreDefinitions.SUMMARY);
            // A reset deletes the summary until the next run.
            TopologySummary summary = text != null ? new TopologySummary(id, text) : upstream.get(id);
            if (summary == null) {
                throw new StartFailure(reason + ", but " + id + " has not run with " + ORDERED
                        + " and processing.order=time,"
                        + " or has been reset; start it with these settings first, or remove it from " + UPSTREAM);
            }
            // Without the permission for the group, records would wait for ever.
            var _ = logClient.latestCommits(id);
            return summary.withPartitions(logClient::partitionCount);
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            throw new LogAccessFailure(
                    reason + ", but the progress of " + id + " cannot be read (" + e.getMessage()
                            + "). Allow Read on topic " + topic + ", and Describe on group " + id
                            + " and on its input and repartition topics",
                    e);
        }
    }

    public Collection<TopologySummary> upstream() {
        return upstream.values();
    }

    /** Returns true if {@link #read} has found other summaries than those of the last plan. */
    public boolean hasChanged() {
        return !upstream.equals(planned);
    }

    /** Returns the applications of a pipeline, and those before and behind it. */
    public List<OrderedApplication> with(Map<OrderedApplication, AppSettings> pipeline) {
        return Stream.concat(
                        withReaders(pipeline).stream(),
                        upstream.values().stream().map(TopologySummary::application))
                .toList();
    }

    /** Returns the applications of a pipeline, and one that stands for those behind it. */
    public static List<OrderedApplication> withReaders(Map<OrderedApplication, AppSettings> pipeline) {
        List<OrderedApplication> all = new ArrayList<>(pipeline.keySet());
        List<String> topics = entries(pipeline.values(), ORDERED);
        if (!topics.isEmpty()) {
            all.add(TopologySummary.readerOf(topics));
        }
        return all;
    }

    /** Records the summary of this application, or deletes it if no topic is ordered. Called before a plan is used. */
    public void record(TaskPlan tasks, long nowMs) {
        String id = settings.applicationId();
        StoreDefinition own = orderedTopics.isEmpty()
                ? StoreDefinition.UNKNOWN
                : TopologySummary.of(id, tasks).recorded();
        if (!own.fields().equals(recorded.fields())) {
            StoreDefinitions.write(logClient, id, Map.of(StoreDefinitions.SUMMARY, own), nowMs);
            recorded = own;
        }
        planned = upstream;
    }
}
