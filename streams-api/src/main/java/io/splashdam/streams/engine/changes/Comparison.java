package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.plan.TaskCountChange;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides what a start does with each store and repartition topic, if they keep their data under the given names. */
record Comparison(DeclaredState declared, StoredState stored, StateNames names) {

    List<StateChange> changes() {
        Set<String> used = storedNames(declared, names);
        return Stream.of(
                        declared.stores().stream().map(this::ofStoreAmongOthers),
                        stored.stores().stream()
                                .filter(store -> !used.contains(store))
                                .map(this::ofUnusedStore),
                        declared.repartitions().stream().flatMap(this::ofRepartition),
                        stored.usedRepartitions().stream()
                                .filter(topic -> !used.contains(topic))
                                .map(this::ofUnusedRepartition))
                .flatMap(Function.identity())
                .toList();
    }

    /** Returns true if windows now get their records through a repartition topic. */
    boolean losesOrder() {
        return declared.stores().stream()
                .anyMatch(store -> store.definition().losesOrderOf(stored.definition(names.storedName(store.name()))));
    }

    /** Returns the fields of a store by which its keys may go to other tasks than those with their entries. */
    List<String> movedKeys(DeclaredState.Store store) {
        String name = names.storedName(store.name());
        StoreDefinition before = stored.definition(name);
        // The planner now hashes the bytes of the store, but a removed or added repartitioning may hash others.
        if (store.isRoutedByKey() && Stream.of(before, store.definition()).noneMatch(Placement::hasHashOfOtherBytes)) {
            return List.of();
        }
        String entries = store.definition().get(StoreDefinition.PLACEMENT);
        if (stored.keyMoves().movesKeys(name, before.get(StoreDefinition.PLACEMENT), entries)) {
            return List.of(StoreDefinition.PLACEMENT);
        }
        return store.definition().differs(StoreDefinition.LOOKUPS, before)
                        && stored.keyMoves()
                                .movesKeys(name, entries, store.definition().get(StoreDefinition.LOOKUPS))
                ? List.of(StoreDefinition.LOOKUPS)
                : List.of();
    }

    /** Only the changelog shows which of the declared types are keys. It is read only if one of them has changed. */
    Stream<String> changedKeyFields(DeclaredState.Store store) {
        String name = names.storedName(store.name());
        return store.definition().fields().keySet().stream()
                .filter(field -> field.startsWith(StoreDefinition.KEY_FIELDS))
                .filter(field -> store.definition().differs(field, stored.definition(name)))
                .filter(field -> field.equals(StoreDefinition.KEY_FIELDS)
                        || stored.keyFields().apply(name).contains(field));
    }

    /** Returns the reason why a store would not find one of its keys, although their serde and their fields are the same. */
    Optional<String> changedKey(DeclaredState.Store store) {
        String name = names.storedName(store.name());
        StoreDefinition before = stored.definition(name);
        StoreKeys keys = store.keys();
        if (keys == null
                || !before.isKnown()
                || keys.forms().includeThoseOf(before)
                || Stream.of(StoreDefinition.KIND, StoreDefinition.KEYS)
                        .anyMatch(field -> store.definition().differs(field, before))
                || Stream.concat(changedKeyFields(store), lostTypes(store))
                        .findAny()
                        .isPresent()) {
            return Optional.empty();
        }
        List<String> lost = keys.forms().lostSince(before);
        if (!lost.isEmpty()
                && before.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.NONE)
                && stored.hasData(name)) {
            return Optional.of("it has no changelog, and its keys may contain " + String.join(", ", lost));
        }
        return stored.changedKey().apply(name, keys);
    }

    /** Returns {@link StoreDefinition#TYPES} if the entries of a store may contain a class that is no longer declared. */
    private Stream<String> lostTypes(DeclaredState.Store store) {
        String name = names.storedName(store.name());
        StoreDefinition before = stored.definition(name);
        Set<String> lost = new TreeSet<>(before.types());
        lost.removeAll(store.definition().types());
        return !lost.isEmpty() && mayHold(store, lost) ? Stream.of(StoreDefinition.TYPES) : Stream.empty();
    }

    /** Returns true if a store may have entries with one of some tags, or may still receive such records. */
    private boolean mayHold(DeclaredState.Store store, Set<String> tags) {
        List<String> holders = store.holders().stream().map(names::storedName).toList();
        return !stored.changelogs().containsAll(holders)
                || stored.usedRepartitions().stream().anyMatch(stored.hasUnread())
                || holders.stream().anyMatch(each -> stored.holdsClass().test(each, tags));
    }

    /** Returns the changes of all stores whose entries another number of tasks has written. */
    Stream<TaskCountChange> taskCountChanges() {
        return declared.stores().stream().flatMap(store -> taskCountChange(store).stream());
    }

    private Optional<TaskCountChange> taskCountChange(DeclaredState.Store store) {
        String name = names.storedName(store.name());
        StoreDefinition recorded = stored.definition(name);
        int now = store.definition().tasks();
        if (now == 0 || now == recorded.tasks() || store.definition().losesFilesOf(recorded)) {
            return Optional.empty();
        }
        int before = stored.tasks(name);
        return before == 0 || before == now
                ? Optional.empty()
                : Optional.of(
                        new TaskCountChange(before, now, store.has(StoreDefinition.CHANGELOG, StoreDefinition.OWN)));
    }

    /** Returns the names under which the stores and repartition topics of a topology keep their data. */
    static Set<String> storedNames(DeclaredState declared, StateNames names) {
        return Stream.concat(
                        declared.stores().stream().map(DeclaredState.Store::name), declared.repartitions().stream())
                .map(names::storedName)
                .collect(Collectors.toSet());
    }

    /** An operator that is added before an equal one takes its name and its data. The later one then looks new. */
    private StateChange ofStoreAmongOthers(DeclaredState.Store store) {
        StateChange change = taskCountChange(store)
                .map(tasks -> change(store, StateChange.Outcome.CHANGED, tasks.problem(), ""))
                .orElseGet(() -> ofStore(store));
        boolean hasMoreStores = declared.stores().size() > stored.stores().size();
        DeclaredState.Store twin = hasMoreStores
                        && change.outcome() == StateChange.Outcome.NEW
                        && !change.problem().isEmpty()
                ? keptTwin(store.name(), store.definition())
                : null;
        return twin == null
                ? change
                : change(
                        store,
                        change.outcome(),
                        "has the same definition as the " + twin.label()
                                + ", and one of them is new; give that one a name",
                        "");
    }

    private StateChange ofStore(DeclaredState.Store store) {
        String storedName = names.storedName(store.name());
        StoreDefinition before = stored.definition(storedName);
        boolean isFromInput = store.has(StoreDefinition.CHANGELOG, StoreDefinition.INPUT);
        if (isFromInput && store.schemas().stream().anyMatch(StoreSchemas::isOfKeys)) {
            // A restore copies the keys of the producers, which may contain another id than those of the store.
            String problem = "has keys with a schema, and would lose rows if its input were its changelog. Leave"
                    + " reuse.ktable.source.topics out of topology.optimization";
            return change(store, StateChange.Outcome.CHANGED, problem, "");
        }
        boolean hasChangelog = stored.changelogs().contains(storedName);
        List<String> changes = before.isKnown()
                ? store.definition()
                        .changesSince(
                                before,
                                GeneratedNames.isGenerated(store.name()),
                                Stream.of(movedKeys(store).stream(), changedKeyFields(store), lostTypes(store))
                                        .flatMap(Function.identity())
                                        .toList(),
                                stored.definitions().values())
                : List.of();
        Optional<String> changedKey = changedKey(store);
        if (changedKey.isPresent()) {
            List<String> all = Stream.concat(changes.stream(), Stream.of("form of keys (" + changedKey.get() + ")"))
                    .toList();
            return Objects.requireNonNullElseGet(
                    ofSchemas(store, before, all), () -> ofChangedStore(store, before, all));
        }
        StateChange unreadable = ofSchemas(store, before, changes);
        if (unreadable != null && (isFromInput || stored.hasData(storedName))) {
            return unreadable;
        }
        boolean isSame = changes.isEmpty() && !before.isGivenUp();
        boolean isPresent = store.has(StoreDefinition.CHANGELOG, StoreDefinition.OWN) ? hasChangelog : before.isKnown();
        if (isFromInput
                && before.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.OWN)
                && stored.hasData(storedName)) {
            String problem =
                    "would be rebuilt from its input instead of its changelog, because of topology.optimization."
                            + " It would lose the rows that the input no longer has, and those whose keys the producer serializes"
                            + " differently than the application";
            return change(store, StateChange.Outcome.CHANGED, problem, store.name() + "@input");
        }
        if (isFromInput || (isSame && isPresent)) {
            return change(store, StateChange.Outcome.KEPT, "", "");
        }
        if (before.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.INPUT)
                && store.inputs().stream().anyMatch(stored.isProcessed())) {
            String problem =
                    "has used topic " + before.get(StoreDefinition.INPUTS) + " as its changelog, and would lose"
                            + " its rows. Set topology.optimization to all or reuse.ktable.source.topics again. A table with"
                            + " versions or a time to live always has its own changelog, and requires "
                            + Remedy.RECALCULATE_OR_RESET;
            return change(store, StateChange.Outcome.CHANGED, problem, "");
        }
        if (!isSame && stored.hasData(storedName)) {
            return ofChangedStore(store, before, changes);
        }
        // The first start may have ended before it has created this changelog.
        Set<String> inputs = isSame && before.isKnown() ? store.committedWith() : store.inputs();
        boolean lacksRecords = store.has(StoreDefinition.CHANGELOG, StoreDefinition.OWN)
                && !store.has(StoreDefinition.KIND, StoreDefinition.BUFFER)
                && inputs.stream().anyMatch(stored.isProcessed());
        return change(
                store,
                StateChange.Outcome.NEW,
                lacksRecords ? "would start empty, without the records that have been processed" : "",
                store.name());
    }

    /** Returns null if the schemas and classes fit the entries. Keys with another schema would find no entry, so that cannot be confirmed. */
    private @Nullable StateChange ofSchemas(DeclaredState.Store store, StoreDefinition before, List<String> others) {
        List<String> changes = new ArrayList<>(others);
        boolean hasOtherKeys = false;
        for (StoreSchemas side : store.schemas()) {
            hasOtherKeys |= changes.addAll(side.change(before, stored.schemas()).toList()) && side.isOfKeys();
        }
        if (store.classes() != null) {
            store.classes()
                    .change(before, stored.schemas(), tags -> mayHold(store, tags))
                    .forEach(changes::add);
        }
        if (changes.size() == others.size()) {
            return null;
        }
        StateChange change = ofChangedStore(store, before, changes);
        return hasOtherKeys ? change(store, change.outcome(), change.problem(), "") : change;
    }

    private StateChange ofChangedStore(DeclaredState.Store store, StoreDefinition before, List<String> changes) {
        String consequence = store.definition().losesFilesOf(before)
                ? "would lose the data in its local files"
                : "has data of another definition";
        String problem = changes.isEmpty()
                ? "would continue with the data of a store that was given up earlier"
                : consequence + ": it has changed its " + String.join(", and its ", changes);
        // The hash limits the confirmation to this change, so that it does no harm if it stays in the settings.
        String confirmation = "%s@%04x".formatted(store.name(), problem.hashCode() & 0xffff);
        boolean isUsable =
                !before.isKnown() || (store.definition().hasStructureOf(before) && !miscounts(store, before));
        return change(store, StateChange.Outcome.CHANGED, problem, isUsable ? confirmation : "");
    }

    /**
     * Returns true if an aggregate would be wrong for good. Another join lets it subtract rows that it has never added,
     * and a new {@code onWindowClose} emits the windows again that it has added.
     */
    private boolean miscounts(DeclaredState.Store store, StoreDefinition before) {
        StoreDefinition now = store.definition();
        boolean emitsAgain = declared.stores().stream()
                .anyMatch(other -> other.has(StoreDefinition.EMIT, StoreDefinition.ON_CLOSE)
                        && other.definition()
                                .differs(StoreDefinition.EMIT, stored.definition(names.storedName(other.name()))));
        return Set.of("count", "reduce", "aggregate").contains(now.get(StoreDefinition.METHOD))
                && (now.differs(StoreDefinition.TABLE_JOINS, before)
                        || (emitsAgain && now.differs(StoreDefinition.WINDOW_RESULTS, before)));
    }

    private static StateChange change(
            DeclaredState.Store store, StateChange.Outcome outcome, String problem, String confirmation) {
        return new StateChange(store.name(), store.label(), outcome, problem, confirmation);
    }

    private StateChange ofUnusedStore(String store) {
        StoreDefinition definition = stored.definition(store);
        boolean isBuffer = definition.get(StoreDefinition.KIND).equals(StoreDefinition.BUFFER);
        String problem = "";
        if (store.contains(SubTopology.COPY)) {
            // The original has the same rows.
            return new StateChange(store, unusedLabel(store), StateChange.Outcome.GIVEN_UP, "", store);
        }
        DeclaredState.Store twin = keptTwin(store, definition);
        if (twin != null) {
            problem = "is no longer in the topology, or has become the " + twin.label()
                    + ", which has the same definition";
        } else if ((isBuffer || GeneratedNames.isGenerated(store)) && stored.hasData(store)) {
            problem = isBuffer
                    ? "is no longer in the topology, and may hold records that were never forwarded"
                    : "is no longer in the topology";
        }
        return new StateChange(store, unusedLabel(store), StateChange.Outcome.GIVEN_UP, problem, store);
    }

    /** Keeps a generated name only if no earlier start has recorded the method, as after a run of Kafka Streams. */
    private String unusedLabel(String store) {
        String method = stored.definition(store).get(StoreDefinition.METHOD);
        return GeneratedNames.isGenerated(store) && !method.isEmpty()
                ? "store of an earlier " + method
                : "store " + store;
    }

    private String topicLabel(String topic) {
        if (!GeneratedNames.isGenerated(topic)) {
            return "repartition topic " + topic;
        }
        return declared.stores().stream()
                .filter(store ->
                        store.topicsOfTask().contains(topic) && !store.call().isEmpty())
                .map(store -> "repartition topic before " + store.call())
                .findFirst()
                .orElse("unnamed repartition topic");
    }

    /** Returns a store with data that only its number distinguishes from this one, so that it may have the wrong data. */
    private DeclaredState.@Nullable Store keptTwin(String name, StoreDefinition definition) {
        return declared.stores().stream()
                .filter(store -> GeneratedNames.isGenerated(name) && !names.isConfirmed(store.name()))
                .filter(store -> GeneratedNames.withoutNumber(store.name()).equals(GeneratedNames.withoutNumber(name)))
                .filter(store -> !definition.isKnown()
                        || definition.signature().equals(store.definition().signature()))
                .filter(store -> ofStore(store).outcome() == StateChange.Outcome.KEPT)
                .filter(store -> stored.hasData(names.storedName(store.name())))
                .findFirst()
                .orElse(null);
    }

    /** A repartition topic is state only as far as it has unread records. */
    private Stream<StateChange> ofRepartition(String topic) {
        String storedName = names.storedName(topic);
        if (!stored.repartitions().contains(storedName)) {
            return Stream.empty();
        }
        boolean mayBeOfAnother = stored.definition(storedName).isGivenUp()
                || (!names.stored().containsKey(topic) && haveNumbersChanged(topic, Pairing::isNumberedByItself))
                || haveNumbersChanged(storedName, each -> withoutCutNumber(each).equals(withoutCutNumber(storedName)));
        return Stream.of(
                mayBeOfAnother && stored.hasUnread().test(storedName)
                        ? new StateChange(
                                topic,
                                topicLabel(topic),
                                StateChange.Outcome.CHANGED,
                                "has unread records that may be those of another operator",
                                topic)
                        : new StateChange(topic, topicLabel(topic), StateChange.Outcome.KEPT, "", ""));
    }

    private static String withoutCutNumber(String topic) {
        return topic.replaceFirst("-forward-[0-9]+-repartition$", " ");
    }

    private boolean haveNumbersChanged(String topic, Predicate<String> isInSeries) {
        Function<Stream<String>, Set<String>> numbered =
                topics -> topics.filter(isInSeries).collect(Collectors.toSet());
        return isInSeries.test(topic)
                && !numbered.apply(stored.usedRepartitions().stream())
                        .equals(numbered.apply(declared.repartitions().stream().map(names::storedName)));
    }

    private StateChange ofUnusedRepartition(String topic) {
        String problem = stored.hasUnread().test(topic)
                ? "is no longer in the topology, but has unread records, which would be lost. To finish them, run the"
                        + " previous version without new input until it has caught up"
                : "";
        return new StateChange(topic, topicLabel(topic), StateChange.Outcome.GIVEN_UP, problem, topic);
    }
}
