package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;

/**
 * Implements {@code state.names}, and the names that an application keeps by itself
 * (docs/internals/design/topology-changes.md). Immutable.
 *
 * @param stored for stores and repartition topics of a topology, the names under which they keep their data
 * @param isGiven true if the user has confirmed the names with the setting
 */
public record StateNames(Map<String, String> stored, boolean isGiven) {
    static final String SETTING = "state.names";

    private static final Pattern SUFFIX =
            Pattern.compile("(" + SubTopology.PLANNED + "(copy-[0-9]+|left|right|versions))?(-repartition)?$");

    /**
     * Reads the entries {@code NEW=OLD} of the setting.
     *
     * @throws ConfigException if an entry has another format
     */
    public static StateNames of(AppSettings settings) {
        Map<String, String> stored = new LinkedHashMap<>();
        for (String entry : settings.list(SETTING)) {
            String[] pair = entry.split(" *= *", -1);
            if (pair.length != 2 || !pair[1].matches("[a-zA-Z0-9._-]+") || stored.put(pair[0], pair[1]) != null) {
                throw new ConfigException(
                        SETTING + " has the entry '" + entry + "': expected NEW=OLD, once for each NEW");
            }
        }
        return new StateNames(stored, !stored.isEmpty());
    }

    /** Returns the names that the last run has recorded for its topology. */
    static StateNames ofLastRun(EarlierRuns earlier) {
        return new StateNames(earlier.entry(StoreDefinitions.NAMES).fields(), false);
    }

    /** Returns the recorded names that a topology still has. A store gets another name if its own one is taken. */
    public static StateNames recorded(EarlierRuns earlier, ProcessorTopology topology) {
        List<String> declared = new ArrayList<>(topology.storeNames());
        topology.repartitions().forEach(each -> declared.add(each.topic()));
        Map<String, String> stored = new LinkedHashMap<>(ofLastRun(earlier).stored);
        stored.keySet().retainAll(declared);
        for (String name : declared) {
            if (!stored.containsKey(name) && stored.containsValue(name)) {
                stored.put(name, unusedName(name, stored.values()));
            }
        }
        return new StateNames(stored, false);
    }

    private static String unusedName(String name, Collection<String> used) {
        int number = 2;
        while (used.contains(name + "-" + number)) {
            number++;
        }
        return name + "-" + number;
    }

    /** Returns the entry of the {@link StoreDefinitions}. The names of the setting are not recorded. */
    StoreDefinition entry() {
        return isGiven ? StoreDefinition.UNKNOWN : new StoreDefinition(stored);
    }

    /** Returns true if the user has said which data a store has. */
    boolean isConfirmed(String name) {
        return isGiven && stored.containsKey(name);
    }

    /** Returns the stored name. The repartition topics and the copies that are named after a store follow it. */
    String storedName(String name) {
        String store = SUFFIX.matcher(name).replaceFirst("");
        return stored.getOrDefault(name, stored.getOrDefault(store, store) + name.substring(store.length()));
    }

    /** Returns the name in the topology for a stored name. */
    String declaredName(String storedName) {
        Map<String, String> inverse = new HashMap<>();
        stored.forEach((name, other) -> inverse.put(other, name));
        return new StateNames(inverse, isGiven).storedName(storedName);
    }

    /**
     * Returns the topology with the stored names.
     *
     * @throws ConfigException if the topology lacks one of the names, or two stores or topics would have the same one
     */
    public ProcessorTopology applyTo(ProcessorTopology topology) {
        if (stored.isEmpty()) {
            return topology;
        }
        List<String> topics =
                topology.repartitions().stream().map(Repartition::topic).toList();
        for (String name : stored.keySet()) {
            if (!topology.storeNames().contains(name) && !topics.contains(name)) {
                throw new ConfigException(SETTING + " names " + name + ", but the topology has no such store or"
                        + " repartition topic. If it has changed again, start without " + SETTING
                        + " to get a new proposal");
            }
        }
        expectDistinct(topology.storeNames());
        expectDistinct(topics);
        return topology.withStores(spec -> spec.withStoredName(storedName(spec)))
                .withRepartitionNames(this::storedName);
    }

    private String storedName(StoreSpec store) {
        return DeclaredState.isExpiryIndex(store) && store.type() instanceof StoreType.Companion index
                ? storedName(index.store()) + DeclaredState.EXPIRY
                : storedName(store.name());
    }

    private void expectDistinct(Collection<String> names) {
        Map<String, String> owners = new HashMap<>();
        for (String name : names) {
            String other = owners.put(storedName(name), name);
            if (other != null) {
                throw new ConfigException(SETTING + " gives the data of " + storedName(name) + " to both " + other
                        + " and " + name + "; add an entry that gives one of them another name");
            }
        }
    }

    /** Returns the value of the setting. */
    @Override
    public String toString() {
        return stored.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    }
}
