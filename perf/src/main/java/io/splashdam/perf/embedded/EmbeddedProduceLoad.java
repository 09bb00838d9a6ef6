package io.splashdam.perf.embedded;

import io.splashdam.broker.record.Compression;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.load.Schedule;
import io.splashdam.shell.measure.Meter;
import java.util.List;
import java.util.stream.IntStream;

/** Encodes records into batches and appends them. All records of a batch count with the latency of the oldest one. */
public final class EmbeddedProduceLoad implements Load {
    private final EmbeddedTopic topic;
    private final List<BatchingProducer> producers;

    /** Creates a load and allocates the buffers for its batches. Each producer gets a thread. */
    public EmbeddedProduceLoad(
            EmbeddedTopic topic, int batchBytes, Compression compression, RecordContents contents, int producerCount) {
        this.topic = topic;
        this.producers = IntStream.range(0, producerCount)
                .mapToObj(i -> new BatchingProducer(topic, batchBytes, compression, contents, producerCount))
                .toList();
    }

    @Override
    public String name() {
        return "produce-embedded";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) throws InterruptedException {
        Schedule.run(loadPlan, meter, producers);
    }

    @Override
    public void close() {}
}
