package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.runtime.LogAccessFailure;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the state of an application before it starts, and records the definitions of its stores. Used by one thread. */
public final class ChangeCheck {
    private static final Logger log = LoggerFactory.getLogger(ChangeCheck.class);

    private final String applicationId;
    private final AppSettings settings;
    private final LogClient logClient;
    private final DeclaredState declared;
    private final StateNames names;
    private StoredState stored;
    private StatePlan plan;

    /**
     * Compares a topology with the log, and changes nothing.
     *
     * @param topology with the topics of its patterns, and with {@code state.names} applied
     */
    public ChangeCheck(ProcessorTopology topology, AppSettings settings, LogClient logClient) {
        this.applicationId = settings.applicationId();
        this.settings = settings;
        this.logClient = logClient;
        this.declared = DeclaredState.of(topology, settings, settings.exchange(logClient));
        this.names = StateNames.of(settings);
        this.stored = read();
        this.plan = compare();
        if (!plan.conflicts().isEmpty()) {
            // Another instance may have created its topics after they were listed.
            this.stored = read();
            this.plan = compare();
        }
    }

    private StoredState read() {
        Set<String> topics = ifAllowed("check its state", logClient::topics, Set.of());
        Map<String, StoreDefinition> definitions = topics.contains(StoreDefinitions.topic(applicationId))
                ? ifAllowed(
                        "check the definitions of its stores",
                        () -> StoreDefinitions.read(logClient, applicationId),
                        Map.of())
                : Map.of();
        return topics.isEmpty()
                ? new StoredState(definitions, Set.of(), Set.of(), any -> false, any -> false, any -> false)
                : new StateReader(logClient, applicationId)
                        .read(topics, definitions, Comparison.storedNames(declared, names));
    }

    private StatePlan compare() {
        return StatePlan.of(applicationId, new Comparison(declared, stored, names), settings.list(StatePlan.ACCEPT));
    }

    /** Returns what a start does with the state. */
    public StatePlan plan() {
        return plan;
    }

    /**
     * Checks that the application may start.
     *
     * @throws StartFailure if there is a conflict and {@code state.changes} is {@code fail}
     * @throws ConfigException if {@code state.changes.accept} has an unknown name
     */
    public void verify() {
        if (!plan.conflicts().isEmpty() && settings.text("state.changes").equals("fail")) {
            throw new StartFailure(StartFailure.Kind.CHANGED_STATE, plan.explanation(""));
        }
        for (String entry : settings.list(StatePlan.ACCEPT)) {
            String name = entry.replaceFirst("@.*", "");
            if (!stored.definitions().containsKey(name)
                    && !declared.repartitions().contains(name)
                    && plan.changes().stream().noneMatch(change -> change.name().equals(name))) {
                throw new ConfigException(StatePlan.ACCEPT + " names " + name + ", but application " + applicationId
                        + " has no such store or repartition topic; remove the entry");
            }
        }
    }

    /** Logs the changes and records the definitions. Called after all checks, and before the first record. */
    public void record(long nowMs) {
        if (!plan.conflicts().isEmpty()) {
            log.warn("{}\nIt starts anyway, because state.changes is warn.", plan.explanation(""));
        }
        warnOfTwins();
        Map<String, StoreDefinition> changed = new LinkedHashMap<>();
        declared.stores().forEach(store -> changed.put(names.storedName(store.name()), store.definition()));
        for (StateChange change : plan.changes()) {
            if (change.outcome() == StateChange.Outcome.GIVEN_UP) {
                log.warn(
                        "Application {} no longer uses its {}. The topic, if any, is not deleted",
                        applicationId,
                        change.label());
                changed.put(change.name(), stored.definition(change.name()).with(StoreDefinition.GIVEN_UP, "true"));
            }
        }
        // Compares the fields, because the first call of a record's equals makes the JVM generate classes.
        changed.entrySet()
                .removeIf(each -> each.getValue()
                        .fields()
                        .equals(stored.definition(each.getKey()).fields()));
        // A repartition topic that is used again loses its mark.
        declared.repartitions().stream()
                .map(names::storedName)
                .filter(topic -> stored.definition(topic).isGivenUp())
                .forEach(topic -> changed.put(topic, StoreDefinition.UNKNOWN));
        if (!changed.isEmpty()) {
            boolean unused = ifAllowed(
                    "record the definitions of its stores",
                    () -> {
                        StoreDefinitions.write(logClient, applicationId, changed, nowMs);
                        return true;
                    },
                    false);
        }
    }

    private void warnOfTwins() {
        declared.stores().stream()
                .filter(store -> GeneratedNames.isGenerated(store.name()))
                .collect(Collectors.groupingBy(store -> List.of(
                        GeneratedNames.withoutNumber(store.name()),
                        store.definition().signature())))
                .values()
                .stream()
                .filter(twins -> twins.size() > 1)
                .forEach(twins -> log.warn(
                        "Application {}: the stores {} have generated names and equal definitions. If their operators are"
                                + " exchanged, each continues with the data of the other; give them names",
                        applicationId,
                        twins.stream().map(DeclaredState.Store::label).toList()));
    }

    /** An application that was set up for Kafka Streams may lack the permissions for this check, and must still run. */
    private <T> T ifAllowed(String purpose, Supplier<T> access, T otherwise) {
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
}
