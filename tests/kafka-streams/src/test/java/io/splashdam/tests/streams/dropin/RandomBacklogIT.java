package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.example.dropin.random.Backlog;
import org.example.dropin.random.BacklogRuns;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts random topologies behind a backlog on a broker, and compares the calls of their functions, their outputs and
 * their stores with those of Kafka Streams, as far as it defines them. {@link RandomTopologiesIT} does the same in
 * the test drivers.
 *
 * <p>{@code -Drandom.first=N} sets the first seed and {@code -Drandom.seeds=N} their number. {@code
 * -Drandom.modes=CHANGED} selects one way to run them.
 */
class RandomBacklogIT {
    /** A run mostly waits for rebalances, fetches and commits. */
    private static final int SEEDS_IN_FLIGHT = 3 * Runtime.getRuntime().availableProcessors();

    private static final Map<String, String> CLIENT_SETTINGS = Map.of(
            "fetch.max.wait.ms", "20",
            "retry.backoff.ms", "10",
            "linger.ms", "1",
            "metric.reporters", "",
            "enable.metrics.push", "false");

    /** Kafka Streams otherwise looks for closed windows once per second of the wall clock. */
    private static final Map<String, String> APACHE_SETTINGS = Map.of(
            "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", "0",
            "__emit.interval.ms.kstreams.windowed.aggregation__", "0",
            "commit.interval.ms", "20",
            "poll.ms", "20");

    private static final List<Mode> MODES = Stream.of(Mode.values())
            .filter(mode -> mode != Mode.APACHE
                    && mode != Mode.RESTARTED
                    && mode.name().matches(System.getProperty("random.modes", ".*")))
            .toList();

    private final URLClassLoader relocated;
    private final ClassLoader ownApi = new OwnApiLoader();
    private final Set<Long> invalidSeeds = new ConcurrentSkipListSet<>();

    private final Set<Long> refusedSeeds = new ConcurrentSkipListSet<>();

    @TempDir
    Path state;

    /** The ways to run a topology. */
    private enum Mode {
        APACHE,
        RELOCATED_OVER_TCP,
        EMBEDDED_WITH_TOPICS,
        EMBEDDED_WITH_LOCAL_EXCHANGE,

        /** Embedded, with either exchange. In the middle of the input, it is restarted with further operators. */
        CHANGED,

        /** The same without further operators. */
        RESTARTED
    }

    RandomBacklogIT() throws Exception {
        relocated = Library.SPLASHDAM.loader();
    }

    @AfterEach
    void closeLoader() throws Exception {
        relocated.close();
    }

    @Test
    void someSeedsHaveTheSameResults() throws Exception {
        compareSeeds(4);
    }

    @Test
    @Tag("soak")
    void thousandsOfSeedsHaveTheSameResults() throws Exception {
        compareSeeds(Soak.size(2000));
    }

    private void compareSeeds(int defaultCount) throws Exception {
        long first = Long.getLong("random.first", 0);
        int count = Integer.getInteger("random.seeds", defaultCount);
        List<Callable<List<Mode>>> seeds = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            long each = seed;
            seeds.add(() -> compare(each));
        }
        Map<Mode, List<Long>> failed = new EnumMap<>(Mode.class);
        ExecutorService threads = Executors.newFixedThreadPool(SEEDS_IN_FLIGHT);
        try {
            long seed = first;
            for (Future<List<Mode>> result : threads.invokeAll(seeds)) {
                for (Mode mode : result.get()) {
                    failed.computeIfAbsent(mode, any -> new ArrayList<>()).add(seed);
                }
                seed++;
            }
        } finally {
            threads.shutdown();
        }

        System.out.println(count + " seeds from " + first + "; Kafka Streams rejects " + invalidSeeds + "; "
                + refusedSeeds.size() + " changed topologies needed state.names");
        assertThat(failed)
                .as("the seeds that differ; to repeat one: " + command("SEED"))
                .isEmpty();
        assertThat(invalidSeeds).as("the seeds with an invalid topology").hasSizeLessThanOrEqualTo(count / 20);
    }

    /** Returns the modes that fail, and prints why. Kafka Streams must not fail either: it uses our broker. */
    private List<Mode> compare(long seed) throws Exception {
        if (BacklogRuns.isInvalid(seed)) {
            invalidSeeds.add(seed);
            return modesThatAccept(seed);
        }
        Backlog backlog;
        Map<String, List<String>> expected;
        try {
            backlog = new Backlog(seed);
            expected = run(Mode.APACHE, seed, backlog);
        } catch (Exception e) {
            System.out.println("Kafka Streams cannot run seed " + seed + ": " + stackTrace(e));
            return List.of(Mode.APACHE);
        }
        List<Mode> failed = new ArrayList<>();
        StringBuilder report = new StringBuilder();
        for (Mode mode : MODES) {
            String difference;
            try {
                Mode reference = reference(mode, backlog);
                Map<String, List<String>> compared =
                        new TreeMap<>(reference == Mode.APACHE ? expected : run(reference, seed, backlog));
                compared.keySet().removeIf(name -> mode == Mode.CHANGED && dependsOnRestarts(name, backlog));
                difference = difference(compared, run(mode, seed, backlog));
            } catch (Exception e) {
                difference = stackTrace(e);
            }
            if (!difference.isEmpty()) {
                failed.add(mode);
                report.append("\n" + mode + " " + settings(mode, seed) + "\n" + difference);
            }
        }
        if (!failed.isEmpty()) {
            System.out.println("Seed " + seed + " differs. Repeat it with: " + command(seed) + "\n" + backlog + report);
        }
        return failed;
    }

    /** As in Kafka Streams, a restarted store of sliding windows shows expired windows until it gets a record. */
    private static boolean dependsOnRestarts(String result, Backlog backlog) {
        return result.startsWith("calls")
                || (result.startsWith("store ")
                        && backlog.toString()
                                .matches(
                                        "(?s).*sliding windows: [^\\n]*SHORT[^\\n]* " + result.substring(6) + "\\b.*"));
    }

    /** Returns the mode whose results another one must have. */
    private static Mode reference(Mode mode, Backlog backlog) {
        // After a restart, unmatched records of a join can be forwarded some records earlier than without it.
        if (mode == Mode.CHANGED && backlog.toString().matches("(?s).*(OUTERSHARED|shared-join).*")) {
            return Mode.RESTARTED;
        }
        // Our own artifact forwards the deletions that Kafka Streams loses in such a join; see TableChangesIT.
        if (mode != Mode.RELOCATED_OVER_TCP && backlog.joinsRelatedTables()) {
            return mode == Mode.EMBEDDED_WITH_TOPICS ? Mode.EMBEDDED_WITH_LOCAL_EXCHANGE : Mode.EMBEDDED_WITH_TOPICS;
        }
        return Mode.APACHE;
    }

    private List<Mode> modesThatAccept(long seed) throws Exception {
        List<Mode> modes = new ArrayList<>();
        for (Mode mode : List.of(Mode.RELOCATED_OVER_TCP, Mode.EMBEDDED_WITH_TOPICS)) {
            ClassLoader loader = mode == Mode.RELOCATED_OVER_TCP ? relocated : ownApi;
            Method isInvalid = loader.loadClass(BacklogRuns.class.getName()).getMethod("isInvalid", long.class);
            if (!(boolean) Library.invoke(loader, isInvalid, seed)) {
                System.out.println(mode + " accepts the topology of seed " + seed + ", which Kafka Streams rejects.");
                modes.add(mode);
            }
        }
        return modes;
    }

    private static String command(Object seed) {
        return "mvn -Dfast -pl tests/kafka-streams -am verify -Dtest=RandomBacklogIT"
                + " -Drandom.seeds=1 -Drandom.first=" + seed;
    }

    /** Follows the advice of each justified refusal, so that the results of such a topology are compared too. */
    private Map<String, List<String>> run(Mode mode, long seed, Backlog backlog) throws Exception {
        Map<String, String> remedies = new HashMap<>();
        while (true) {
            try {
                return run(mode, seed, backlog, remedies);
            } catch (InvocationTargetException e) {
                Map<String, String> remedy = remedy(mode, String.valueOf(e.getCause()));
                if (remedies.keySet().containsAll(remedy.keySet())) {
                    throw e;
                }
                remedies.putAll(remedy);
            }
        }
    }

    /** Returns the setting that avoids a refusal, or no setting if the failure is not expected. */
    private static Map<String, String> remedy(Mode mode, String failure) {
        // A cycle whose order an operator observes is refused with a packed exchange, or if it has a topic of the user.
        if (failure.matches("(?s).*leads? back to (their|the) tasks.*")) {
            return Map.of("processing.order", "arrival");
        }
        // An input without tags cannot restore a store whose keys have tags. The relocated jar only warns
        // (docs/internals/order.md#where-keys-are).
        if (mode != Mode.RELOCATED_OVER_TCP
                && failure.matches("(?s).*a key as (k\\d+), but the application as ~\\1, .* as its changelog.*")) {
            return Map.of("topology.optimization", "merge.repartition.topics,single.store.self.join");
        }
        return Map.of();
    }

    private Map<String, List<String>> run(Mode mode, long seed, Backlog backlog, Map<String, String> remedies)
            throws Exception {
        Path directory = state.resolve(seed + "-" + mode);
        Map<String, String> settings = new HashMap<>(settings(mode, seed));
        settings.put("state.dir", directory.toString());
        if (mode == Mode.APACHE && backlog.input().size() > 1000) {
            // On a busy machine, Kafka Streams would spend most of a long run in its commits.
            settings.put("commit.interval.ms", "500");
        }
        settings.putAll(remedies);
        if (mode != Mode.APACHE && differsOnPurpose(backlog, settings.get("exchange"))) {
            settings.put("processing.order", "arrival");
        }
        boolean isInterrupted = mode == Mode.CHANGED || mode == Mode.RESTARTED;
        List<Backlog.Entry> first = isInterrupted ? backlog.firstHalf() : backlog.input();
        boolean isOwnApi = mode != Mode.APACHE && mode != Mode.RELOCATED_OVER_TCP;
        if (isOwnApi) {
            // Otherwise windows would count the records that Kafka Streams drops as late.
            settings.put("late.records.wait.ms", "0");
        }
        try (BacklogBroker broker = new BacklogBroker(backlog, first, seed % 2 == 0 ? 10 : 5000, isOwnApi)) {
            BooleanSupplier isConsumed = broker::isConsumed;
            Map<String, List<String>> results;
            if (mode == Mode.APACHE || mode == Mode.RELOCATED_OVER_TCP) {
                settings.putAll(CLIENT_SETTINGS);
                settings.put("bootstrap.servers", broker.splashdam.listen(0));
                ClassLoader loader = mode == Mode.APACHE ? getClass().getClassLoader() : relocated;
                Method overTcp = loader.loadClass(BacklogRuns.class.getName())
                        .getMethod("overTcp", long.class, Map.class, BooleanSupplier.class);
                results = invoke(overTcp, seed, settings, isConsumed);
            } else if (isInterrupted) {
                Set<Backlog.Entry> written = Collections.newSetFromMap(new IdentityHashMap<>());
                written.addAll(first);
                Runnable addInput = () -> broker.write(backlog.input().stream()
                        .filter(entry -> !written.contains(entry))
                        .toList());
                Method changed = ownApi.loadClass(BacklogRuns.InProcess.class.getName())
                        .getMethod(
                                "changed",
                                long.class,
                                Map.class,
                                BooleanSupplier.class,
                                Splashdam.class,
                                Runnable.class,
                                boolean.class);
                results = invoke(changed, seed, settings, isConsumed, broker.splashdam, addInput, mode == Mode.CHANGED);
                if (results.remove("refused") != null) {
                    refusedSeeds.add(seed);
                }
            } else {
                Method embedded = ownApi.loadClass(BacklogRuns.InProcess.class.getName())
                        .getMethod("embedded", long.class, Map.class, BooleanSupplier.class, Splashdam.class);
                results = invoke(embedded, seed, settings, isConsumed, broker.splashdam);
            }
            results.putAll(backlog.outputs(broker::read));
            return results;
        } finally {
            Utils.delete(directory.toFile());
        }
    }

    /** Tests for the differences of {@code processing.order=time} that docs/reference/compatibility.md lists. */
    private static boolean differsOnPurpose(Backlog backlog, String exchange) {
        String inMemory = "local".equals(exchange) ? "|-repartition|-subscription-" : "";
        String steps = backlog.toString();
        boolean mayPassHistory = steps.contains("history=20 ") && steps.contains("stream-table join");
        boolean mayFilterInitialValue = steps.matches("(?s).*windows: [^\\n]*SHORT_WITHOUT_CACHE[^\\n]* filter .*");
        return mayPassHistory
                || mayFilterInitialValue
                || steps.matches("(?si).*(OUTERSHARED|shared-join|session|table-table join" + inMemory + ").*");
    }

    /** Chooses settings that must not change a result. */
    private static Map<String, String> settings(Mode mode, long seed) {
        if (mode == Mode.APACHE) {
            return APACHE_SETTINGS;
        }
        SplittableRandom random = new SplittableRandom(seed * Mode.values().length + mode.ordinal());
        Map<String, String> settings = new HashMap<>();
        settings.put("processing.guarantee", random.nextBoolean() ? "exactly_once_v2" : "at_least_once");
        settings.put("commit.interval.ms", random.nextBoolean() ? "1" : "30");
        if (mode == Mode.EMBEDDED_WITH_LOCAL_EXCHANGE) {
            settings.put("exchange", "local");
            settings.put("num.stream.threads", random.nextBoolean() ? "1" : "4");
        } else if (mode == Mode.CHANGED || mode == Mode.RESTARTED) {
            settings.put("exchange", List.of("local", "packed", "topic").get(random.nextInt(3)));
        } else if (mode == Mode.EMBEDDED_WITH_TOPICS) {
            settings.put("exchange", random.nextBoolean() ? "packed" : "topic");
        } else if (random.nextBoolean()) {
            // Fetches and polls then return only a part of the backlog.
            settings.put("max.partition.fetch.bytes", "500");
            settings.put("max.poll.records", "25");
        }
        settings.putIfAbsent("exchange", random.nextInt(3) == 0 ? "packed" : "topic");
        return settings;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, List<String>> invoke(Method method, Object... arguments) throws Exception {
        return (Map<String, List<String>>)
                Library.invoke(method.getDeclaringClass().getClassLoader(), method, arguments);
    }

    /** Describes the first list that differs, and names the others. The text is empty if all are equal. */
    private static String difference(Map<String, List<String>> expected, Map<String, List<String>> found) {
        List<String> names = expected.keySet().stream()
                .filter(name -> !expected.get(name).equals(found.get(name)))
                .toList();
        if (names.isEmpty()) {
            return "";
        }
        String first = names.get(0);
        return names + "\n" + Transcripts.difference(expected.get(first), found.getOrDefault(first, List.of()));
    }

    private static String stackTrace(Exception thrown) {
        StringWriter text = new StringWriter();
        (thrown instanceof InvocationTargetException ? thrown.getCause() : thrown)
                .printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
