package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.task.MisplacedKey;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Runs the pipeline of one seed with faults, lets it come to rest, and compares its results with the expected ones.
 *
 * <p>The range of a seed selects its kind of scenario. In most ranges, {@code late.records.wait.ms} is 0, because the
 * wait would hide faults of the order.
 *
 * <pre>
 *     negative  serdes that keep values as objects, lose data, or depend on the topic; mutable values
 *            0  random operators. A third of the seeds has watermarks, delays, retries or outer joins
 *    5,000,000  joins of tables, mostly by a foreign key, while their producers lag
 *    9,000,000  chains of up to four windows and joins
 *   10,000,000  held records before joins with shared tables
 *  400,000,000  inputs that hold time, in any order
 *  410,000,000  a source that writes snapshots, pauses, aborts and restarts
 *  420,000,000  a writer that stops and continues
 *  430,000,000  timers
 *  440,000,000  timers whose input arrives in batches (Deliveries)
 *  470,000,000  patterns of events, with and without such batches
 *  600,000,000  a task that finds a misplaced key while it runs
 *  700,000,000  inputs that get more partitions and another partitioner
 *  800,000,000  chains and cycles of applications that find each other
 *  900,000,000  results of one record that take paths of different lengths, and meet again
 * </pre>
 */
final class Simulation {
    private static final long STEP_MS = 20;

    /** A run has stalled if records are left, and no transaction has ended for so many steps. */
    private static final int STALLED_STEPS = 3_000;

    /** A run has ended if the results are right, and no transaction has ended for so many steps. */
    private static final int QUIET_STEPS = 40;

    /** All tasks are running after so many steps. */
    private static final int START_STEPS = 300;

    private static final int MAX_STEPS = 100_000;

    /** From this seed on, all pipelines have held records and joins with shared tables. */
    static final long FIRST_SEED_WITH_TABLES = 10_000_000;

    /** From this seed on, all pipelines are {@link Diamonds}. */
    static final long FIRST_SEED_OF_DIAMONDS = 900_000_000;
    /** The million seeds from this one on have chains of operators that hold time. */
    static final long FIRST_SEED_WITH_STAGES = 9_000_000;
    /** From this seed on, a million seeds are those of {@link RandomTableJoins}. */
    static final long FIRST_SEED_WITH_FOREIGN_KEYS = 5_000_000;

    /** The million seeds from this one have inputs that hold time, with real dates and in any {@linkplain InputShape order}. */
    static final long FIRST_SEED_WITH_INPUT_HOLDS = 400_000_000;

    /** The million seeds from this one get their input from a {@link SnapshotSource}. */
    static final long FIRST_SEED_OF_SNAPSHOTS = 410_000_000;

    /** The million seeds from this one have {@link RandomChains} with {@link OrderlyStops}. */
    static final long FIRST_SEED_OF_STOPS = 420_000_000;

    /** The million seeds from this one have {@link RandomTimers}. */
    static final long FIRST_SEED_OF_TIMERS = 430_000_000;

    /** The million seeds from this one have {@link RandomTimers} with each kind of {@link Deliveries} in turn. */
    static final long FIRST_SEED_OF_DELIVERIES = 440_000_000;

    /** The million seeds from this one have {@link RandomTimers} with a pattern. Every other one has {@link Deliveries}. */
    static final long FIRST_SEED_OF_PATTERNS = 470_000_000;

    /** The million seeds from this one are those of {@link RandomSwitch}. */
    static final long FIRST_SEED_OF_SWITCHES = 600_000_000;

    /** The million seeds from this one have {@link MovedKeys}. */
    static final long FIRST_SEED_OF_MOVED_KEYS = 700_000_000;

    /** The million seeds from this one have {@link RandomChains}. */
    static final long FIRST_SEED_OF_CHAINS = 800_000_000;

    private final Random random;
    private final OpenCalls calls;
    private final SimulatedLog log;
    private final Scenario scenario;
    private final Pipeline pipeline;
    private final List<Deployment> deployments = new ArrayList<>();
    private final List<Deployment> unstarted = new ArrayList<>();
    private final Set<Path> paths = EnumSet.noneOf(Path.class);
    private final boolean hasSnapshots;
    private final boolean hasTimers;
    private final Disruption disruption;

    /** A fault happens in one of so many steps, or never if this is 0. */
    private final int faultInterval;

    /** A marker is written in one of so many steps. */
    private final int markerSlowness;

    private long nowMs;
    private boolean hasHungWriter;

    /** True if only the wait protects the input. It does not cover a snapshot that has begun before a task starts. */
    private boolean arrivesUnsorted;

    private boolean changesInstances;

    /** @param seed negative for other serdes than Kafka's: chains of items if it is even, and otherwise kept texts */
    Simulation(long seed) {
        this(seed, 1_800_000_000_000L);
    }

    Simulation(long seed, long wallClockMs) {
        nowMs = wallClockMs;
        calls = new OpenCalls(seed);
        // The first numbers of generators with neighbouring seeds are similar.
        random = new Random(new SplittableRandom(seed).nextLong());
        InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
        hasSnapshots = isAmong(seed, FIRST_SEED_OF_SNAPSHOTS);
        boolean hasStops = isAmong(seed, FIRST_SEED_OF_STOPS);
        boolean hasPattern = isAmong(seed, FIRST_SEED_OF_PATTERNS);
        hasTimers = hasPattern || isAmong(seed, FIRST_SEED_OF_TIMERS) || isAmong(seed, FIRST_SEED_OF_DELIVERIES);
        Deliveries.Kind delivery = isAmong(seed, FIRST_SEED_OF_DELIVERIES) || (hasPattern && seed % 2 == 0)
                ? Deliveries.Kind.values()[(int) ((hasPattern ? seed / 2 : seed) % Deliveries.Kind.values().length)]
                : null;
        RandomTimers delivered = delivery == null ? null : RandomTimers.forDeliveries(random, delivery, nowMs);
        if (delivered != null) {
            scenario = hasPattern ? delivered.scenarioWithPattern() : delivered.scenario();
            scenario.pipeline().description().add(delivery.name());
        } else if (hasSnapshots) {
            // A snapshot promises the results of a backlog.
            InputShape shape = InputShape.ofSnapshots(random, nowMs);
            scenario = first(() -> scenarioWithInputHolds(clock, shape), each -> !each.isLive());
        } else if (hasStops) {
            InputShape shape = InputShape.ofStops(random, nowMs);
            scenario = first(
                    () -> RandomChains.scenario(random, calls, clock, shape),
                    each -> !each.switchesToArrival()
                            && each.pipeline().announcements().retiring.isEmpty());
        } else if (isAmong(seed, FIRST_SEED_OF_MOVED_KEYS)) {
            scenario = RandomPipeline.scenarioWithMovedKeys(random, calls);
        } else if (isAmong(seed, FIRST_SEED_OF_CHAINS)) {
            scenario = RandomChains.scenario(random, calls, clock, InputShape.WITHOUT_HOLDS);
        } else if (isAmong(seed, FIRST_SEED_OF_SWITCHES)) {
            scenario = RandomSwitch.scenario(random);
        } else if (isAmong(seed, FIRST_SEED_WITH_INPUT_HOLDS)) {
            InputShape shape = InputShape.random(random, nowMs);
            scenario = scenarioWithInputHolds(clock, shape);
            arrivesUnsorted = scenario.isLive() && !shape.isSorted();
        } else if (isAmong(seed, FIRST_SEED_OF_TIMERS) || hasPattern) {
            InputShape shape = InputShape.random(random, nowMs);
            RandomTimers timers = new RandomTimers(random, shape);
            scenario = hasPattern ? timers.scenarioWithPattern() : timers.scenario();
            arrivesUnsorted = scenario.isLive() && !shape.isSorted();
        } else if (seed >= FIRST_SEED_OF_DIAMONDS) {
            scenario = DiamondsTest.scenario(random, calls);
        } else if (seed < 0 && seed % 2 == 0) {
            Item.Kind kind = Item.Kind.number(seed / 2);
            scenario = RandomItems.scenario(random, kind.isRefusedAsState() ? Item.Kind.LOSSY_SERDE : kind);
        } else if (isAmong(seed, FIRST_SEED_WITH_FOREIGN_KEYS)) {
            scenario = RandomTableJoins.scenario(random);
        } else if (seed >= FIRST_SEED_WITH_TABLES) {
            scenario = RandomHolds.scenarioWithTables(random, calls, clock, InputShape.WITHOUT_HOLDS);
        } else if (seed >= FIRST_SEED_WITH_STAGES) {
            scenario = new RandomStages(random, calls, InputShape.WITHOUT_HOLDS).scenario();
        } else {
            scenario = random.nextInt(3) == 0
                    ? RandomHolds.scenario(random, calls, clock, InputShape.WITHOUT_HOLDS)
                    : RandomPipeline.scenario(random, calls);
        }
        Serde<String> values = seed < 0 ? new KeptText() : Serdes.String();
        pipeline = scenario.pipeline();
        // The time of a stop counts, so an instance that starts after a freeze need not wait.
        faultInterval = arrivesUnsorted || delivery == Deliveries.Kind.FREEZE
                ? 0
                : random.nextInt(4) * (delivery == null ? 6 : 60);
        markerSlowness = 1 + random.nextInt(4);
        log = new SimulatedLog(random, random.nextInt(3) > 0);
        pipeline.partitions().forEach((topic, count) -> log.createTopicIfAbsent(topic, count, Map.of()));
        for (String id : pipeline.applications().keySet()) {
            deployments.add(new Deployment(id, pipeline, values, log, calls, random, clock));
        }
        deployments.forEach(each -> each.connect(pipeline, deployments));
        deployments.stream()
                .filter(each -> pipeline.announcements().late.contains(each.id()))
                .forEach(unstarted::add);
        deployments.removeAll(unstarted);
        followAnnouncements();
        if (delivered != null) {
            disruption = new Deliveries(delivery, scenario, delivered::groupOf, log, deployments, random);
        } else if (hasSnapshots) {
            disruption = new SnapshotSource(scenario, log, random, clock, paths);
        } else {
            disruption =
                    hasStops ? new OrderlyStops(pipeline, deployments, log, random, clock, paths) : Disruption.NONE;
        }
    }

    private static boolean isAmong(long seed, long firstOfMillion) {
        return seed / 1_000_000 == firstOfMillion / 1_000_000;
    }

    private static Scenario first(Supplier<Scenario> generator, Predicate<Scenario> suits) {
        return Stream.generate(generator).filter(suits).findFirst().orElseThrow();
    }

    private Scenario scenarioWithInputHolds(InstantSource clock, InputShape shape) {
        return switch (random.nextInt(3)) {
            case 0 -> RandomHolds.scenario(random, calls, clock, shape);
            case 1 -> RandomHolds.scenarioWithTables(random, calls, clock, shape);
            default -> new RandomStages(random, calls, shape).scenario();
        };
    }

    private void followAnnouncements() {
        while (pipeline.announcements().isOn && deployments.stream().anyMatch(each -> each.follow(pipeline))) {
            Trace.print("an application has found other neighbors");
        }
    }

    /** Readers first wait for the new input of the retired writer, and then notice that it is silent or hangs. */
    private void retire(Deployment writer) {
        // Repartitioned records do not count as lag until their markers have been written.
        for (int steps = 0, quietSteps = 0; steps < MAX_STEPS && quietSteps < QUIET_STEPS; steps++) {
            step();
            quietSteps = writer.laggingPartitions().isEmpty() ? quietSteps + 1 : 0;
        }
        writer.retire();
        deployments.remove(writer);
        log.partition(new TopicPartition("in0", 0)).append(Message.of(0, "never", "read"));
        for (int steps = random.nextInt(30); steps > 0; steps--) {
            step();
        }
        // Behind a hung writer, an application in between would be overtaken too.
        hasHungWriter = deployments.size() == 1 && random.nextInt(3) > 0;
        if (!hasHungWriter) {
            pipeline.announcements().silence(writer.id());
            followAnnouncements();
        }
    }

    /** Lets instances come and go while there are faults, so that applications begin and end to bypass their repartition topics. */
    Simulation withChangingInstances() {
        changesInstances = !arrivesUnsorted && !(disruption instanceof Deliveries);
        return this;
    }

    /** Returns the number of results that have been compared. */
    int run() {
        Results expected = scenario.expected();
        try {
            deployments.forEach(each -> each.setBypassPaths(changesInstances ? paths : null));
            runWithFaults();
            deployments.forEach(each -> each.setBypassPaths(null));
            while (!unstarted.isEmpty()) {
                step();
            }
            deployments.stream()
                    .filter(each -> each.id().equals(pipeline.announcements().retiring))
                    .findAny()
                    .ifPresent(this::retire);
            runToRest(expected);
        } finally {
            deployments.forEach(Deployment::close);
        }
        return expected.count();
    }

    /** Returns the paths that the run has taken. */
    Set<Path> paths() {
        return paths;
    }

    private void runWithFaults() {
        List<SourceRecord> input = hasSnapshots || disruption instanceof Deliveries ? List.of() : scenario.input();
        Deque<SourceRecord> left = new ArrayDeque<>(input);
        if (arrivesUnsorted) {
            for (int steps = 0; steps < START_STEPS; steps++) {
                step();
            }
        } else {
            append(left, scenario.isLive() ? random.nextInt(2) * random.nextInt(input.size() + 1) : input.size());
        }
        int maxBurst = 1 + random.nextInt(8);
        int faultySteps = 30 + random.nextInt(100);
        for (int steps = faultySteps; steps > 0 || !left.isEmpty() || !disruption.isOver(); steps--) {
            nowMs += disruption.isOver() ? 0 : disruption.step();
            if (random.nextInt(3) == 0) {
                append(left, 1 + random.nextInt(maxBurst));
            }
            step();
            if (changesInstances && !hasTimers && disruption.isOver() && random.nextInt(30) == 0) {
                // A pause of the input lets the applications catch up. It would also let the wall clock fire timers.
                for (int quiet = 0; quiet < 3 * QUIET_STEPS; quiet++) {
                    step();
                }
            }
            if (scenario.switchesToArrival() && steps == faultySteps / 3) {
                deployments.getLast().switchToArrival();
            }
            if (faultInterval > 0 && random.nextInt(faultInterval) == 0 && !deployments.isEmpty()) {
                deployments.get(random.nextInt(deployments.size())).disturb();
            }
        }
    }

    private void append(Deque<SourceRecord> left, int count) {
        for (int i = 0; i < count && !left.isEmpty(); i++) {
            if (pipeline.moved().beginAt(scenario.input().size() - left.size(), log)) {
                deployments.forEach(each -> each.connect(pipeline, deployments));
            }
            SourceRecord record = left.remove();
            Trace.print("appending %s", record);
            log.partition(record.partition()).append(record.message());
        }
    }

    private void runToRest(Results expected) {
        int quietSteps = 0;
        // A slow reader can need many steps to reach the end of a partition, and commits nothing meanwhile.
        int stalledSteps = 0;
        for (int steps = 0; !isOver(stalledSteps, expected); steps++) {
            if (steps == MAX_STEPS) {
                throw new AssertionError(
                        "Expected the commits to end, but they go on; lagging: " + laggingPartitions());
            }
            // Idle operators wait for a minute.
            nowMs += pipeline.description().contains(RandomStages.IDLE) && quietSteps > QUIET_STEPS ? 500 : 0;
            nowMs += pipeline.inputWaitMs().get() != 0 && quietSteps > QUIET_STEPS ? 200 : 0;
            nowMs += hasHungWriter && quietSteps > QUIET_STEPS ? 10_000 : 0;
            long before = log.changes();
            long readsBefore = log.furtherReads();
            step();
            quietSteps = log.changes() == before ? quietSteps + 1 : 0;
            stalledSteps = quietSteps > 0 && log.furtherReads() == readsBefore ? stalledSteps + 1 : 0;
            if (quietSteps == QUIET_STEPS
                    && laggingPartitions().isEmpty()
                    && results().equals(expected)) {
                return;
            }
        }
        if (!laggingPartitions().isEmpty()) {
            throw new AssertionError(
                    "Expected all input to be processed, but the run has stalled in " + laggingPartitions());
        }
        results().expectEqualTo(expected);
    }

    /** The wall clock fires a timer after two waits. With a long wait, a slow instance needs more steps for these, and commits nothing meanwhile. */
    private boolean isOver(int stalledSteps, Results expected) {
        if (stalledSteps == STALLED_STEPS) {
            return !hasTimers
                    || pipeline.inputWaitMs().get() <= InputWait.SHORT_MS
                    || results().equals(expected);
        }
        return stalledSteps == 3 * STALLED_STEPS;
    }

    private void step() {
        nowMs += STEP_MS;
        if (!unstarted.isEmpty() && random.nextInt(25) == 0) {
            deployments.add(unstarted.remove(random.nextInt(unstarted.size())));
            followAnnouncements();
        }
        try {
            deployments.forEach(Deployment::step);
        } catch (MisplacedKey found) {
            Trace.print("%s", found.getMessage());
            pipeline.moved().onMisplaced(found);
            deployments.forEach(each -> each.connect(pipeline, deployments));
        }
        calls.endSome();
        log.writeMarkers(marker -> random.nextInt(markerSlowness) == 0);
    }

    private List<TopicPartition> laggingPartitions() {
        return deployments.stream()
                .flatMap(deployment -> deployment.laggingPartitions().stream())
                .toList();
    }

    private Results results() {
        return Results.of(pipeline, log::records);
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(pipeline.description());
        lines.add("%s, %s log, fault interval %d, partitions %s"
                .formatted(
                        hasSnapshots ? "snapshots" : scenario.isLive() ? "live" : "backlog",
                        log.isRemote() ? "remote" : "embedded",
                        faultInterval,
                        pipeline.partitions()));
        deployments.forEach(deployment -> lines.add(deployment.toString()));
        return String.join("\n", lines);
    }
}
