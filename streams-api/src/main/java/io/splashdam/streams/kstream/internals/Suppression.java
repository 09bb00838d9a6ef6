package io.splashdam.streams.kstream.internals;

import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Suppressed;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Suppressed}.
 *
 * @param limit null if changes are held back until their window closes
 */
public record Suppression<K>(
        @Nullable Duration limit,
        Limits buffer,
        boolean isStrict,
        @Nullable Named named) implements Suppressed<K> {

    /** Holds the limits and the changelog settings of a buffer. */
    public record Limits(long maxRecords, long maxBytes, boolean isLogged, Map<String, String> changelogConfig) {}

    /** Creates a suppression. The buffer must have been created by the methods of {@link Suppressed.BufferConfig}. */
    public static <K> Suppressed<K> of(@Nullable Duration limit, BufferConfig<?> buffer) {
        return new Suppression<>(limit, ((Buffer<?>) buffer).limits, buffer instanceof StrictBufferConfig, null);
    }

    /** Returns a buffer with a changelog and without limits. */
    public static StrictBufferConfig unboundedBuffer() {
        return new Strict(new Limits(Long.MAX_VALUE, Long.MAX_VALUE, true, Map.of()));
    }

    @Override
    public Suppressed<K> withName(@Nullable String name) {
        return new Suppression<>(limit, buffer, isStrict, name == null ? null : Named.as(name));
    }

    private abstract static class Buffer<B extends BufferConfig<B>> implements BufferConfig<B> {
        private final Limits limits;

        Buffer(Limits limits) {
            this.limits = limits;
        }

        abstract B with(Limits changed);

        @Override
        public B withMaxRecords(long count) {
            return with(new Limits(count, limits.maxBytes, limits.isLogged, limits.changelogConfig));
        }

        @Override
        public B withMaxBytes(long bytes) {
            return with(new Limits(limits.maxRecords, bytes, limits.isLogged, limits.changelogConfig));
        }

        @Override
        public B withLoggingDisabled() {
            return with(new Limits(limits.maxRecords, limits.maxBytes, false, Map.of()));
        }

        @Override
        public B withLoggingEnabled(Map<String, String> config) {
            return with(new Limits(limits.maxRecords, limits.maxBytes, true, Map.copyOf(config)));
        }

        @Override
        public StrictBufferConfig withNoBound() {
            return shutDownWhenFull().withMaxRecords(Long.MAX_VALUE).withMaxBytes(Long.MAX_VALUE);
        }

        @Override
        public StrictBufferConfig shutDownWhenFull() {
            return new Strict(limits);
        }

        @Override
        public EagerBufferConfig emitEarlyWhenFull() {
            return new Eager(limits);
        }
    }

    private static final class Strict extends Buffer<StrictBufferConfig> implements StrictBufferConfig {
        Strict(Limits limits) {
            super(limits);
        }

        @Override
        StrictBufferConfig with(Limits changed) {
            return new Strict(changed);
        }
    }

    private static final class Eager extends Buffer<EagerBufferConfig> implements EagerBufferConfig {
        Eager(Limits limits) {
            super(limits);
        }

        @Override
        EagerBufferConfig with(Limits changed) {
            return new Eager(changed);
        }
    }
}
