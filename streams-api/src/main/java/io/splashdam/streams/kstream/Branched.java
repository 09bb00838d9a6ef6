package io.splashdam.streams.kstream;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a branch of a split stream: {@code Branched.withConsumer(large -> large.to("large"))}.
 *
 * <p>Immutable.
 */
public class Branched<K, V> {
    protected final @Nullable String name;
    protected final @Nullable Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chainFunction;
    protected final @Nullable Consumer<? super KStream<K, V>> chainConsumer;

    protected Branched(
            @Nullable String name,
            @Nullable Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chainFunction,
            @Nullable Consumer<? super KStream<K, V>> chainConsumer) {
        this.name = name;
        this.chainFunction = chainFunction;
        this.chainConsumer = chainConsumer;
    }

    /** Creates a copy. */
    protected Branched(Branched<K, V> other) {
        this(other.name, other.chainFunction, other.chainConsumer);
    }

    /** Specifies the end of the name of the branch. */
    public static <K, V> Branched<K, V> as(String name) {
        Objects.requireNonNull(name, "name cannot be null");
        return new Branched<>(name, null, null);
    }

    /** Sets the end of the name of the branch. */
    public Branched<K, V> withName(String name) {
        Objects.requireNonNull(name, "name cannot be null");
        return new Branched<>(name, chainFunction, chainConsumer);
    }

    /** Applies a function to the branch. Its result is the stream that the split returns, unless it is null. */
    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chain) {
        Objects.requireNonNull(chain, "chain cannot be null");
        return new Branched<>(null, chain, null);
    }

    /** Applies a function to a named branch. */
    public static <K, V> Branched<K, V> withFunction(
            Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> chain, @Nullable String name) {
        Objects.requireNonNull(chain, "chain cannot be null");
        return new Branched<>(name, chain, null);
    }

    /** Passes the branch to a consumer. The split does not return it. */
    public static <K, V> Branched<K, V> withConsumer(Consumer<KStream<K, V>> chain) {
        Objects.requireNonNull(chain, "chain cannot be null");
        return new Branched<>(null, null, chain);
    }

    /** Passes a named branch to a consumer. */
    public static <K, V> Branched<K, V> withConsumer(Consumer<? super KStream<K, V>> chain, @Nullable String name) {
        Objects.requireNonNull(chain, "chain cannot be null");
        return new Branched<>(name, null, chain);
    }

    /** Returns the name, or null if it is generated. */
    public @Nullable Named named() {
        return name == null ? null : Named.as(name);
    }

    /** Returns the function that is applied to the branch, or null. */
    public @Nullable Function<? super KStream<K, V>, ? extends @Nullable KStream<K, V>> function() {
        return chainFunction;
    }

    /** Returns the consumer of the branch, or null. */
    public @Nullable Consumer<? super KStream<K, V>> consumer() {
        return chainConsumer;
    }
}
