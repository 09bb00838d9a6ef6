package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Finds the predecessor of each store of a topology among the stores of an earlier one. Used once, by one thread. */
public final class StorePairs {
    private final Map<String, StoreDefinition> declaredLeft;
    private final Map<String, StoreDefinition> storedLeft;
    private final Map<String, String> pairs = new HashMap<>();

    /** Both maps have the order of their topologies. */
    StorePairs(SequencedMap<String, StoreDefinition> declared, SequencedMap<String, StoreDefinition> stored) {
        this.declaredLeft = new LinkedHashMap<>(declared);
        this.storedLeft = new LinkedHashMap<>(stored);
    }

    /**
     * Pairs the stores that two versions have recorded in their {@link StoreDefinitions}, if they have the same inputs and tasks.
     *
     * @return the names of the earlier version, by those of the later one
     */
    public static Map<String, String> withSameInput(Map<String, String> later, Map<String, String> earlier) {
        SequencedMap<String, StoreDefinition> declared = storesIn(later);
        SequencedMap<String, StoreDefinition> stored = storesIn(earlier);
        StoreDefinition names = StoreDefinition.parse(earlier.getOrDefault(StoreDefinitions.NAMES, ""));
        Map<String, String> found = new StorePairs(declared, stored).find(new StateNames(names.fields(), false));
        found.entrySet().removeIf(pair -> {
            StoreDefinition own = Objects.requireNonNull(declared.get(pair.getKey()));
            StoreDefinition other = Objects.requireNonNull(stored.get(pair.getValue()));
            return own.differs(StoreDefinition.INPUTS, other) || own.differs(StoreDefinition.TASKS, other);
        });
        return found;
    }

    /** Returns the entries that {@link #withSameInput} needs of an earlier version: those of the stores, and their names. */
    public static Map<String, String> neededOf(Map<String, String> definitions) {
        Map<String, String> needed = new LinkedHashMap<>(definitions);
        needed.keySet().removeIf(key -> key.startsWith("@") && !key.equals(StoreDefinitions.NAMES));
        return needed;
    }

    private static SequencedMap<String, StoreDefinition> storesIn(Map<String, String> definitions) {
        SequencedMap<String, StoreDefinition> stores = new LinkedHashMap<>();
        definitions.entrySet().stream()
                .map(each -> Map.entry(each.getKey(), StoreDefinition.parse(each.getValue())))
                .filter(each -> each.getValue().isKnown() && !each.getValue().isGivenUp())
                .sorted(Comparator.comparing(
                        each -> "%10s".formatted(each.getValue().get(StoreDefinition.POSITION))))
                .forEach(each -> stores.put(each.getKey(), each.getValue()));
        return stores;
    }

    /** Goes from the strongest evidence to the weakest. Returns the stored names by the declared ones. */
    Map<String, String> find(StateNames present) {
        Feature kindAndSignature = (name, store) -> List.of(GeneratedNames.withoutNumber(name), store.signature());
        pair((name, _) -> GeneratedNames.isGenerated(name) ? null : present.storedName(name), (name, _) -> name);
        pair(kindAndSignature, kindAndSignature);
        pair((_, store) -> store.signature(), (_, store) -> store.signature());
        pair(
                (name, _) -> GeneratedNames.withoutNumber(name),
                (name, store) -> store.isKnown() ? null : GeneratedNames.withoutNumber(name));
        pair((name, _) -> present.storedName(name), (name, _) -> name);
        return pairs;
    }

    private interface Feature extends BiFunction<String, StoreDefinition, @Nullable Object> {}

    /** Pairs, in their order, the stores that have the same feature, if both sides have the same number of them. */
    private void pair(Feature ofDeclared, Feature ofStored) {
        new LinkedHashMap<>(declaredLeft).forEach((name, store) -> {
            Object feature = ofDeclared.apply(name, store);
            List<String> candidates = feature == null ? List.of() : having(feature, storedLeft, ofStored);
            if (candidates.size() == having(feature, declaredLeft, ofDeclared).size()) {
                pairs.put(name, candidates.getFirst());
                declaredLeft.remove(name);
                storedLeft.remove(candidates.getFirst());
            }
        });
    }

    private static List<String> having(@Nullable Object wanted, Map<String, StoreDefinition> stores, Feature feature) {
        return stores.entrySet().stream()
                .filter(each -> Objects.equals(wanted, feature.apply(each.getKey(), each.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }
}
