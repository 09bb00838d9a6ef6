package io.splashdam.tests.streams.differential;

import io.splashdam.streams.engine.task.PartitionHash;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** The order in which records reach the tasks when topics have several partitions. */
final class Partitioned {
    static final int PARTITIONS = 3;
    private static final int MAX_BATCH = 5;
    private static final String WITHOUT_KEY = ", without key";

    private Partitioned() {}

    /** Records that a task reads at once. The wall clock then advances by {@code wallClockMs}. */
    record Turn(String topic, int partition, List<Inputs.Step> steps, int wallClockMs) {}

    /** Sends the records one after the other, so that their order is known in all downstream topics. */
    static List<Turn> oneByOne(List<Inputs.Step> steps, Random random) {
        return steps.stream()
                .map(step -> new Turn(step.topic(), partition(step, random), List.of(step), step.wallClockMs()))
                .toList();
    }

    /** Each task reads several records at once, at its own pace. */
    static List<Turn> interleaved(List<Inputs.Step> steps, Random random) {
        List<Deque<Inputs.Step>> tasks = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            tasks.add(new ArrayDeque<>());
        }
        steps.forEach(step -> tasks.get(partition(step, random)).add(step));
        List<Turn> turns = new ArrayList<>();
        while (tasks.stream().anyMatch(task -> !task.isEmpty())) {
            int partition = random.nextInt(PARTITIONS);
            Deque<Inputs.Step> task = tasks.get(partition);
            List<Inputs.Step> batch = new ArrayList<>();
            int size = 1 + random.nextInt(MAX_BATCH);
            while (batch.size() < size && !task.isEmpty() && follows(batch, task.peek())) {
                batch.add(task.remove());
            }
            if (!batch.isEmpty()) {
                Inputs.Step last = batch.getLast();
                turns.add(new Turn(last.topic(), partition, batch, last.wallClockMs()));
            }
        }
        return turns;
    }

    private static boolean follows(List<Inputs.Step> batch, Inputs.Step next) {
        if (batch.isEmpty()) {
            return true;
        }
        Inputs.Step last = batch.getLast();
        return last.topic().equals(next.topic()) && last.wallClockMs() == 0;
    }

    /** Returns the partition that a producer would choose. Records without a key can go to any partition. */
    private static int partition(Inputs.Step step, Random random) {
        return step.key() == null
                ? random.nextInt(PARTITIONS)
                : partition(step.key().getBytes(StandardCharsets.UTF_8));
    }

    static int partition(byte[] key) {
        return PartitionHash.partition(key, 0, key.length, PARTITIONS);
    }

    /** Returns the location of an output record. Records without a key can be in any partition. */
    static String place(String topic, int partition, byte[] key) {
        return topic + (key == null ? WITHOUT_KEY : ", partition " + partition);
    }

    /**
     * Sorts records whose order is unknown, so that they can be compared. Records without a key have no order, because
     * each batch can go to another partition.
     */
    static List<String> comparable(Case.Order order, String place, List<String> records) {
        if (order == Case.Order.NONE) {
            return records.stream()
                    .map(record -> record.substring(0, record.lastIndexOf(" [")))
                    .sorted()
                    .toList();
        }
        if (place.endsWith(WITHOUT_KEY)) {
            return records.stream().sorted().toList();
        }
        return order == Case.Order.OF_RECORDS
                ? records
                : records.stream()
                        .sorted(Comparator.comparing(record -> record.substring(0, record.indexOf(" -> "))))
                        // The sort is stable.
                        .toList();
    }

    /** Like {@link Oracle#addHeader}, but ignores the partition, because Kafka Streams' driver has only one. */
    static void addHeader(List<String> headers, String key, byte[] value) {
        if (!key.equals("__streams.errors.partition")) {
            Oracle.addHeader(headers, key, value);
        }
    }
}
