package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.simulation.cluster.PipeliningProducer.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Offers a cluster more than its network or its disks can take, and checks that it neither multiplies the load nor
 * stays slow afterwards. A batch of 500 bytes stands for a request of 1 MB, and 800 ms stand for 30 s.
 */
final class Overload {
    private static final String TOPIC = "load";
    private static final double MAX_GROWTH = 1.1;
    private static final double NORMAL_LOAD = 0.2;
    private static final int TICK_MS = 10;

    /** Producers stop writing when they have this many batches together, as if their buffers were full. */
    private static final int BUFFERED_BATCHES = 200;

    private final Cluster cluster;
    private final Timeline time;
    private final List<PipeliningProducer> producers = new ArrayList<>();
    private final List<PartitionHistory> partitions;
    private final int bytesPerMs;
    private double load = NORMAL_LOAD;
    private double dueBatches;

    private Overload(Cluster cluster, int partitionCount, int bytesPerMs) {
        this.cluster = cluster;
        this.time = cluster.time;
        this.bytesPerMs = bytesPerMs;
        cluster.controllers.createTopic(
                TOPIC,
                Map.of("min.insync.replicas", "2"),
                Stream.generate(this::anyReplicas).limit(partitionCount).toList());
        partitions = cluster.history.existing();
        cluster.await(
                "all partitions have leaders",
                () -> partitions.stream()
                        .allMatch(each -> cluster.machine(each.state().leader()).replica(each.id) != null));
    }

    /** Runs random producers against random limits. */
    static void run(Cluster cluster) {
        Timeline time = cluster.time;
        var overload = new Overload(cluster, time.between(1, 6), time.between(15, 40));
        boolean isNetwork = time.oneIn(2);
        time.count(isNetwork ? "network limited" : "disk limited", overload.bytesPerMs + " bytes/ms");
        int spared = time.between(0, cluster.machines.size());
        for (Machine each : cluster.machines) {
            if (each.id != spared) {
                (isNetwork ? each.bandwidth : each.diskRate).limit(overload.bytesPerMs);
            }
        }
        List<Kind> kinds =
                time.oneIn(5) ? List.of(Kind.values()) : List.of(Kind.KCAT, Kind.JAVA_IDEMPOTENT, Kind.JAVA_PLAIN);
        for (int i = time.between(1, time.oneIn(3) ? 60 : 4); i > 0; i--) {
            overload.addProducer(time.anyOf(kinds));
        }
        overload.offer(time.anyOf(List.of(3, 10, 1_000)), time.between(500, 3_000));
    }

    /** Lets one kcat write a burst to followers with a slow network. */
    static void runBurst(Cluster cluster) {
        var overload = new Overload(cluster, 1, 19);
        cluster.machines.forEach(each -> each.bandwidth.limit(overload.bytesPerMs));
        overload.addProducer(Kind.KCAT);
        overload.offer(1_000, 100);
    }

    private List<Integer> anyReplicas() {
        List<Integer> ids =
                new ArrayList<>(cluster.machines.stream().map(each -> each.id).toList());
        Collections.shuffle(ids, time.random());
        return List.copyOf(ids.subList(0, 3));
    }

    private void addProducer(Kind kind) {
        var partition = new TopicPartition(TOPIC, time.anyOf(partitions).id.partition());
        producers.add(new PipeliningProducer(cluster, partition, kind));
    }

    private void offer(int factor, int durationMs) {
        tick();
        time.runFor(200);
        load = factor;
        time.runFor(durationMs);
        load = NORMAL_LOAD;
        cluster.await("the cluster has worked off the overload", this::isCalm);
        checkNormalRate();
        long changes = partitions.stream()
                .mapToLong(each -> each.state().partitionEpoch())
                .sum();
        for (long i = 0; i < changes; i++) {
            time.count("ISR changed", TOPIC);
        }
        for (long i = sum(PipeliningProducer::written); i < logged(); i++) {
            time.count("duplicate", TOPIC);
        }
        time.count("overload ended", TOPIC);
    }

    private void tick() {
        cluster.clients.after(TICK_MS, this::tick);
        dueBatches += load * bytesPerMs * TICK_MS / PipeliningProducer.BATCH_BYTES;
        for (int room = BUFFERED_BATCHES - sum(PipeliningProducer::backlog); dueBatches >= 1 && room > 0; room--) {
            time.anyOf(producers).write();
            dueBatches--;
        }
        dueBatches %= 1;
        if (logged() > MAX_GROWTH * sum(PipeliningProducer::offered)) {
            throw new AssertionError("Overload: expected the logs to grow by at most " + MAX_GROWTH + " times the "
                    + sum(PipeliningProducer::offered) + " offered batches, but they have " + logged());
        }
    }

    private boolean isCalm() {
        return sum(PipeliningProducer::backlog) == 0
                && partitions.stream()
                        .allMatch(each -> each.state().isr().size() == 3 && each.committed.end() == endOffset(each));
    }

    /** The limits still apply. Everything that is written now must be acknowledged at the first attempt. */
    private void checkNormalRate() {
        int failures = sum(PipeliningProducer::failures);
        time.runFor(SimulatedBroker.MAX_LAG_MS);
        load = 0;
        time.runFor(SimulatedBroker.MAX_LAG_MS);
        if (!isCalm() || sum(PipeliningProducer::failures) > failures) {
            throw new AssertionError("Overload: expected the normal rate afterwards, but "
                    + sum(PipeliningProducer::backlog) + " batches wait, and "
                    + (sum(PipeliningProducer::failures) - failures) + " requests have failed");
        }
    }

    private long logged() {
        return partitions.stream().mapToLong(this::endOffset).sum();
    }

    private long endOffset(PartitionHistory partition) {
        return cluster.machine(partition.state().leader()).replica(partition.id).endOffset();
    }

    private int sum(ToIntFunction<PipeliningProducer> number) {
        return producers.stream().mapToInt(number).sum();
    }
}
