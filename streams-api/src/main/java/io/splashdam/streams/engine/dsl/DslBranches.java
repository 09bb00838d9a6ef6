package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.operator.Branch;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.BranchedKStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Predicate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Implements {@link BranchedKStream} by adding nodes to the graph. Owned by the thread that builds the topology. */
final class DslBranches<K, V> implements BranchedKStream<K, V> {
    private final Graph graph;
    private final DslStream<K, V> stream;
    private final String node;
    private final Choices choices = new Choices();
    private final Map<String, KStream<K, V>> streams = new LinkedHashMap<>();

    private static final class Choices implements Branch.Branches {
        private final List<BiPredicate<@Nullable Object, @Nullable Object>> predicates = new ArrayList<>();
        private final List<String> names = new ArrayList<>();
        private @Nullable String defaultName;

        @Override
        public List<BiPredicate<@Nullable Object, @Nullable Object>> predicates() {
            return predicates;
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public @Nullable String defaultName() {
            return defaultName;
        }
    }

    DslBranches(Graph graph, DslStream<K, V> stream, String parent, @Nullable Named named) {
        this.graph = graph;
        this.stream = stream;
        this.node = graph.name(named, "KSTREAM-BRANCH-");
        graph.addProcessor(node, parent, Branch.of(choices));
    }

    @Override
    public BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate) {
        return branch(predicate, unnamed());
    }

    @Override
    @SuppressWarnings(
            "unchecked") // operators work on objects; the types are those that the user's own functions declare
    public BranchedKStream<K, V> branch(Predicate<? super K, ? super V> predicate, Branched<K, V> branched) {
        Predicate<@Nullable Object, @Nullable Object> test =
                (Predicate<@Nullable Object, @Nullable Object>) (Predicate<?, ?>) predicate;
        choices.predicates.add(test::test);
        choices.names.add(add(branched, choices.predicates.size()));
        return this;
    }

    @Override
    public Map<String, KStream<K, V>> defaultBranch() {
        return defaultBranch(unnamed());
    }

    @Override
    public Map<String, KStream<K, V>> defaultBranch(Branched<K, V> branched) {
        choices.defaultName = add(branched, 0);
        return Map.copyOf(streams);
    }

    @Override
    public Map<String, KStream<K, V>> noDefaultBranch() {
        return Map.copyOf(streams);
    }

    private String add(Branched<K, V> branched, int number) {
        Named named = branched.named();
        graph.newName("KSTREAM-BRANCH-"); // a number is used up: Kafka Streams does so
        String name = node + (named != null ? named.name() : String.valueOf(number));
        graph.addProcessor(name, node, PassThrough.factory());
        KStream<K, V> branchStream = stream.at(name);
        if (branched.function() != null) {
            KStream<K, V> made = branched.function().apply(branchStream);
            if (made != null) {
                streams.put(name, made);
            }
        } else if (branched.consumer() != null) {
            branched.consumer().accept(branchStream);
        } else {
            streams.put(name, branchStream);
        }
        return name;
    }

    private static <K, V> Branched<K, V> unnamed() {
        return Branched.withFunction(branch -> branch);
    }
}
