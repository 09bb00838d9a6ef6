package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes which stores and repartition topics of a topology are the successors of those in the log. A wrong guess
 * would give wrong results, so the proposal is only shown, unless it is the {@link OnlyPairing}. Used once, by one thread.
 */
final class Pairing {
    private final StoredState stored;
    private final List<DeclaredState.Store> declaredLeft;
    private final List<String> storedLeft;
    private final Map<String, String> pairs = new HashMap<>();

    private Pairing(DeclaredState declared, StoredState stored) {
        this.stored = stored;
        this.declaredLeft = new ArrayList<>(declared.stores());
        this.storedLeft = new ArrayList<>(stored.stores());
        // These follow the stores after which they are named.
        declaredLeft.removeIf(store -> store.name().contains(SubTopology.PLANNED));
        storedLeft.removeIf(store -> store.contains(SubTopology.PLANNED));
    }

    /** Returns a complete value of {@code state.names}, which replaces {@code present}. */
    static StateNames propose(DeclaredState declared, StoredState stored, StateNames present) {
        Pairing pairing = new Pairing(declared, stored);
        pairing.pairStores(present);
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

    /** Goes from the strongest evidence to the weakest. */
    private void pairStores(StateNames present) {
        pair(
                store -> GeneratedNames.isGenerated(store.name()) ? null : present.storedName(store.name()),
                store -> store);
        pair(
                store -> List.of(
                        GeneratedNames.withoutNumber(store.name()),
                        store.definition().signature()),
                store -> List.of(
                        GeneratedNames.withoutNumber(store),
                        stored.definition(store).signature()));
        pair(
                store -> store.definition().signature(),
                store -> stored.definition(store).signature());
        pair(
                store -> GeneratedNames.withoutNumber(store.name()),
                store -> stored.definition(store).isKnown() ? null : GeneratedNames.withoutNumber(store));
        pair(store -> present.storedName(store.name()), store -> store);
    }

    /** Pairs, in their order, the stores that have the same feature, if both sides have the same number of them. */
    private void pair(
            Function<DeclaredState.Store, @Nullable Object> ofDeclared, Function<String, @Nullable Object> ofStored) {
        for (DeclaredState.Store store : List.copyOf(declaredLeft)) {
            Object feature = ofDeclared.apply(store);
            List<String> candidates = storedLeft.stream()
                    .filter(each -> feature != null && feature.equals(ofStored.apply(each)))
                    .toList();
            long rivals = declaredLeft.stream()
                    .filter(each -> Objects.equals(feature, ofDeclared.apply(each)))
                    .count();
            if (candidates.size() == rivals) {
                pairs.put(store.name(), candidates.get(0));
                declaredLeft.remove(store);
                storedLeft.remove(candidates.get(0));
            }
        }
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
