package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what the entries of a store mean. Immutable.
 *
 * @param fields by the constants of this class. Empty for a store of which only the changelog is known
 */
public record StoreDefinition(Map<String, String> fields) {
    /** One of key-value, window, session, versioned, buffer and custom. */
    public static final String KIND = "kind";

    /** The windows of the DSL, in words. */
    public static final String WINDOWS = "windows";

    /** The steps and the duration of the pattern for which a store keeps events. */
    static final String PATTERN = "pattern";

    /** The size of the windows of a window store. */
    public static final String WINDOW_SIZE = "window.size.ms";

    /** The class of the serde of the keys. */
    public static final String KEYS = "keys";

    /**
     * The declared records and enums, if the keys have their names as tags (docs/internals/design/serialization.md).
     */
    static final String TYPES = "types";

    /** The fields of JSON keys. With declared types, each class has {@link #keyFields its own entry}, also if it is no key. */
    static final String KEY_FIELDS = "key.fields";

    /** See {@link KeyForms}. */
    static final String KEY_FORMS = "key.forms";

    /** The class of the serde of the values. */
    public static final String VALUES = "values";

    /** The formats of standard serdes, such as long. Another format cannot read their bytes. */
    static final String KEY_FORMAT = "key.format";

    static final String VALUE_FORMAT = "value.format";

    /** Present if the topology no longer has the store. */
    public static final String GIVEN_UP = "given.up";

    static final String GRACE = "grace.ms";

    /** {@link #OWN}, {@link #NONE} or {@link #INPUT}. */
    public static final String CHANGELOG = "changelog";

    static final String OWN = "own";

    /** The store has no changelog. */
    public static final String NONE = "none";

    /** The input topic of a table is the changelog. */
    public static final String INPUT = "input";

    /** The kind of a store that holds records until they are forwarded. */
    public static final String BUFFER = "buffer";

    /** The sub-topology of a store without a changelog. Its files belong to the ids of the tasks. */
    static final String SUB_TOPOLOGY = "sub-topology";

    /** The exchange of a store with windows behind a repartitioning without watermarks. */
    static final String EXCHANGE = "exchange";

    /** The method of the DSL and the input topics, which tell stores with generated names apart. */
    static final String METHOD = "method";

    /** The input topics, separated by commas. */
    public static final String INPUTS = "inputs";

    /** See {@link Placement}. */
    static final String PLACEMENT = "partitioning";

    /** The placement of the records that joins look up in a table. */
    static final String LOOKUPS = "partitioning.of.joins";

    /** The repartition topics directly before a store whose operators have times or hold records, or {@link #NONE}. Offsets keep these times. */
    static final String REPARTITIONS = "repartitions";

    /** The number of tasks over which the keys are spread. */
    static final String TASKS = "tasks";

    /** The methods of the table joins whose results a table is derived from. They decide which rows it has. */
    static final String TABLE_JOINS = "table.joins";

    /** Says whether a table is derived from all updates of windows, or from {@link #FINAL_RESULTS}. */
    static final String WINDOW_RESULTS = "window.results";

    static final String FINAL_RESULTS = "final results";

    /** When the results of windows are forwarded: {@link #ON_CLOSE}, {@link #UNTIL_CLOSE}, or earlier. */
    static final String EMIT = "emit.strategy";

    static final String ON_CLOSE = "onWindowClose";
    static final String UNTIL_CLOSE = "untilWindowCloses";

    /** The place among the stores of the topology, from 0. */
    static final String POSITION = "position";

    static final StoreDefinition UNKNOWN = new StoreDefinition(Map.of());

    /** Copies the fields. */
    public StoreDefinition {
        fields = Collections.unmodifiableMap(new TreeMap<>(fields));
    }

    /** Reads what {@link #toString} has written. */
    public static StoreDefinition parse(String text) {
        return new StoreDefinition(text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (first, last) -> last)));
    }

    /** Returns a field, or an empty text if it is absent. */
    public String get(String field) {
        return fields.getOrDefault(field, "");
    }

    StoreDefinition with(String field, String value) {
        Map<String, String> changed = new HashMap<>(fields);
        changed.put(field, value);
        return new StoreDefinition(changed);
    }

    static String keyFields(String tag) {
        return tag.isEmpty() ? KEY_FIELDS : KEY_FIELDS + ".of." + tag;
    }

    List<String> inputs() {
        return List.of(get(INPUTS).split(","));
    }

    List<String> types() {
        return get(TYPES).isEmpty() ? List.of() : List.of(get(TYPES).split(","));
    }

    /** Returns {@link #TASKS}, or 0 if it is absent. */
    public int tasks() {
        return Integer.parseInt(fields.getOrDefault(TASKS, "0"));
    }

    boolean isKnown() {
        return fields.containsKey(KIND);
    }

    public boolean isGivenUp() {
        return fields.containsKey(GIVEN_UP);
    }

    /** Returns a value that is equal for two stores that only their names and places distinguish. */
    List<String> signature() {
        return Stream.of(KIND, WINDOWS, PATTERN, WINDOW_SIZE, GRACE, KEYS, VALUES, METHOD, INPUTS)
                .map(this::get)
                .toList();
    }

    /** Returns true if the entries of {@code stored} may be readable, and their keys stand for the same windows. */
    boolean hasStructureOf(StoreDefinition stored) {
        // Sessions and the records of a join are stored with their own times, whatever the windows are.
        boolean isOfRecords = get(WINDOW_SIZE).isEmpty()
                || get(WINDOWS).isEmpty()
                || stored.get(WINDOWS).isEmpty();
        return get(KIND).equals(stored.get(KIND))
                && get(WINDOW_SIZE).equals(stored.get(WINDOW_SIZE))
                && (isOfRecords || get(WINDOWS).equals(stored.get(WINDOWS)))
                && Stream.of(KEY_FORMAT, VALUE_FORMAT)
                        .filter(field -> fields.containsKey(field) && stored.fields.containsKey(field))
                        .allMatch(field -> get(field).equals(stored.get(field)));
    }

    /** Returns true if {@code stored} has its entries only in files that this store does not use. */
    boolean losesFilesOf(StoreDefinition stored) {
        return stored.get(CHANGELOG).equals(NONE) && !get(SUB_TOPOLOGY).equals(stored.get(SUB_TOPOLOGY));
    }

    /**
     * Returns the changes since {@code stored} that can make results wrong, in words.
     *
     * @param isGenerated true if the name of the store may have belonged to another operator
     * @param lostEntries the fields by which entries are no longer found, or cannot be read
     * @param all the recorded definitions of all stores
     */
    List<String> changesSince(
            StoreDefinition stored, boolean isGenerated, List<String> lostEntries, Collection<StoreDefinition> all) {
        List<String> compared = new ArrayList<>(List.of(KIND, KEYS, VALUES, PATTERN, CHANGELOG, SUB_TOPOLOGY));
        compared.add(get(WINDOWS).isEmpty() || stored.get(WINDOWS).isEmpty() ? WINDOW_SIZE : WINDOWS);
        // A longer grace period opens closed windows again, whose entries may have expired.
        if (!get(GRACE).isEmpty()
                && stored.get(GRACE).matches("[0-9]+")
                && Long.parseLong(get(GRACE)) > Long.parseLong(stored.get(GRACE))) {
            compared.add(GRACE);
        }
        compared.addAll(lostEntries);
        if (differs(TABLE_JOINS, stored)) {
            compared.add(TABLE_JOINS);
        }
        // A final result does not replace the updates that an aggregation has already added.
        if (differs(WINDOW_RESULTS, stored) && get(WINDOW_RESULTS).equals(FINAL_RESULTS)) {
            compared.add(WINDOW_RESULTS);
        }
        if (differs(EMIT, stored) && dependsOnEmitted(stored)) {
            compared.add(EMIT);
        }
        if (losesOrderOf(stored)) {
            compared.add(EXCHANGE);
        }
        if (isGenerated) {
            compared.add(METHOD);
            // A store may get a further input, unless this makes it look like another one that has moved.
            if (Collections.disjoint(inputs(), stored.inputs())
                    || all.stream().anyMatch(other -> other.signature().equals(signature()))) {
                compared.add(INPUTS);
            }
        }
        return compared.stream()
                .filter(field -> !get(field).equals(stored.get(field)))
                .map(field -> field + " from " + stored.shown(field) + " to " + shown(field))
                .toList();
    }

    /** Returns sentences that say how the results are affected if the store continues with the data of {@code stored}. */
    Stream<String> effectsSince(StoreDefinition stored) {
        return Stream.of(KEYS, TYPES, WINDOWS, PATTERN, GRACE, EMIT, WINDOW_RESULTS, TABLE_JOINS)
                .filter(field -> differs(field, stored))
                .map(field -> switch (field) {
                    case KEYS -> "Another key serde finds the entries only if it writes the same bytes.";
                    case TYPES -> "Entries with a renamed or removed class are not found, or cannot be read.";
                    case WINDOWS -> "The results of earlier records are not calculated again for other windows.";
                    case PATTERN -> "The new pattern sees only those earlier events that the previous one has kept.";
                    case GRACE -> "A longer grace period opens closed windows again, and expired ones start empty.";
                    case TABLE_JOINS -> "Rows keep the results of the previous join until they are updated.";
                    default ->
                        "Results of open windows can be lost or repeated, unless you first end the input of the previous"
                                + " version (" + Remedy.CLOSE_WINDOWS
                                + "). Later records of these windows are then late.";
                });
    }

    /** Returns true if both definitions have a field, with different values. */
    boolean differs(String field, StoreDefinition stored) {
        return fields.containsKey(field)
                && stored.fields.containsKey(field)
                && !get(field).equals(stored.get(field));
    }

    private boolean dependsOnEmitted(StoreDefinition stored) {
        return switch (get(KIND)) {
            // Emitted sessions would never be deleted when they are merged.
            case "session" -> true;
            // Held changes would be emitted as final results before their windows close.
            case BUFFER -> get(EMIT).equals(UNTIL_CLOSE);
            // Open windows would never be emitted without a further record.
            default -> stored.get(EMIT).equals(ON_CLOSE);
        };
    }

    /** Returns true if the records, which have come in the order of their times, now pass a repartition topic. */
    boolean losesOrderOf(StoreDefinition stored) {
        return get(EXCHANGE).matches("topic|packed") && stored.get(EXCHANGE).equals("local");
    }

    private String shown(String field) {
        return fields.getOrDefault(field, "none");
    }

    /** Returns a line {@code field=value} for each field. */
    @Override
    public String toString() {
        return fields.entrySet().stream().map(field -> field + "\n").collect(Collectors.joining());
    }
}
