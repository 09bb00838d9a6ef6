package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.connector.SourceConnector;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Copies an input to a new topic with a pipeline. The baseline writes the same keys and values to a file. */
final class SourceTrial implements Trial {
    private static final long POLL_MS = 10;

    private final EmbeddedEngine engine;
    private final SourceConnector source;
    private final Baseline baseline;
    private final UnaryOperator<String> comparedPart;
    private final Path output;
    private int runs;

    /** Writes a line for each record: its key, a tab and its value. */
    interface Baseline {
        void copyTo(Path file) throws Exception;
    }

    SourceTrial(Path directory, SourceConnector source, Baseline baseline) {
        this(directory, source, baseline, line -> line);
    }

    /** @param comparedPart converts the lines of both sides, if they have different forms */
    SourceTrial(Path directory, SourceConnector source, Baseline baseline, UnaryOperator<String> comparedPart) {
        this.engine = new EmbeddedEngine(directory.resolve("log"), Map.of());
        this.source = source;
        this.baseline = baseline;
        this.comparedPart = comparedPart;
        this.output = directory.resolve("baseline.txt");
    }

    @Override
    public Object runFeature(CpuClock clock) throws Exception {
        String topic = "run" + ++runs;
        engine.topics().create(topic);
        try (Pipeline pipeline = Pipeline.builder(topic).source(topic, source).build(engine.connection())) {
            clock.start();
            pipeline.run();
            clock.stop();
        }
        return takeTopic(engine, topic, comparedPart);
    }

    /** Returns the checksum of a topic, and deletes it. */
    static Checksum takeTopic(EmbeddedEngine engine, String topic, UnaryOperator<String> comparedPart) {
        Checksum[] all = {Checksum.NONE};
        try (TopicAccess.Reader reader = engine.topics().reader(topic)) {
            while (!reader.isAtEnd()) {
                reader.poll(POLL_MS, (key, value) -> {
                    String line = new String(key, UTF_8) + '\t' + new String(Objects.requireNonNull(value), UTF_8);
                    all[0] = all[0].plus(comparedPart.apply(line));
                });
            }
        }
        engine.topics().deleteAll(topic);
        return all[0];
    }

    @Override
    public Object runBaseline(CpuClock clock) throws Exception {
        clock.start();
        baseline.copyTo(output);
        clock.stop();
        return takeFile(output, comparedPart);
    }

    /** Does the same for the file of a baseline. */
    static Checksum takeFile(Path output, UnaryOperator<String> comparedPart) throws IOException {
        Checksum all = Checksum.NONE;
        try (BufferedReader in = Files.newBufferedReader(output)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                all = all.plus(comparedPart.apply(line));
            }
        }
        Files.delete(output);
        return all;
    }

    @Override
    public void close() {
        engine.close();
    }
}
