package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes the input of {@link RandomTimers} in batches, between which a timer could report an absence too early. */
final class Deliveries implements Disruption {
    /** Six seconds, in which all waits pass. */
    private static final int PAUSE_STEPS = 300;

    /** After a freeze, the records that have waited at the port need less than half a second. */
    private static final int THAW_STEPS = 20;

    private static final long FREEZE_MS = 100 * 86_400_000L;
    private static final long YEAR_2062_MS = 2_903_299_200_000L;

    private final Kind kind;
    private final SimulatedLog log;
    private final List<Deployment> deployments;
    private final Deque<List<SourceRecord>> batches = new ArrayDeque<>();
    private int stepsToNext = PAUSE_STEPS;

    enum Kind {
        /** Each input of a run is exported up to a time of its own. */
        NIGHTS,

        /** The same, and the first night has a line of the year 2062. */
        FUTURE_LINE,

        /** The records of some keys arrive in any order, when time has passed them. */
        LATE_BATCH,

        /** A service is frozen beyond all deadlines, and gets the rest of its input soon afterwards. */
        FREEZE,

        /** A service gets the {@link #NIGHTS} from sources of exports. */
        EXPORTS
    }

    /** @param groupOf returns the key that the operator gets for a key of the input */
    Deliveries(
            Kind kind,
            Scenario scenario,
            UnaryOperator<String> groupOf,
            SimulatedLog log,
            List<Deployment> deployments,
            Random random) {
        this.kind = kind;
        this.log = log;
        this.deployments = deployments;
        List<SourceRecord> left = new ArrayList<>(scenario.input());
        switch (kind) {
            case NIGHTS, FUTURE_LINE, EXPORTS -> {
                deployments.forEach(each -> each.setService(kind == Kind.EXPORTS));
                deployments.forEach(each -> each.setExports(kind == Kind.EXPORTS));
                for (int night = 0; night < 2; night++) {
                    Map<String, Long> endsMs = scenario.pipeline().inputs().keySet().stream()
                            .collect(Collectors.toMap(topic -> topic, topic -> anyTimeMs(left, random)));
                    take(
                            left,
                            each -> timeMs(each) <= endsMs.get(each.partition().topic()));
                }
            }
            case LATE_BATCH -> {
                int late = random.nextInt(2);
                take(left, each -> (groupOf.apply(each.message().keyText()).hashCode() & 1) != late);
                Collections.shuffle(left, random);
            }
            case FREEZE -> {
                long endMs = anyTimeMs(left, random);
                take(left, each -> timeMs(each) <= endMs);
            }
        }
        batches.add(left);
        if (kind == Kind.FUTURE_LINE) {
            Message line = Message.of(YEAR_2062_MS, RandomTimers.markOf(0, scenario.pipeline()), "v");
            List<SourceRecord> first = batches.element();
            first.add(random.nextInt(first.size() + 1), new SourceRecord(new TopicPartition("in", 0), 0, line));
        }
    }

    private static long timeMs(SourceRecord record) {
        return record.message().timestampMs();
    }

    private static long anyTimeMs(List<SourceRecord> records, Random random) {
        return records.isEmpty() ? 0 : timeMs(records.get(random.nextInt(records.size())));
    }

    private void take(List<SourceRecord> left, Predicate<SourceRecord> isInBatch) {
        batches.add(left.stream().filter(isInBatch).collect(Collectors.toCollection(ArrayList::new)));
        left.removeIf(isInBatch);
    }

    @Override
    public long step() {
        if (--stepsToNext > 0) {
            return kind == Kind.FREEZE && batches.size() == 1 && stepsToNext == THAW_STEPS ? FREEZE_MS : 0;
        }
        stepsToNext = PAUSE_STEPS;
        for (SourceRecord record : batches.remove()) {
            Trace.print("appending %s", record);
            log.partition(record.partition()).append(record.message());
        }
        if (isOver()) {
            // The wall clock fires the last timers.
            deployments.forEach(each -> each.setService(true));
            deployments.forEach(each -> each.setExports(false));
        }
        return 0;
    }

    @Override
    public boolean isOver() {
        return batches.isEmpty();
    }
}
