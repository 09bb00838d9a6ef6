package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Proposes which stores and repartition topics of a topology are the successors of those in the log. A wrong guess
 * would give wrong results, so the proposal is only shown, unless it is the {@link OnlyPairing}. Used once, by one thread.
 */
final class Pairing {
    private final StoredState stored;
    private final Map<String, String> pairs;

    private Pairing(DeclaredState declared, StoredState stored, StateNames present) {
        this.stored = stored;
        SequencedMap<String, StoreDefinition> now = new LinkedHashMap<>();
        SequencedMap<String, StoreDefinition> before = new LinkedHashMap<>();
        declared.stores().forEach(store -> now.put(store.name(), store.definition()));
        stored.stores().forEach(store -> before.put(store, stored.definition(store)));
        // These follow the stores after which they are named.
        now.keySet().removeIf(store -> store.contains(SubTopology.PLANNED));
        before.keySet().removeIf(store -> store.contains(SubTopology.PLANNED));
        this.pairs = new StorePairs(now, before).find(present);
    }

    /** Returns a complete value of {@code state.names}, which replaces {@code present}. */
    static StateNames propose(DeclaredState declared, StoredState stored, StateNames present) {
        Pairing pairing = new Pairing(declared, stored, present);
        pairing.pairRepartitions(declared.repartitions(), present);
        Map<String, String> proposed = new LinkedHashMap<>();
        for (DeclaredState.Store store : declared.stores()) {
            proposed.put(store.name(), pairing.storedName(store.name()));
        }
        declared.repartitions().stream()
                .filter(topic -> isNumberedByItself(topic) || present.stored().containsKey(topic))
                .forEach(topic -> proposed.put(topic, pairing.storedName(topic)));
        proposed.entrySet()
                .removeIf(pair ->
                        pair.getKey().equals(pair.getValue()) || pair.getKey().contains(SubTopology.PLANNED));
        return new StateNames(proposed, true);
    }

    /** Returns true for a generated name of a repartition topic that is not derived from that of a store. */
    static boolean isNumberedByItself(String topic) {
        return GeneratedNames.isGenerated(topic) && !topic.contains("-STATE-STORE-");
    }

    private void pairRepartitions(List<String> declared, StateNames present) {
        Function<List<String>, List<String>> numbered = topics -> topics.stream()
                .filter(Pairing::isNumberedByItself)
                .sorted(Comparator.comparing(GeneratedNames::number))
                .toList();
        List<String> now = numbered.apply(declared);
        List<String> before = numbered.apply(stored.usedRepartitions());
        if (now.size() == before.size()) {
            IntStream.range(0, now.size()).forEach(index -> pairs.put(now.get(index), before.get(index)));
        }
        declared.stream()
                .filter(topic -> !isNumberedByItself(topic) && present.stored().containsKey(topic))
                .forEach(topic -> pairs.put(topic, present.storedName(topic)));
    }

    /** A store without a predecessor needs another name if its own one is taken. */
    private String storedName(String name) {
        String free = name;
        for (int number = 2; pairs.containsValue(free) || isLeftOver(free); number++) {
            free = name + "-" + number;
        }
        return pairs.getOrDefault(name, free);
    }

    private boolean isLeftOver(String name) {
        return GeneratedNames.isGenerated(name) && stored.definition(name).isGivenUp() && stored.hasData(name);
    }
}
