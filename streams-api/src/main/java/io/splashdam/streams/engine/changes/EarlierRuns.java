package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds what the earlier runs of an application have recorded. Immutable.
 *
 * @param topics all topics of the log; empty without the permission to list them
 * @param entries those of the {@link StoreDefinitions}
 */
public record EarlierRuns(String applicationId, Set<String> topics, Map<String, StoreDefinition> entries) {
    private static final Logger log = LoggerFactory.getLogger(ChangeCheck.class);

    private static final String VALUE = "value";

    /** Reads them from the log, as far as the application is allowed to. */
    public static EarlierRuns read(ProcessorTopology topology, AppSettings settings, LogClient logClient) {
        String id = settings.applicationId();
        Set<String> topics = ifAllowed(id, "check its state", logClient::topics, Set.of());
        Map<String, StoreDefinition> entries = topics.contains(StoreDefinitions.topic(id))
                ? ifAllowed(
                        id,
                        "check the definitions of its stores",
                        () -> entries(topology, settings, logClient),
                        Map.of())
                : Map.of();
        return new EarlierRuns(id, Set.copyOf(topics), entries);
    }

    /** An application that would use another exchange may go on without them: it never reads a block as a record. */
    private static Map<String, StoreDefinition> entries(
            ProcessorTopology topology, AppSettings settings, LogClient logClient) {
        String id = settings.applicationId();
        try {
            return StoreDefinitions.read(logClient, id);
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)
                    || topology.repartitions().isEmpty()
                    || settings.exchange(logClient) != ExchangeMode.PACKED) {
                throw e;
            }
            throw new StartFailure("Application " + id + " cannot find out the exchange of its last run ("
                    + e.getMessage() + "). Allow it to read topic " + StoreDefinitions.topic(id)
                    + ", or set exchange=topic if it has never used another one");
        }
    }

    /** An application that was set up for Kafka Streams may lack the permissions for an access, and must still run. */
    static <T> T ifAllowed(String applicationId, String purpose, Supplier<T> access, T otherwise) {
        try {
            return access.get();
        } catch (LogAccessFailure e) {
            if (LogAccessFailure.isTimeout(e)) {
                throw e;
            }
            log.warn(
                    "Application {} cannot {}, so a changed topology may go unnoticed: {}",
                    applicationId,
                    purpose,
                    e.getMessage());
            return otherwise;
        }
    }

    StoreDefinition entry(String key) {
        return entries.getOrDefault(key, StoreDefinition.UNKNOWN);
    }

    /** Returns the layout of the last run. */
    public Layout layout() {
        return new Layout(entries.keySet().stream()
                .filter(key -> key.startsWith(StoreDefinitions.LAYOUT))
                .collect(Collectors.toMap(
                        key -> key.substring(StoreDefinitions.LAYOUT.length()),
                        key -> entry(key).get(VALUE))));
    }

    /** Returns a record for each changed entry of a layout, so that instances do not overwrite each other's decisions. */
    static Map<String, StoreDefinition> changes(Layout before, Layout now) {
        Map<String, StoreDefinition> changed = new LinkedHashMap<>();
        now.entries().keySet().stream()
                .filter(key -> !now.get(key).equals(before.get(key)))
                .sorted(Comparator.comparing(key -> !key.equals(Layout.ORIGIN)))
                .forEach(key ->
                        changed.put(StoreDefinitions.LAYOUT + key, StoreDefinition.UNKNOWN.with(VALUE, now.get(key))));
        return changed;
    }

    /** Records what a running instance has added to its layout, and the exchange, which it may not have needed before. */
    public static void record(Layout before, ExecutionPlan plan, LogClient logClient, long nowMs) {
        Map<String, StoreDefinition> changed = new LinkedHashMap<>();
        if (!plan.topology().repartitions().isEmpty()) {
            changed.put(StoreDefinitions.EXCHANGE, ExchangeCheck.entry(plan));
        }
        changed.putAll(changes(before, plan.layout()));
        StoreDefinitions.write(logClient, plan.semantics().applicationId(), changed, nowMs);
    }

    /** Returns the stored names of the stores that have a definition, and of those of a topology that have a changelog. */
    public Set<String> stores(ProcessorTopology topology) {
        return Stream.concat(
                        entries.keySet().stream()
                                .filter(key ->
                                        entry(key).isKnown() && !entry(key).isGivenUp()),
                        topology.storeNames().stream()
                                .map(topology::storedName)
                                .filter(store -> topics.contains(EngineConfig.changelogTopic(applicationId, store))))
                .collect(Collectors.toSet());
    }

    /** Returns the exchange of the last run, or null if the application has never repartitioned. */
    public @Nullable ExchangeMode exchange(ProcessorTopology topology) {
        String name = entry(StoreDefinitions.EXCHANGE).get(StoreDefinition.EXCHANGE);
        // Kafka Streams records nothing.
        return !name.isEmpty() ? ExchangeMode.of(name) : repartitions(topology).isEmpty() ? null : ExchangeMode.TOPIC;
    }

    /** Returns the repartition topics of a topology that exist. */
    List<String> repartitions(ProcessorTopology topology) {
        return topology.repartitions().stream()
                .map(Repartition::topic)
                .filter(topic -> topics.contains(ExchangeMode.physical(applicationId, topic)))
                .toList();
    }
}
