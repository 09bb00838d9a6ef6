package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Generates the input of a pipeline, with equal timestamps, disorder, pauses, and partitions that are idle or empty. */
final class RandomInput {
    static final int KEYS = 8;

    /** All timestamps are multiples of this. Event times of {@link Pipeline#RAW} are not, and so are never equal to them. */
    static final int TICK_MS = 100;

    private final Pipeline pipeline;
    private final Random random;
    private final int count;
    private final boolean isLive;
    private final int maxDisorderTicks;
    private final Map<TopicPartition, Long> logicalTimesMs = new HashMap<>();
    private final Map<TopicPartition, Period> periods = new HashMap<>();
    private final List<SourceRecord> records = new ArrayList<>();
    private final Set<Long> eventTimesMs = new HashSet<>();

    /** The numbers of the records for which a partition is active. */
    private record Period(int first, int end) {}

    private RandomInput(Pipeline pipeline, Random random, boolean isLive, int maxDisorderMs) {
        this.pipeline = pipeline;
        this.random = random;
        this.isLive = isLive;
        this.count = Integer.getInteger("simulation.records", 20 + random.nextInt(100));
        this.maxDisorderTicks = maxDisorderMs / TICK_MS;
    }

    /** Returns records in the order of their positions. If {@code isLive}, the readers of extracted timestamps see that order too. */
    static List<SourceRecord> of(Pipeline pipeline, Random random, boolean isLive, int maxDisorderMs) {
        return of(pipeline, random, isLive, maxDisorderMs, 0);
    }

    /** Does the same with timestamps that count from a date. */
    static List<SourceRecord> of(Pipeline pipeline, Random random, boolean isLive, int maxDisorderMs, long epochMs) {
        RandomInput input = new RandomInput(pipeline, random, isLive, maxDisorderMs);
        List<String> topics = List.copyOf(pipeline.inputs().keySet());
        int maxStepTicks = 1 + random.nextInt(4);
        long timeMs = epochMs + 100_000;
        for (int number = 0; number < input.count; number++) {
            timeMs += TICK_MS * (random.nextInt(30) == 0 ? 30L : random.nextInt(maxStepTicks + 1));
            input.add(topics.get(random.nextInt(topics.size())), number, timeMs);
        }
        input.records.sort(pipeline.orderOfPositions());
        return input.records;
    }

    private void add(String topic, int number, long nowMs) {
        String key = "k" + random.nextInt(KEYS);
        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        TopicPartition partition = new TopicPartition(
                topic, PartitionHash.partition(bytes, 0, bytes.length, pipeline.partitionCount(topic)));
        Period period = periods.computeIfAbsent(partition, any -> period());
        if (number < period.first() || number >= period.end()) {
            return;
        }
        long timeMs = nowMs - (random.nextInt(4) == 0 ? (long) TICK_MS * random.nextInt(maxDisorderTicks + 1) : 0);
        if (topic.equals(Pipeline.RAW)) {
            // The order among the writers of a topic with an extractor is not specified for equal times.
            long eventMs = (isLive ? nowMs : timeMs) + 1;
            while (!eventTimesMs.add(eventMs)) {
                eventMs++;
            }
            add(partition, eventMs, Message.of(isLive ? eventMs - 50_000 : 1_000, key, Long.toString(eventMs)));
        } else {
            boolean isDeletion = pipeline.inputs().get(topic) == Pipeline.Kind.TABLE && random.nextInt(8) == 0;
            add(partition, timeMs, Message.of(timeMs, key, isDeletion ? null : "v" + number));
        }
    }

    private void add(TopicPartition partition, long timeMs, Message message) {
        records.add(new SourceRecord(partition, logicalTimesMs.merge(partition, timeMs, Math::max), message));
    }

    private Period period() {
        return switch (random.nextInt(12)) {
            case 0 -> new Period(0, 0);
            case 1 -> new Period(0, random.nextInt(count));
            case 2 -> new Period(random.nextInt(count), count);
            default -> new Period(0, count);
        };
    }
}
