package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.simulation.DiskDamage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Damages the disk of one machine at a time, while its broker runs or is down.
 *
 * <pre>
 *  damage ─► consumers read at random ─► restart ─► scrubber ─► all its replicas are sound ─► next machine
 * </pre>
 *
 * Some files are only read at a start, so a machine does not count as healed without one.
 */
final class StorageFaults {
    private static final int HEALING_MS = 30_000;

    private final Cluster cluster;
    private final Timeline time;
    private final Consumer<Machine> restarter;
    private @Nullable Machine victim;
    private @Nullable SimulatedProcess damagedProcess;
    private boolean hasEnded;

    /** @param restarter ends the process of a machine in a random way, and starts it later */
    StorageFaults(Cluster cluster, Consumer<Machine> restarter) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.restarter = restarter;
    }

    /** Begins to inject faults. */
    void start() {
        cluster.clients.every(100, this::read);
        cluster.clients.every(time.between(500, 2_000), () -> {
            if (victim != null) {
                heal(victim);
            } else if (!hasEnded) {
                Machine machine = time.anyOf(cluster.machines);
                // The end of the journal matters only after a crash.
                if (time.oneIn(3)) {
                    restarter.accept(machine);
                }
                damage(machine);
            }
        });
    }

    private void damage(Machine machine) throws IOException {
        if (machine.isRunning() && machine.broker() == null) {
            return;
        }
        List<DiskDamage.Kind> kinds = new ArrayList<>(List.of(DiskDamage.Kind.values()));
        kinds.addAll(List.of(DiskDamage.Kind.FLIPPED_BIT, DiskDamage.Kind.FLIPPED_BIT));
        if (machine.isRunning()) {
            // Writes would fail as on a broken disk.
            kinds.remove(DiskDamage.Kind.MISSING_DIRECTORY);
        }
        DiskDamage.Fault fault = new DiskDamage(machine.disk(), time.random(), cluster.history::mayBeOs)
                .inCluster()
                .inject(kinds);
        if (fault != null) {
            time.count(fault.kind().name(), "broker " + machine.id + " " + fault.places());
            fault.places().forEach(each -> time.count("damaged " + typeOf(each, fault), each));
            victim = machine;
            damagedProcess = machine.process();
            machine.setDamaged(true);
        }
    }

    private static String typeOf(DiskDamage.Place place, DiskDamage.Fault fault) {
        return fault.kind() == DiskDamage.Kind.MISSING_DIRECTORY ? LogFiles.LOGS : place.type();
    }

    private void read() {
        Machine machine = victim;
        SimulatedBroker broker = machine == null ? null : machine.broker();
        if (broker != null) {
            broker.process.after(0, () -> {
                if (!broker.partitions.all().isEmpty()) {
                    NoDamagedRecordServed.check(cluster, time.anyOf(broker.partitions.all()));
                }
            });
        }
    }

    private void heal(Machine machine) {
        SimulatedBroker broker = machine.broker();
        if (broker == null) {
            return;
        }
        if (broker.process == damagedProcess && (hasEnded || time.oneIn(2))) {
            restarter.accept(machine);
            return;
        }
        broker.process.after(0, broker.process.onDisk(() -> {
            // A crash could otherwise bring back deleted segments, which are not scrubbed.
            broker.directory.persistStartOffsets(
                    broker.partitions.all().stream().map(Partition::log).toList());
            for (Partition each : broker.partitions.all()) {
                scrub(each);
            }
            if (victim == machine
                    && broker.process != damagedProcess
                    && unsound().isEmpty()) {
                time.count("healed", machine.id);
                machine.setDamaged(false);
                victim = null;
            }
        }));
    }

    private static void scrub(Partition replica) throws IOException {
        try {
            Batches.read(replica.log(), replica.startOffset(), replica.endOffset());
        } catch (CorruptLogException e) {
            // The read has reported it.
        }
    }

    private List<Partition> unsound() {
        List<Partition> replicas = victim.broker().partitions.all();
        replicas.removeIf(each -> each.log().damage().isSound());
        return replicas;
    }

    /**
     * Waits until the last victim has healed. Returns false if it cannot, because other faults have taken the sound
     * copies of a partition. That partition has stopped at the damage, and the victim says why.
     */
    boolean finish() {
        hasEnded = true;
        for (int waitedMs = 0; victim != null && waitedMs < HEALING_MS; waitedMs += 100) {
            time.runFor(100);
        }
        if (victim == null) {
            return true;
        }
        if (victim.broker() == null || unsound().isEmpty()) {
            throw new AssertionError("Expected broker " + victim.id + " to start");
        }
        for (Partition each : unsound()) {
            PartitionHistory partition = cluster.history.of(each.log().id());
            PartitionImage state = partition.state();
            if (state.replicas().stream().anyMatch(id -> id != victim.id && partition.isElectable(id))) {
                throw new AssertionError("Expected " + each + " on broker " + victim.id + " to be repaired in " + state
                        + ": " + each.log().damage().reason());
            }
            time.count("stopped at damage", each + " " + state);
        }
        return false;
    }
}
