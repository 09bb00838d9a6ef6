package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.compare.features.Sales.Sale;
import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.connector.SinkConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Copies a topic of sales to a target in a new directory. The baseline reads the same values from a file of lines. */
final class SinkTrial implements Trial {
    static final String TOPIC = "sales";

    private final EmbeddedEngine engine;
    private final Target target;
    private final Path directory;
    private final Path lines;
    private int runs;

    /** Describes a kind of target. Each method gets the directory of one run. */
    interface Target {
        SinkConnector sink(Path directory) throws Exception;

        /** Returns the key of a sale in the topic. */
        default String keyOf(Sale sale) {
            return sale.customer();
        }

        void writeWithBaseline(Path lines, Path directory) throws Exception;

        Object summary(Path directory) throws Exception;
    }

    SinkTrial(long records, Path directory, Target target) throws IOException, LoadFailure {
        this.target = target;
        this.directory = directory;
        this.lines = Sales.write(directory.resolve("sales.jsonl"), "", records, Sale::toJson);
        this.engine = withSales(records, directory, target::keyOf);
    }

    /** Opens a broker whose {@link #TOPIC} has sales. */
    static EmbeddedEngine withSales(long records, Path directory, Function<Sale, String> keys) throws LoadFailure {
        var engine = new EmbeddedEngine(directory.resolve("log"), Map.of());
        engine.topics().create(TOPIC);
        try (TopicAccess.Writer writer = engine.topics().writer(List.of(TOPIC), true)) {
            for (Sale sale : Sales.first(records)) {
                writer.append(
                        0,
                        sale.placed().toEpochMilli(),
                        keys.apply(sale).getBytes(UTF_8),
                        sale.toJson().getBytes(UTF_8));
            }
        }
        return engine;
    }

    @Override
    public Object runFeature(CpuClock clock) throws Exception {
        Path output = newOutput();
        try (Pipeline pipeline = Pipeline.builder("run" + runs)
                .sink(TOPIC, target.sink(output), Sale.class)
                .build(engine.connection())) {
            clock.start();
            pipeline.run();
            clock.stop();
        }
        return summaryOf(output);
    }

    @Override
    public Object runBaseline(CpuClock clock) throws Exception {
        Path output = newOutput();
        clock.start();
        target.writeWithBaseline(lines, output);
        clock.stop();
        return summaryOf(output);
    }

    private Path newOutput() throws IOException {
        return Files.createDirectory(directory.resolve("run" + ++runs));
    }

    private Object summaryOf(Path output) throws Exception {
        Object summary = target.summary(output);
        Workspace.delete(output);
        return summary;
    }

    @Override
    public void close() {
        engine.close();
    }
}
