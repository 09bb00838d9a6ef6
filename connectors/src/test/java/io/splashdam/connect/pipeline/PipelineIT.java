package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final ConnectSettings QUICK =
            ConnectSettings.parse(Map.of("commit.interval.ms", "10", "poll.interval.ms", "10"));

    @TempDir
    Path temp;

    private Topology topology() {

        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(TEXT, TEXT))
                .filter((key, line) -> line.contains("error"))
                .mapValues(line -> line.toUpperCase(java.util.Locale.ROOT))
                .to("errors", Produced.with(TEXT, TEXT));
        return builder.build();
    }

    private PipelineBuilder errors() {
        return Pipeline.builder("errors")
                .source("lines", "lines", LogFiles.of(temp.resolve("in")), QUICK)
                .application("filter", topology())
                .sink(
                        "errors",
                        List.of("errors"),
                        FileSink.into(temp.resolve("out")).withRollMs(50),
                        QUICK)
                .set("commit.interval.ms", 10);
    }

    @Test
    void aFileGoesThroughATopologyIntoAnother() throws Exception {
        Files.writeString(temp.resolve("in"), "error one\nfine\nerror two\n");
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            for (int round = 0; round < 2; round++) {
                try (Pipeline pipeline = errors().build(Embedded.on(splashdam))) {
                    pipeline.serve();
                    await().atMost(Duration.ofSeconds(20)).until(() -> lines().size() == 2);
                    assertThat(pipeline.status()).hasSize(2).allMatch(status -> status.error() == null);
                }
            }
        }
        assertThat(lines()).containsExactly("ERROR ONE", "ERROR TWO");
    }

    private List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        if (Files.isDirectory(temp.resolve("out"))) {
            try (var files = Files.list(temp.resolve("out"))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".txt"))
                        .sorted()
                        .toList()) {
                    lines.addAll(Files.readAllLines(file));
                }
            }
        }
        return lines;
    }
}
