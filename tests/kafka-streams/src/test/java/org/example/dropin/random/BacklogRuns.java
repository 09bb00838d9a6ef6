package org.example.dropin.random;

import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.StartFailure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.state.QueryableStoreType;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/**
 * Runs the topology of a {@link Backlog} until its input has been consumed, and returns its stores and calls. The class
 * loader determines the library, so the signatures have only types that all loaders share.
 */
public final class BacklogRuns {
    private BacklogRuns() {}

    /** Returns true if the library rejects the topology, for example because two nodes have the same name. */
    public static boolean isInvalid(long seed) {
        try {
            new Backlog(seed);
            return false;
        } catch (TopologyException e) {
            return true;
        }
    }

    /** Runs a {@code KafkaStreams}. */
    public static Map<String, List<String>> overTcp(
            long seed, Map<String, String> settings, BooleanSupplier isConsumed) {
        Backlog backlog = new Backlog(seed);
        Map<String, List<String>> results;
        try (KafkaStreams streams = new KafkaStreams(backlog.topology, backlog.settings(settings))) {
            CompletableFuture<Void> failure = new CompletableFuture<>();
            streams.setUncaughtExceptionHandler(exception -> {
                failure.completeExceptionally(exception);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            awaitEnd(() -> streams.state() == KafkaStreams.State.RUNNING && isConsumed.getAsBoolean(), failure);
            results = backlog.stores(name -> streams.store(StoreQueryParameters.fromNameAndType(name, typeOf(name))));
        }
        results.putAll(backlog.calls());
        return results;
    }

    private static QueryableStoreType<?> typeOf(String store) {
        if (store.startsWith("windows")) {
            return QueryableStoreTypes.windowStore();
        }
        return store.startsWith("sessions") ? QueryableStoreTypes.sessionStore() : QueryableStoreTypes.keyValueStore();
    }

    private static void awaitEnd(BooleanSupplier isConsumed, CompletableFuture<Void> failure) {
        await("the input is consumed")
                .atMost(Duration.ofMinutes(2))
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(10))
                .until(() -> failure.isDone() || isConsumed.getAsBoolean());
        failure.getNow(null);
    }

    /** Requires a class loader that renames the packages of Kafka Streams to those of Splashdam. */
    public static final class InProcess {
        private InProcess() {}

        /** Runs the topology on an embedded broker. */
        public static Map<String, List<String>> embedded(
                long seed, Map<String, String> settings, BooleanSupplier isConsumed, Splashdam broker) {
            Backlog backlog = new Backlog(seed, Restart.NONE, settings);
            Map<String, List<String>> results = run(backlog, settings, isConsumed, broker);
            results.putAll(backlog.calls());
            return results;
        }

        /**
         * Runs the topology twice, and then with some more filters. If that start is refused, it is repeated with the
         * names that the message proposes. Returns the stores, and the key {@code refused} in this case.
         *
         * @param addInput called before the changed topology starts
         * @param isChanged false to leave out the filters
         */
        public static Map<String, List<String>> changed(
                long seed,
                Map<String, String> settings,
                BooleanSupplier isConsumed,
                Splashdam broker,
                Runnable addInput,
                boolean isChanged) {
            Map<Integer, Set<String>> memories = new ConcurrentHashMap<>();
            Backlog original = new Backlog(seed, new Restart(memories, 0, 0), settings);
            run(original, settings, isConsumed, broker);
            run(original, settings, isConsumed, broker);
            addInput.run();
            SplittableRandom random = new SplittableRandom(seed);
            Backlog changed = new Backlog(
                    seed,
                    new Restart(
                            memories,
                            random.nextInt(Math.max(1, original.streamCount())),
                            isChanged ? 1 + random.nextInt(8) : 0),
                    settings);
            try {
                return run(changed, settings, isConsumed, broker);
            } catch (StartFailure e) {
                Matcher proposal =
                        Pattern.compile("and set state\\.names=(\\S+)").matcher(e.getMessage());
                if (!proposal.find()) {
                    throw e;
                }
                Map<String, String> fixed = new HashMap<>(settings);
                fixed.put("state.names", proposal.group(1));
                Map<String, List<String>> results = run(changed, fixed, isConsumed, broker);
                results.put("refused", List.of());
                return results;
            }
        }

        private static Map<String, List<String>> run(
                Backlog backlog, Map<String, String> settings, BooleanSupplier isConsumed, Splashdam broker) {
            var topology = (io.splashdam.streams.Topology) (Object) backlog.topology;
            try (var app =
                    new io.splashdam.streams.KafkaStreams(topology, backlog.settings(settings), Embedded.on(broker))) {
                CompletableFuture<Void> failure = new CompletableFuture<>();
                app.setStateListener(
                        (to, from) -> Optional.ofNullable(app.failure()).ifPresent(failure::completeExceptionally));
                app.start();
                awaitEnd(
                        () -> app.state() == io.splashdam.streams.KafkaStreams.State.RUNNING
                                && isConsumed.getAsBoolean(),
                        failure);
                return backlog.stores(name -> view(app, name));
            }
        }

        private static Object view(io.splashdam.streams.KafkaStreams app, String store) {
            if (store.startsWith("windows")) {
                return app.windowStore(store);
            }
            return store.startsWith("sessions") ? app.sessionStore(store) : app.store(store);
        }
    }
}
