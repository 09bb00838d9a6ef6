package io.splashdam.console.transactions;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.partition.Partition;
import io.splashdam.console.http.Waiting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists what open transactions hide from {@code read_committed} consumers, in the partitions that one node leads. */
record HeldRanges(List<Range> ranges) {
    /** Reaches from the first record of a transaction to the high watermark, and includes the records of other producers. */
    record Range(TopicPartition partition, long producerId, long firstOffset, long offsets) {}

    static HeldRanges of(Broker broker) {
        List<Partition> held = broker.partitions().all().stream()
                .filter(each -> each.isLeader() && each.lastStableOffset() < each.highWatermark())
                .toList();
        // The append thread owns the state of the producers.
        Executor appendThread = task -> broker.ring().run(nowMs -> task.run());
        Supplier<HeldRanges> read =
                () -> new HeldRanges(held.stream().flatMap(HeldRanges::rangesOf).toList());
        return Waiting.resultOf(CompletableFuture.supplyAsync(read, appendThread), "The log");
    }

    private static Stream<Range> rangesOf(Partition partition) {
        var id = new TopicPartition(partition.topic(), partition.number());
        long end = partition.highWatermark();
        return partition.log().appender().producers().active().stream()
                .filter(each -> each.transactionStartOffset() >= 0 && each.transactionStartOffset() < end)
                .map(each -> new Range(
                        id, each.producerId(), each.transactionStartOffset(), end - each.transactionStartOffset()));
    }
}
