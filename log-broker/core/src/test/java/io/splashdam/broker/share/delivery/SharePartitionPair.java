package io.splashdam.broker.share.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.DeliveryState;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import kafka.server.share.KafkaSharePartition;

/** Applies the same random steps to our share partition and to Kafka's, and compares what members would see. */
final class SharePartitionPair {
    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final int LOCK_DURATION_MS = 100;

    private final RandomGenerator random;
    private final boolean isPlain;
    private final RandomLog log;
    private final DeliveryRules rules;
    private final DeliveryCounts counts;
    private final List<String> script = new ArrayList<>();

    /** The offsets that each member has received and not acknowledged. Their locks may have expired. */
    private final Map<String, TreeSet<Long>> received = new HashMap<>();

    /** What a coordinator would have stored for each offset. */
    private final TreeMap<Long, StateBatch> stored = new TreeMap<>();

    private long storedStartOffset;
    private long nowMs;
    private SharePartition ours;
    private KafkaSharePartition kafkas;

    SharePartitionPair(long seed, DeliveryCounts counts) {
        this.counts = counts;
        random = new SplittableRandom(seed);
        isPlain = random.nextInt(3) > 0;
        log = new RandomLog(random, isPlain);
        rules = new DeliveryRules(
                LOCK_DURATION_MS, 2 + random.nextInt(6), 5 + random.nextInt(40), random.nextInt(5) > 0);
        storedStartOffset = random.nextInt(4);
        MEMBERS.forEach(member -> received.put(member, new TreeSet<>()));
        script.add(rules + (isPlain ? ", a plain log" : ", a log with gaps"));
        load();
    }

    void step() {
        String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
        int choice = random.nextInt(100);
        if (choice < 45) {
            fetch(member);
        } else if (choice < 82) {
            acknowledgeReceived(member);
        } else if (choice < 85) {
            acknowledgeAnything(member);
        } else if (choice < 90) {
            releaseAll(member);
        } else if (choice < 98) {
            passTime();
        } else if (choice < 99) {
            deleteRecords();
        } else {
            load();
        }
        store();
        assertThat(ours.startOffset()).as("start offset").isEqualTo(kafkas.firstIncompleteOffset());
        if (kafkas.startOffset() != ours.startOffset()) {
            load();
        }
    }

    private void fetch(String member) {
        long startOffset = ours.startOffset();
        long offset = ours.nextOffset(rules);
        assertThat(offset).as("next offset").isEqualTo(kafkas.nextOffset());
        List<RandomLog.Batch> read = log.read(offset, 1 + random.nextInt(10));
        if (read.isEmpty()) {
            return;
        }
        var demand = new Demand(1 + random.nextInt(20), 1 + random.nextInt(20), random.nextBoolean());
        List<LogBatch> batches = read.stream().map(RandomLog.Batch::ours).toList();
        Selection selection = ours.select(batches, demand, rules);
        script.add(member + " fetches " + demand + " at " + offset + " from " + batches + ": " + selection);
        ours.acquire(selection, member, nowMs + LOCK_DURATION_MS);

        SortedMap<Long, Integer> expected =
                kafkas.acquire(member, demand, RandomLog.join(read, startOffset), RandomLog.abortedOf(read));
        acknowledgeGaps(member, expected);
        SortedMap<Long, Integer> actual = new TreeMap<>();
        for (AcquiredRecords records : selection.acquired()) {
            offsetsOf(records.offsets()).forEach(each -> actual.put(each, records.deliveryCount()));
        }
        assertThat(actual).as("delivery counts by offset").isEqualTo(expected);
        received.get(member).addAll(actual.keySet());
        counts.delivered += actual.size();
    }

    /** Kafka also delivers the offsets without a record, and its consumer acknowledges them as gaps. */
    private void acknowledgeGaps(String member, SortedMap<Long, Integer> acquired) {
        for (long offset : List.copyOf(acquired.keySet())) {
            if (!log.isDeliverable(offset)) {
                acquired.remove(offset);
                var gap = new Acknowledgement(new OffsetRange(offset, offset), List.of(AcknowledgeType.GAP));
                assertThat(kafkas.acknowledge(member, List.of(gap))).isEqualTo(ErrorCode.NONE);
            }
        }
    }

    private void acknowledgeReceived(String member) {
        List<Acknowledgement> request = new ArrayList<>();
        TreeSet<Long> own = received.get(member);
        Long first = own.ceiling(random.nextBoolean() ? 0 : ours.startOffset() + random.nextInt(30));
        while (first != null && (request.isEmpty() || random.nextBoolean())) {
            long last = first;
            while (own.contains(last + 1) && random.nextInt(12) > 0) {
                last++;
            }
            request.add(randomAcknowledgement(new OffsetRange(first, last)));
            own.subSet(first, true, last, true).clear();
            first = own.higher(last);
        }
        if (!request.isEmpty()) {
            acknowledge(member, request);
        }
    }

    /** Kafka keeps the renewals of a request that fails. Each renewal is therefore a request of its own. */
    private Acknowledgement randomAcknowledgement(OffsetRange offsets) {
        List<AcknowledgeType> types = new ArrayList<>();
        for (long i = random.nextBoolean() ? 1 : offsets.size(); i > 0; i--) {
            int choice = random.nextInt(10);
            types.add(
                    choice < 6
                            ? AcknowledgeType.RELEASE
                            : choice < 9 ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
        }
        return new Acknowledgement(offsets, types);
    }

    private void acknowledgeAnything(String member) {
        long first = Math.max(0, ours.startOffset() - 3 + random.nextInt(30));
        var offsets = new OffsetRange(first, first + random.nextInt(4));
        if (!offsetsOf(offsets).stream().allMatch(log::isDeliverable)) {
            // Kafka ignores compacted offsets that it has never delivered, where we refuse them.
            return;
        }
        if (random.nextBoolean()) {
            var renewal = new Acknowledgement(new OffsetRange(first, first), List.of(AcknowledgeType.RENEW));
            acknowledge(member, List.of(renewal));
        } else {
            acknowledge(member, List.of(randomAcknowledgement(offsets)));
        }
    }

    private void acknowledge(String member, List<Acknowledgement> request) {
        ErrorCode error = ours.acknowledge(member, request, rules, nowMs);
        script.add(member + " acknowledges " + request + ": " + error);
        assertThat(error.isNone())
                .as("success")
                .isEqualTo(kafkas.acknowledge(member, request).isNone());
        counts.refused += error.isNone() ? 0 : 1;
    }

    private void releaseAll(String member) {
        script.add(member + " closes its session");
        ours.releaseAll(member, rules);
        kafkas.releaseAll(member);
        received.get(member).clear();
    }

    private void passTime() {
        nowMs += random.nextInt(LOCK_DURATION_MS);
        script.add("the time is " + nowMs);
        ours.expireLocks(rules, nowMs);
        kafkas.setTime(nowMs);
    }

    /** Both start again, because Kafka delivers deleted records and fails if the log start offset enters a batch in flight. */
    private void deleteRecords() {
        long logStartOffset = ours.startOffset() + random.nextInt(10);
        script.add("the log starts at " + logStartOffset);
        ours.advanceTo(logStartOffset);
        store();
        load();
    }

    private void store() {
        ShareState change = ours.takeChange();
        storedStartOffset = change.startOffset();
        for (StateBatch batch : change.batches()) {
            offsetsOf(new OffsetRange(batch.firstOffset(), batch.lastOffset()))
                    .forEach(offset ->
                            stored.put(offset, new StateBatch(offset, offset, batch.state(), batch.deliveryCount())));
        }
        stored.headMap(storedStartOffset).clear();
        assertThat(change.deliveryCompleteCount())
                .isEqualTo(stored.values().stream()
                        .filter(batch -> batch.state() != DeliveryState.AVAILABLE)
                        .count());
    }

    /** Lets both start again from what ours has stored, as after a change of the leader. */
    private void load() {
        List<StateBatch> batches = new ArrayList<>();
        for (StateBatch next : stored.values()) {
            StateBatch last = batches.isEmpty() ? null : batches.getLast();
            if (last != null
                    && last.lastOffset() + 1 == next.firstOffset()
                    && last.state() == next.state()
                    && last.deliveryCount() == next.deliveryCount()) {
                batches.removeLast();
                batches.add(new StateBatch(last.firstOffset(), next.lastOffset(), last.state(), last.deliveryCount()));
            } else {
                batches.add(next);
            }
        }
        script.add("loads " + storedStartOffset + " " + batches);
        ours = new SharePartition(new ShareState(1, storedStartOffset, 0, 0, batches), storedStartOffset, counts);
        kafkas = new KafkaSharePartition(storedStartOffset, batches, rules, nowMs);
    }

    private static List<Long> offsetsOf(OffsetRange range) {
        return LongStream.rangeClosed(range.first(), range.last()).boxed().toList();
    }

    /** Returns the steps so far. */
    List<String> script() {
        return script;
    }
}
