package io.splashdam.streams.state;

import io.splashdam.streams.DslStoreFormat;
import io.splashdam.streams.kstream.EmitStrategy;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Describes the window store that an operator of the DSL needs; see {@link DslStoreSuppliers}. Immutable. */
public class DslWindowParams {
    private final String name;
    private final Duration retentionPeriod;
    private final Duration windowSize;
    private final boolean retainDuplicates;
    private final EmitStrategy emitStrategy;
    private final boolean isSlidingWindow;
    private final DslStoreFormat dslStoreFormat;

    /** Creates the description of a store with or without timestamps. */
    public DslWindowParams(
            String name,
            Duration retentionPeriod,
            Duration windowSize,
            boolean retainDuplicates,
            EmitStrategy emitStrategy,
            boolean isSlidingWindow,
            boolean isTimestamped) {
        this(
                name,
                retentionPeriod,
                windowSize,
                retainDuplicates,
                emitStrategy,
                isSlidingWindow,
                isTimestamped ? DslStoreFormat.TIMESTAMPED : DslStoreFormat.PLAIN);
    }

    /** Creates a description. The name must not be null. */
    public DslWindowParams(
            String name,
            Duration retentionPeriod,
            Duration windowSize,
            boolean retainDuplicates,
            EmitStrategy emitStrategy,
            boolean isSlidingWindow,
            DslStoreFormat dslStoreFormat) {
        this.name = Objects.requireNonNull(name, "name cannot be null");
        this.retentionPeriod = retentionPeriod;
        this.windowSize = windowSize;
        this.retainDuplicates = retainDuplicates;
        this.emitStrategy = emitStrategy;
        this.isSlidingWindow = isSlidingWindow;
        this.dslStoreFormat = dslStoreFormat;
    }

    /** Returns the name of the store. */
    public String name() {
        return name;
    }

    /** Returns how long entries must be kept, in stream time. */
    public Duration retentionPeriod() {
        return retentionPeriod;
    }

    /** Returns the size of a window. */
    public Duration windowSize() {
        return windowSize;
    }

    /** Returns true if a key may have several values in one window. */
    public boolean retainDuplicates() {
        return retainDuplicates;
    }

    /** Returns when the operator forwards its results. */
    public EmitStrategy emitStrategy() {
        return emitStrategy;
    }

    /** Returns true if the windows slide with the records. */
    public boolean isSlidingWindow() {
        return isSlidingWindow;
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
        return other instanceof DslWindowParams that
                && Objects.equals(name, that.name)
                && Objects.equals(retentionPeriod, that.retentionPeriod)
                && Objects.equals(windowSize, that.windowSize)
                && retainDuplicates == that.retainDuplicates
                && Objects.equals(emitStrategy, that.emitStrategy)
                && isSlidingWindow == that.isSlidingWindow
                && dslStoreFormat == that.dslStoreFormat;
    }

    @Override
    public int hashCode() {
        return Objects.hash(
                name, retentionPeriod, windowSize, retainDuplicates, emitStrategy, isSlidingWindow, dslStoreFormat);
    }

    @Override
    public String toString() {
        return "DslWindowParams{name='" + name + "', retentionPeriod=" + retentionPeriod + ", windowSize=" + windowSize
                + ", retainDuplicates=" + retainDuplicates + ", emitStrategy=" + emitStrategy + ", isSlidingWindow="
                + isSlidingWindow + ", dslStoreFormat=" + dslStoreFormat + "}";
    }
}
