package io.splashdam.streams.state;

import io.splashdam.streams.DslStoreFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the key-value store that an operator of the DSL needs; see {@link DslStoreSuppliers}. Immutable. */
public class DslKeyValueParams {
    private final String name;
    private final DslStoreFormat dslStoreFormat;

    /** Creates the description of a store with or without timestamps. */
    public DslKeyValueParams(String name, boolean isTimestamped) {
        this(name, isTimestamped ? DslStoreFormat.TIMESTAMPED : DslStoreFormat.PLAIN);
    }

    /** Creates a description. The name must not be null. */
    public DslKeyValueParams(String name, DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name, "name cannot be null");
        this.dslStoreFormat = dslStoreFormat;
    }

    /** Returns the name of the store. */
    public String name() {
        return name;
    }

    /** Returns what the store keeps with each value. */
    public DslStoreFormat dslStoreFormat() {
        return dslStoreFormat;
    }

    /** Returns true if the format is {@link DslStoreFormat#TIMESTAMPED}. */
    public boolean isTimestamped() {
        return dslStoreFormat == DslStoreFormat.TIMESTAMPED;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DslKeyValueParams that
                && Objects.equals(name, that.name)
                && dslStoreFormat == that.dslStoreFormat;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, dslStoreFormat);
    }

    @Override
    public String toString() {
        return "DslKeyValueParams{name='" + name + "'dslStoreFormat=" + dslStoreFormat + "}";
    }
}
