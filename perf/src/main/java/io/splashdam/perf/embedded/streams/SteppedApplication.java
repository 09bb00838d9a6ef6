package io.splashdam.perf.embedded.streams;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalReader;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.shell.measure.Meter;
import io.splashdam.shell.measure.Pace;
import io.splashdam.shell.measure.ProcessFigures;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Runs a topology on a broker in this process, and gives it its input in steps. It keeps running between the steps, so
 * it stays warm and keeps its state. Owned by one thread.
 */
public final class SteppedApplication implements AutoCloseable {
    private static final String INPUT = "scale-in";
    private static final String OUTPUT = "scale-out";
    private static final int PARTITIONS = 6;
    private static final int POLL_BYTES = 1 << 20;
    private static final long POLL_MS = 5;
    private static final long IDLE_TIMEOUT_S = 120;

    private final ScaledTopology topology;
    private final Splashdam splashdam;
    private final KafkaStreams app;
    private final List<LocalReader> readers = new ArrayList<>();
    private final BatchView batch = new BatchView();
    private final RecordCursor cursor = new RecordCursor();
    private long inputs;
    private long accounted;

    /** Starts the broker and the application. The application's state is in the subdirectory {@code state}. */
    public SteppedApplication(
            ScaledTopology topology, Path directory, Map<String, String> broker, Map<String, String> application) {
        this.topology = topology;
        this.splashdam = Splashdam.open(directory.resolve("data"), broker);
        // The timestamps are indexes, so retention by time would delete the records.
        splashdam.client().createTopic(INPUT, PARTITIONS, Map.of("retention.ms", "-1"));
        splashdam.client().createTopic(OUTPUT, PARTITIONS, Map.of("retention.ms", "-1"));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            readers.add(Broker.of(splashdam).client().reader(OUTPUT, partition, 0));
        }
        var builder = new StreamsBuilder();
        topology.apply(builder.stream(INPUT, Consumed.with(Serdes.ByteArray(), Serdes.Long())))
                .to(OUTPUT, Produced.with(Serdes.ByteArray(), Serdes.Long()));
        Map<String, String> settings = new HashMap<>(application);
        settings.put("application.id", "scale");
        settings.put("state.dir", directory.resolve("state").toString());
        this.app = new KafkaStreams(builder.build(), new StreamsConfig(settings), Embedded.on(splashdam));
        app.start();
    }

    /**
     * The figures of a step.
     *
     * @param cpuNsPerRecord of the whole process, with the broker and the check of the output
     */
    public record Step(double recordsPerS, double cpuNsPerRecord) {}

    /** Appends inputs while the application is paused. Then measures until the output has accounted for them. */
    public Step process(long records) throws LoadFailure {
        app.pause();
        try (var filler = new TopicFiller(Broker.of(splashdam).client(), INPUT)) {
            for (long index = inputs; index < inputs + records; index++) {
                append(filler, index);
            }
        }
        inputs += records;
        long cpuNs = ProcessFigures.ofThisProcess().cpuNs();
        long startNs = System.nanoTime();
        app.resume();
        readOutput(index -> {});
        double seconds = (System.nanoTime() - startNs) / 1e9;
        return new Step(
                records / seconds, (double) (ProcessFigures.ofThisProcess().cpuNs() - cpuNs) / records);
    }

    /** Sends inputs at a steady rate. Returns the times from when they were due until their outputs were read. */
    public Histogram latenciesUs(long records, double recordsPerS) throws LoadFailure {
        long first = inputs;
        inputs += records;
        var pace = new Pace(System.nanoTime(), recordsPerS);
        var meter = new Meter();
        var sending = CompletableFuture.runAsync(
                () -> send(first, records, pace), Thread.ofPlatform().daemon()::start);
        readOutput(index -> meter.onCompleted(1, System.nanoTime() - pace.dueNs(index - first, 0)));
        sending.join();
        return meter.latenciesUs();
    }

    private void send(long first, long records, Pace pace) {
        try (var filler = new TopicFiller(Broker.of(splashdam).client(), INPUT)) {
            for (long index = 0; index < records; index++) {
                if (pace.dueNs(index, 0) > System.nanoTime()) {
                    filler.flush();
                    PreciseWait.until(pace.dueNs(index, 0));
                }
                append(filler, first + index);
            }
        }
    }

    private void append(TopicFiller filler, long index) {
        filler.append(
                index,
                topology.nextKey(),
                ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    private void readOutput(LongConsumer timestamps) throws LoadFailure {
        for (long readNs = System.nanoTime(); accounted != inputs; ) {
            LocalReader.awaitAny(readers, POLL_MS);
            for (LocalReader reader : readers) {
                if (!reader.isAtEnd()) {
                    read(reader.poll(POLL_BYTES, 0), timestamps);
                    readNs = System.nanoTime();
                }
            }
            boolean isIdle = System.nanoTime() - readNs > TimeUnit.SECONDS.toNanos(IDLE_TIMEOUT_S);
            if (accounted > inputs || isIdle || app.state().hasCompletedShutdown()) {
                throw new LoadFailure(
                        "the output accounts for " + accounted + " of " + inputs + " inputs", app.failure());
            }
        }
    }

    private void read(ByteBuffer batches, LongConsumer timestamps) {
        for (int position = 0; batch.wrap(batches, position).isComplete(); position += batch.sizeBytes()) {
            if (!batch.isControl()) {
                cursor.open(batch);
                while (cursor.next()) {
                    accounted += topology.account(cursor.record());
                    timestamps.accept(cursor.record().timestampMs());
                }
            }
        }
    }

    @Override
    public void close() {
        app.close();
        readers.forEach(LocalReader::close);
        splashdam.close();
    }
}
