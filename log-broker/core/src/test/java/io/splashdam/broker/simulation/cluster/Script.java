package io.splashdam.broker.simulation.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets a test tell the history of one partition step by step. The invariants are checked after each step of a broker. */
final class Script {
    private static final TopicPartition NAME = new TopicPartition("t", 0);

    final Cluster cluster = new Cluster(new Timeline(1), 3, ModelController::new);
    final ModelController controller = (ModelController) cluster.controllers;
    final PartitionHistory partition;

    /** Creates the partition. The first replica is its leader. */
    Script(List<Integer> replicas, int minIsr, Map<String, String> settings) {
        Map<String, String> configs = new TreeMap<>(settings);
        configs.put("min.insync.replicas", String.valueOf(minIsr));
        configs.putIfAbsent("internal.segment.bytes", "200");
        controller.createTopic(NAME.topic(), configs, List.of(replicas));
        partition = cluster.history.of(NAME);
        awaitLeader(replicas.get(0));
    }

    /** Writes a batch for each key with {@code acks=all}. */
    void commit(String... keys) {
        Stream.of(keys)
                .forEach(key -> assertThat(write(AppendRule.ACKS_ALL, key)).isEqualTo(ErrorCode.NONE));
    }

    /** Writes a batch for each key with {@code acks=1}. */
    void append(String... keys) {
        Stream.of(keys)
                .forEach(key -> assertThat(write(AppendRule.ACKS_LEADER, key)).isEqualTo(ErrorCode.NONE));
    }

    /** Writes a record without a timestamp to the leader, and waits for the response. */
    ErrorCode write(AppendRule acks, String key) {
        return write(acks, new BatchBuilder(), key, new byte[1]);
    }

    /** Writes a record with the producer that the builder has. */
    ErrorCode write(AppendRule acks, BatchBuilder builder, String key, byte @Nullable [] value) {
        builder.begin(ByteBuffer.allocate(128));
        builder.append(-1, key.getBytes(UTF_8), value);
        return write(acks, builder.build());
    }

    ErrorCode write(AppendRule acks, ByteBuffer batch) {
        var request = new ServedProduce.Request(NAME, batch, acks, null);
        CompletableFuture<ErrorCode> response =
                ServedProduce.serve(leader(), cluster.history, request).toCompletableFuture();
        cluster.await("the leader responds", response::isDone);
        return response.join();
    }

    void writeInTransaction(int epoch, String key) {
        writeInTransaction(7, epoch, key);
    }

    void writeInTransaction(long producerId, int epoch, String key) {
        BatchBuilder builder =
                new BatchBuilder().producer(producerId, (short) epoch, 0).transactional(true);
        assertThat(write(AppendRule.VERIFIED_V2, builder, key, new byte[1])).isEqualTo(ErrorCode.NONE);
    }

    void endTransaction(int epoch, boolean isCommit) {
        endTransaction(7, epoch, isCommit);
    }

    void endTransaction(long producerId, int epoch, boolean isCommit) {
        ByteBuffer marker = new EndTransactionMarker(isCommit, 0).toBatch(producerId, (short) (epoch + 1), 0);
        assertThat(write(AppendRule.MARKER_V2, marker)).isEqualTo(ErrorCode.NONE);
    }

    void deleteRecordsBelow(long offset) {
        partition.allowDeletionTo(offset);
        leader().deleteRecords(leader().leader(NAME), offset);
        cluster.time.runFor(100);
    }

    private SimulatedBroker leader() {
        return cluster.machine(partition.state().leader()).broker();
    }

    /** Cuts a broker off from the other brokers. It still reaches the controller. */
    void isolate(int broker) {
        for (Machine other : cluster.machines) {
            cluster.network.cut(broker, other.id);
            cluster.network.cut(other.id, broker);
        }
    }

    void reconnect() {
        cluster.network.reconnectAll();
    }

    /** Ends a broker's process, and lets the controller notice it. */
    void fail(int broker, Machine.Failure failure) {
        cluster.machine(broker).fail(failure);
        controller.fence(broker);
    }

    void start(int broker) {
        cluster.machine(broker).start();
        cluster.await("broker " + broker + " is active", cluster.machine(broker)::isActive);
    }

    void elect(int broker) {
        controller.change(partition.id, each -> each.elect(broker));
        awaitLeader(broker);
    }

    void awaitLeader(int broker) {
        cluster.await(
                "broker " + broker + " leads",
                () -> replica(broker) != null
                        && replica(broker).isLeader()
                        && replica(broker).leaderEpoch() == partition.state().leaderEpoch());
    }

    /** Waits until the leader knows of this ISR. */
    void awaitIsr(Integer... isr) {
        awaitLeader(partition.state().leader());
        cluster.await(
                "the ISR is " + List.of(isr),
                () -> Set.copyOf(leader().leader(NAME).leadership().state().isr())
                        .equals(Set.of(isr)));
    }

    /** Waits for an AlterPartition request and withholds it. The result passes it to the controller. */
    Runnable holdIsrRequest() {
        CompletableFuture<Runnable> held = new CompletableFuture<>();
        controller.interceptIsrRequests(held::complete);
        cluster.await("the leader proposes an ISR", held::isDone);
        return () -> {
            controller.interceptIsrRequests(Runnable::run);
            held.join().run();
        };
    }

    /** Ends all faults and waits until the replicas are equal. */
    void heal() {
        reconnect();
        cluster.machines.forEach(Machine::start);
        new ReplicasConverge(cluster).check();
    }

    @Nullable
    Partition replica(int broker) {
        return cluster.machine(broker).replica(partition.id);
    }

    /** Damages the records of the first batch of a segment, without telling the broker. */
    void damageFirstBatch(int broker, int segment) throws IOException {
        Disk disk = cluster.machine(broker).disk();
        String path = replica(broker).log().segments().all()[segment].file().path();
        ByteBuffer bytes = LogFiles.read(disk, path);
        LogFiles.writeAt(disk, path, 0, bytes.put(new BatchView().wrap(bytes, 0).sizeBytes() - 1, (byte) 1), true);
    }

    /** Inverts a bit in a byte of the batch with this offset, without telling the broker. */
    void damage(int broker, long offset, int byteOfBatch) throws IOException {
        PartitionLog log = replica(broker).log();
        Segment[] segments = log.segments().all();
        LogSlice batch = log.read(offset, 1, Long.MAX_VALUE, true);
        String path = segments[LogReader.segmentOf(segments, offset)].file().path();
        cluster.machine(broker).setDamaged(true);
        cluster.machine(broker).disk().flip(path, (int) batch.position() + byteOfBatch, 1);
        batch.release();
    }

    List<String> asideFilesOn(int broker) throws IOException {
        return AsideFiles.list(
                cluster.machine(broker).disk(), replica(broker).log().directory());
    }

    /** Returns the keys of all records of a replica. */
    List<String> keysOn(int broker) throws IOException {
        PartitionLog log = replica(broker).log();
        return Batches.read(log, log.startOffset(), log.endOffset()).stream()
                .flatMap(batch -> Batches.records(batch).stream())
                .map(record -> UTF_8.decode(record.key()).toString())
                .toList();
    }
}
