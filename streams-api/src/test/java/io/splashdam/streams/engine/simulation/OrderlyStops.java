package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.Renewals;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Closes an application that writes the input of another one, records that stop, and starts the application again
 * (docs/internals/design/time.md). This happens once or twice. A stop is shorter than {@link Chain#MAX_WAIT_MS}, so no
 * record may be late.
 */
final class OrderlyStops implements Disruption {
    /** The simulated instances count as the threads of one process, so their crashes leave no entries. */
    private static final String INSTANCE = "process";

    private static final long STOPPED_STEP_MS = 100;

    private final List<Deployment> started;
    private final String lastId;
    private final int applications;
    private final SimulatedLog log;
    private final Random random;
    private final InstantSource clock;
    private final Set<Path> paths;
    private final Renewals renewals;
    private int stopsLeft;

    /** The number of steps until the next stop or start. */
    private int stepsLeft;

    /** Null while all applications run. */
    private Deployment stopped;

    /** The number of results when the last application was first seen with the hold of this stop, or -1. */
    private int resultsAtHold = -1;

    /** @param started grows when applications start */
    OrderlyStops(
            Pipeline pipeline,
            List<Deployment> started,
            SimulatedLog log,
            Random random,
            InstantSource clock,
            Set<Path> paths) {
        this.started = started;
        this.applications = pipeline.applications().size();
        this.lastId = List.copyOf(pipeline.applications().keySet())
                .get(pipeline.applications().size() - 1);
        this.log = log;
        this.random = random;
        this.clock = clock;
        this.paths = paths;
        this.renewals = new Renewals(log, Chain.MAX_WAIT_MS);
        this.stopsLeft = 1 + random.nextInt(2);
        this.stepsLeft = random.nextInt(120);
        log.createTopicIfAbsent(Renewals.PARTITION.topic(), Renewals.PARTITION.partition() + 1, Map.of());
    }

    @Override
    public boolean isOver() {
        return stopsLeft == 0;
    }

    @Override
    public long step() {
        if (stopped != null) {
            observe();
        }
        if (stepsLeft > 0) {
            stepsLeft--;
        } else if (stopped == null) {
            stop();
        } else {
            start();
        }
        return stopped == null ? 0 : STOPPED_STEP_MS;
    }

    private void stop() {
        List<Deployment> writers =
                started.stream().filter(each -> !each.id().equals(lastId)).toList();
        // A writer is passed for good if the applications behind its reader are not known yet.
        if (!writers.isEmpty() && (started.size() == applications || applications == 2)) {
            stopped = writers.get(random.nextInt(writers.size()));
            stopped.stop();
            record(Renewals.stop(stopped.id(), INSTANCE, clock.millis()));
            stepsLeft = 20 + random.nextInt(150);
            resultsAtHold = -1;
        }
    }

    private void start() {
        renewals.follow(Set.of(stopped.id()));
        record(renewals.renewal(stopped.id(), INSTANCE, clock.millis()));
        stopped.resume();
        stopped = null;
        stopsLeft--;
        stepsLeft = random.nextInt(60);
    }

    private void record(Map<String, String> entries) {
        entries.forEach((key, value) ->
                log.partition(Renewals.PARTITION).append(Message.of(CompactedTopic.row(key, value, clock.millis()))));
    }

    private void observe() {
        if (paths.contains(Path.STOP_PASSED) || !hasCommittedHold()) {
            return;
        }
        paths.add(Path.STOP_HELD);
        int results = log.records("results").size();
        if (resultsAtHold < 0) {
            resultsAtHold = results;
        } else if (results > resultsAtHold) {
            paths.add(Path.STOP_PASSED);
        }
    }

    private boolean hasCommittedHold() {
        return log.committedMetadata(lastId, log.latestCommittedOffsets(lastId).keySet()).values().stream()
                .anyMatch(text -> CommitMetadata.decode(text).emittedMs().containsKey(PartitionClock.STOPPED));
    }
}
