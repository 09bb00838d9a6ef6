package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.simulation.cluster.Machine.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Injects faults at random times, without a limit on how many overlap. Each seed uses its own selection of them, because
 * a run with all kinds of faults rarely gets far with any one.
 */
final class Faults {
    private static final int HOUR_MS = 3_600_000;

    private final Cluster cluster;
    private final Timeline time;
    private final List<Consumer<Machine>> selection = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>(List.of(Failure.KILL, Failure.POWER_LOSS));
    private final StorageFaults storage;
    private boolean hasEnded;
    private long calmUntilMs;

    Faults(Cluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time;
        List<Consumer<Machine>> kinds = List.of(
                this::crash,
                machine -> crashWithin(machine, 60),
                this::shutDown,
                this::stayAway,
                this::pause,
                machine -> machine.hangDisk(durationMs()),
                this::cutLink,
                machine -> partitionNetwork(),
                this::delayMetadata,
                this::jumpClock,
                machine -> cluster.controllers.fence(machine.id),
                machine -> cluster.controllers.injectFault());
        for (int count = time.between(3, 12); count > 0; count--) {
            selection.add(time.anyOf(kinds));
        }
        if (time.oneIn(3)) {
            failures.add(Failure.DISK_LOSS);
        }
        if (time.oneIn(2)) {
            cluster.setLogChangeListener(this::onLogChange);
        }
        if (time.oneIn(3)) {
            cluster.setProposalListener(this::onProposal);
        }
        if (time.oneIn(2)) {
            cluster.machines.forEach(
                    each -> each.capacity.setFreeBytes(DiskCapacity.MARGIN_BYTES + time.between(0, 3_000)));
        }
        storage = new StorageFaults(cluster, this::restart);
        if (!time.oneIn(3)) {
            storage.start();
        }
        cluster.network.setFaultsPerMille(time.anyOf(List.of(0, 2, 10, 30)));
        cluster.clients.every(time.between(250, 1_000), () -> {
            if (!hasEnded && time.nowMs() >= calmUntilMs) {
                time.anyOf(selection).accept(time.anyOf(cluster.machines));
            }
        });
    }

    /** Crashes at random times would rarely hit a truncation or a deletion. */
    private void onLogChange(Machine machine) {
        if (time.oneIn(4)) {
            crashWithin(machine, 40);
        }
    }

    /** Delays a proposal, while the replica that it adds to the ISR is fenced or restarted, and cannot fetch. */
    private void onProposal(IsrChange change) {
        if (!hasEnded && time.oneIn(12)) {
            Machine added = cluster.machine(
                    List.copyOf(change.isr().keySet()).get(change.isr().size() - 1));
            int delayMs = time.between(100, 1_500);
            cluster.network.delayNextMessage(delayMs);
            cluster.machines.forEach(each -> cut(each.id, added.id, delayMs + 100));
            time.after(0, () -> {
                if (time.oneIn(2)) {
                    added.fail(time.anyOf(failures));
                }
                cluster.controllers.fence(added.id);
                added.start();
            });
        }
    }

    private void crash(Machine machine) {
        machine.fail(time.anyOf(failures));
        if (time.oneIn(2)) {
            cluster.controllers.fence(machine.id);
        }
        restartLater(machine);
    }

    private void restart(Machine machine) {
        if (time.oneIn(3)) {
            shutDown(machine);
        } else {
            machine.fail(time.oneIn(2) ? Failure.KILL : Failure.POWER_LOSS);
            restartLater(machine);
        }
    }

    private void crashWithin(Machine machine, int diskOperations) {
        if (!hasEnded) {
            machine.crashAfter(time.between(0, diskOperations), () -> crash(machine));
        }
    }

    private void shutDown(Machine machine) {
        machine.shutDown(() -> restartLater(machine));
    }

    /** Lasts long enough for the others to remove tombstones and markers, which they rarely do under further faults. */
    private void stayAway(Machine machine) {
        time.count("long absence", machine.id);
        int durationMs = time.between(3_000, 6_000);
        if (time.oneIn(2)) {
            calmUntilMs = time.nowMs() + durationMs - 500;
        }
        if (time.oneIn(3)) {
            cluster.machines.forEach(each -> cut(machine.id, each.id, durationMs));
        } else {
            machine.fail(Failure.KILL);
            time.after(durationMs, machine::start);
        }
    }

    private void restartLater(Machine machine) {
        time.after(durationMs(), () -> {
            machine.start();
            if (time.oneIn(8)) {
                crashWithin(machine, 200);
            }
        });
    }

    private void pause(Machine machine) {
        time.count("pause", machine.id);
        machine.process().pause(durationMs());
    }

    private void cutLink(Machine machine) {
        int other = time.anyOf(cluster.network.hosts());
        time.count("link cut", other + " to " + machine.id);
        cut(other, machine.id, durationMs());
    }

    /** Separates some hosts from the others. Clients reach both sides. */
    private void partitionNetwork() {
        Map<Boolean, List<Integer>> sides = cluster.network.hosts().stream()
                .filter(host -> host != Cluster.CLIENT_HOST)
                .collect(Collectors.partitioningBy(host -> time.oneIn(3)));
        time.count("network partition", sides.values());
        int durationMs = durationMs();
        for (int one : sides.get(true)) {
            for (int other : sides.get(false)) {
                cut(one, other, durationMs);
                cut(other, one, durationMs);
            }
        }
    }

    private void cut(int from, int to, int durationMs) {
        cluster.network.cut(from, to);
        time.after(durationMs, () -> cluster.network.reconnect(from, to));
    }

    private void delayMetadata(Machine machine) {
        time.count("late metadata", machine.id);
        machine.setMetadataLag(durationMs());
        time.after(time.between(500, 3_000), () -> machine.setMetadataLag(0));
    }

    private void jumpClock(Machine machine) {
        time.count("clock jump", machine.id);
        machine.setClockOffset(time.between(-HOUR_MS, HOUR_MS));
    }

    private int durationMs() {
        return time.between(1, time.anyOf(List.of(200, 1_500, 4_000)));
    }

    /** Ends the faults. Returns false if a partition has stopped because of damage. */
    boolean end() {
        hasEnded = true;
        time.trace(() -> "the faults end");
        cluster.network.setFaultsPerMille(0);
        cluster.network.reconnectAll();
        for (Machine machine : cluster.machines) {
            machine.crashAfter(Long.MAX_VALUE, () -> {});
            // A repair waits for space if its partition has only one other replica.
            machine.capacity.setFreeBytes(Integer.MAX_VALUE);
            machine.setMetadataLag(0);
            machine.start();
        }
        return storage.finish();
    }
}
