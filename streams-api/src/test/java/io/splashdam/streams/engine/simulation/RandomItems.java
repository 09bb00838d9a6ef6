package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.List;
import java.util.Random;

/** Generates the pipelines and inputs for {@link ItemChain}s. */
final class RandomItems {
    private RandomItems() {}

    static Scenario scenario(Random random, Item.Kind kind) {
        Pipeline pipeline;
        do {
            pipeline = pipeline(random, kind, 1 + random.nextInt(4));
        } while (!RandomPipeline.canStart(pipeline));
        boolean isLive = random.nextBoolean();
        List<SourceRecord> input = input(pipeline, random, kind);
        return new Scenario(pipeline, input, isLive, false, Reference.run(pipeline, input));
    }

    /** Builds the chain with the first numbers of {@code random}. */
    static Pipeline pipeline(Random random, Item.Kind kind, int partitions) {
        ProcessorTopology topology = ItemChain.topology(random, kind.name())
                .unwrap(ProcessorTopology.class)
                .immutableCopy();
        Pipeline pipeline = new Pipeline();
        pipeline.applications().put("app", topology);
        pipeline.description().add("a chain of " + kind + " items");
        pipeline.outputs().put(ItemChain.RECORDS, Pipeline.Kind.STREAM);
        pipeline.outputs().put(ItemChain.ROWS, Pipeline.Kind.TABLE);
        pipeline.outputs().keySet().forEach(topic -> pipeline.partitions().put(topic, 1));
        for (String topic : topology.sourceTopics()) {
            pipeline.partitions().put(topic, partitions);
            pipeline.inputs().put(topic, topic.startsWith("table") ? Pipeline.Kind.TABLE : Pipeline.Kind.STREAM);
        }
        return pipeline;
    }

    static List<SourceRecord> input(Pipeline pipeline, Random random, Item.Kind kind) {
        return RandomInput.of(pipeline, random, false, 1_000).stream()
                .map(record -> {
                    Message text = record.message();
                    String json = text.value() == null ? null : kind.input(text.valueText());
                    Message message = Message.of(text.timestampMs(), text.keyText(), json);
                    return new SourceRecord(record.partition(), record.logicalTimeMs(), message);
                })
                .toList();
    }
}
