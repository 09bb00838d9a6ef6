package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.cleaner.CleanerConfig;
import io.splashdam.broker.log.cleaner.LogCleaner;
import io.splashdam.broker.log.cleaner.LogCleaning;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.replica.SimulatedReplication;
import java.io.IOException;
import java.util.Collections;
import java.util.List;

/** Runs the real log cleaner of a broker in small steps, so that elections and truncations happen during a cleaning. */
final class SimulatedCleaner {
    private static final CleanerConfig MEMORY = new CleanerConfig(4_096, 1_024);

    private final Timeline time;
    private final SimulatedBroker broker;
    private final SimulatedReplication replication;
    private boolean isCleaning;

    SimulatedCleaner(Timeline time, SimulatedBroker broker, SimulatedReplication replication) {
        this.time = time;
        this.broker = broker;
        this.replication = replication;
    }

    void step() throws IOException {
        List<Partition> candidates = broker.partitions.all();
        candidates.removeIf(each -> each.isClosed()
                || !each.log().config().compact()
                || each.log().appender().stagedBytes() > 0);
        if (isCleaning || candidates.isEmpty()) {
            return;
        }
        Collections.shuffle(candidates, time.random());
        for (int i = 0; i < candidates.size() && !isCleaning; i++) {
            beginIfPossible(candidates.get(i));
        }
    }

    private void beginIfPossible(Partition partition) throws IOException {
        PartitionLog log = partition.log();
        LogCleaner cleaner = broker.directory.cleaner();
        CleanablePart part;
        try {
            part = cleaner.cleanablePart(
                    log, partition.lastStableOffset(), replication.readClocks().earliestWallMs());
        } catch (CorruptLogException e) {
            return;
        }
        if (part.from() < part.to() && partition.isCommitted(log.appender().cleaningSnapshot())) {
            proceed(
                    partition,
                    cleaner.begin(
                            log,
                            part,
                            log.appender().cleaningSnapshot(),
                            MEMORY,
                            LogCleaning.Throttle.UNLIMITED,
                            replication.expiryOf(partition)));
        }
    }

    private void proceed(Partition partition, LogCleaning cleaning) throws IOException {
        isCleaning = false;
        try {
            isCleaning = cleaning.step();
        } catch (IOException | RuntimeException e) {
            // As on the cleaner's thread, a failure is expected if the log has been deleted, truncated or damaged.
            if (partition.isClosed()
                    || (e instanceof CorruptLogException
                            && !partition.log().damage().isSound())) {
                return;
            }
            throw e;
        }
        if (isCleaning) {
            broker.process.after(
                    cleaning.isWaiting() ? 100 : time.between(0, 20),
                    broker.process.onDisk(() -> proceed(partition, cleaning)));
        } else {
            broker.directory.cleaner().finished(cleaning);
            time.count("cleaning", partition + " on " + broker.process.host() + " to " + cleaning.end());
        }
    }
}
