package io.splashdam.state;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a state store of a topology.
 *
 * @param name unique in the topology. It must be valid as part of a Kafka topic name, because the changelog is named
 *     after the store.
 * @param layout the layout of the values
 * @param isLogged true if the store has a changelog. Without one the store is empty after a restart.
 * @param shape the structure of the keys and the retention time
 * @param changelogConfig topic settings of the changelog by their Kafka names
 * @param type where the entries are kept
 * @param sourceTopic an input topic that serves as the changelog, and that the store does not write; null if the store
 *     has its own changelog or none
 * @param storedName the name of the changelog and of the local files. It differs from {@code name} if the store continues
 *     with the data of a store that had another name
 */
public record StoreSpec(
        String name,
        ValueLayout layout,
        boolean isLogged,
        StoreShape shape,
        Map<String, String> changelogConfig,
        StoreType type,
        @Nullable String sourceTopic,
        String storedName) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,200}");

    /** Creates the specification of a key-value store. */
    public StoreSpec(String name, ValueLayout layout, boolean isLogged) {
        this(name, layout, isLogged, StoreShape.KEY_VALUE);
    }

    /** Creates the specification of a store without additional changelog settings. */
    public StoreSpec(String name, ValueLayout layout, boolean isLogged, StoreShape shape) {
        this(name, layout, isLogged, shape, Map.of(), StoreType.BuiltIn.DEFAULT);
    }

    /** Returns a copy with another type. */
    public StoreSpec withType(StoreType chosen) {
        return new StoreSpec(name, layout, isLogged, shape, changelogConfig, chosen, sourceTopic, storedName);
    }

    /** Returns a copy with another shape. */
    public StoreSpec withShape(StoreShape other) {
        return new StoreSpec(name, layout, isLogged, other, changelogConfig, type, sourceTopic, storedName);
    }

    /** Returns a copy whose values have headers. Versioned stores do not support them, and remain unchanged. */
    public StoreSpec withHeaders() {
        return shape.kind() == StoreShape.Kind.VERSIONED
                ? this
                : new StoreSpec(
                        name, layout.withHeaders(), isLogged, shape, changelogConfig, type, sourceTopic, storedName);
    }

    /** Returns true if the value of a stored key has headers. The times that are stored beside the entries have none. */
    public boolean hasHeadersAt(byte[] key, int at, int length) {
        int prefixBytes = shape.prefixBytes();
        return layout.hasHeaders()
                && (prefixBytes == 0 || !StoreShape.isTimeKey(key, at + prefixBytes, length - prefixBytes));
    }

    /** Creates the specification of a store that does not use an input topic as its changelog. */
    public StoreSpec(
            String name,
            ValueLayout layout,
            boolean isLogged,
            StoreShape shape,
            Map<String, String> changelogConfig,
            StoreType type) {
        this(name, layout, isLogged, shape, changelogConfig, type, null, name);
    }

    /** Returns a copy that is restored from an input topic, or from its own changelog if that is null. */
    public StoreSpec withSourceTopic(@Nullable String topic) {
        return new StoreSpec(name, layout, true, shape, Map.of(), type, topic, storedName);
    }

    /** Returns a copy that keeps its data under another name. */
    public StoreSpec withStoredName(String other) {
        return new StoreSpec(name, layout, isLogged, shape, changelogConfig, type, sourceTopic, other);
    }

    /** Returns true if the store writes its changes to a topic of its own. */
    public boolean hasOwnChangelog() {
        return isLogged && sourceTopic == null;
    }

    /** Returns a copy with other changelog settings. */
    public StoreSpec withChangelogConfig(Map<String, String> config) {
        return new StoreSpec(name, layout, isLogged, shape, config, type, null, storedName);
    }

    /** Returns a copy with or without a changelog. */
    public StoreSpec withLogging(boolean isToBeLogged) {
        return new StoreSpec(
                name, layout, isToBeLogged, shape, isToBeLogged ? changelogConfig : Map.of(), type, null, storedName);
    }

    /** Validates the specification and copies the settings of the changelog. */
    public StoreSpec {
        changelogConfig = Map.copyOf(changelogConfig);
        checkName(name);
        checkName(storedName);
        if (shape.isExpiring() && !layout.hasTimestamp()) {
            throw new IllegalArgumentException("Expected values with timestamps in store " + name
                    + ", because its entries have a time to live, but they have none");
        }
    }

    private static void checkName(String name) {
        if (!NAME.matcher(name).matches() || name.equals(".") || name.equals("..") || name.startsWith("__")) {
            throw new IllegalArgumentException(
                    "Expected a store name of letters, digits, '.', '_' and '-', at most 200,"
                            + " not beginning with '__', but found '" + name + "'");
        }
    }

    /**
     * Returns the specification of the additional store that indexes the entries by expiry time, or null if entries do
     * not expire.
     */
    public @Nullable StoreSpec expiry() {
        return shape.isExpiring()
                ? new StoreSpec(name + "-expiry", ValueLayout.PLAIN, isLogged)
                        .withType(new StoreType.Companion(name))
                        .withStoredName(storedName + "-expiry")
                : null;
    }
}
