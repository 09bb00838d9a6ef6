package io.splashdam.perf.compare.features;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.http.HttpSource;
import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.features.HttpLoad.Request;
import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.pipeline.Pipeline;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Sends each sale in a request of its own. The baseline appends it to a file, and forces that before it responds. */
final class WebhookTrial implements Trial {
    private final List<Request> requests = new ArrayList<>();
    private final EmbeddedEngine engine;
    private final Path output;
    private int runs;

    WebhookTrial(long records, Path directory, Bench bench) {
        Sales.first(records).forEach(sale -> requests.add(new Request("/sources/hook", sale.toJson())));
        this.engine = new EmbeddedEngine(directory.resolve("log"), Map.of());
        this.output = directory.resolve("baseline.txt");
    }

    @Override
    public Object runFeature(CpuClock clock) throws Exception {
        String topic = "run" + ++runs;
        int port = LocalCluster.freePort();
        engine.topics().create(topic);
        Checksum responses;
        try (Pipeline pipeline = Pipeline.builder(topic)
                .set("http", port)
                .source("hook", topic, HttpSource.of(Sales.KEY))
                .build(engine.connection())) {
            pipeline.serve();
            responses = HttpLoad.send(requests, port, clock);
        }
        return List.of(responses, SourceTrial.takeTopic(engine, topic, line -> line));
    }

    @Override
    public Object runBaseline(CpuClock clock) throws Exception {
        Checksum responses;
        try (FileChannel file = FileChannel.open(Files.createFile(output), StandardOpenOption.APPEND)) {
            responses = HttpLoad.send(
                    requests,
                    (path, body) -> {
                        file.write(ByteBuffer.wrap((Sales.keyOf(body) + '\t' + body + '\n').getBytes(UTF_8)));
                        file.force(false);
                        return "{\"records\":1}";
                    },
                    clock);
        }
        return List.of(responses, SourceTrial.takeFile(output, line -> line));
    }

    @Override
    public void close() {
        engine.close();
    }
}
