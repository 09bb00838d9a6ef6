package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Generates a run in which a task finds a misplaced key while other tasks are ahead of that record
 * (docs/internals/order.md#where-keys-are). Each record must be counted once, and must be either in one final window or among the
 * late records.
 */
final class RandomSwitch {
    private static final String MARK = "mark";

    private RandomSwitch() {}

    static Scenario scenario(Random random) {
        Pipeline pipeline = new Pipeline();
        int partitions = 2 + random.nextInt(3);
        pipeline.partitions().putAll(Map.of("in", partitions, "seen", 1, "counts", 1));
        pipeline.inputs().put("in", Pipeline.Kind.STREAM);
        pipeline.outputs().putAll(Map.of("seen", Pipeline.Kind.FINAL, "counts", Pipeline.Kind.TABLE));
        pipeline.applications().put("app", topology(Duration.ofMillis(500L * random.nextInt(3))));

        List<SourceRecord> input =
                pipeline.moved().choose(pipeline, RandomInput.of(pipeline, random, true, 500), random);
        pipeline.moved().leaveToTasks(pipeline);
        List<Message> records = RandomHolds.recordsOf("in", input);
        var seen = records.stream().map(each -> each.keyText() + "=" + each.valueText());
        var counts =
                records.stream()
                        .collect(Collectors.groupingBy(Message::keyText, Collectors.counting()))
                        .entrySet()
                        .stream()
                        .map(Object::toString);
        Results expected = new Results(
                Map.of("seen", seen.sorted().toList(), "counts", counts.sorted().toList()));

        for (int number = 0; number < partitions; number++) {
            Message mark = Message.of(1_000_000, RandomHolds.keyOf(MARK, number, partitions), MARK);
            input.add(new SourceRecord(new TopicPartition("in", number), 1_000_000, mark));
        }
        input.replaceAll(each -> new SourceRecord(
                new TopicPartition("in", each.partition().partition() % partitions),
                each.logicalTimeMs(),
                each.message()));
        return new Scenario(pipeline, input, random.nextBoolean(), false, expected);
    }

    private static ProcessorTopology topology(Duration grace) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        in.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(1), grace))
                .withLateRecords("seen")
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce((all, value) -> all + " " + value)
                .toStream((window, all) -> window.key())
                .flatMapValues(all -> List.of(all.split(" ")))
                .to("seen");
        in.filter((key, value) -> !value.equals(MARK))
                .groupByKey()
                .count()
                .mapValues(count -> count.toString())
                .toStream()
                .to("counts");
        return builder.build().unwrap(ProcessorTopology.class).immutableCopy();
    }
}
