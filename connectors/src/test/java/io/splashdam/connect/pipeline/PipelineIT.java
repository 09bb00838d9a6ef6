package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileTail;
import io.splashdam.connect.runtime.ConnectSettings;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.ConnectorRef;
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
        return topology(FileTail.of(temp.resolve("in")));
    }

    private Topology topology(FileTail lines) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(Sources.of("lines", lines, QUICK), Consumed.with(TEXT, TEXT))
                .filter((key, line) -> line.contains("error"))
                .mapValues(line -> line.toUpperCase(java.util.Locale.ROOT))
                .to(
                        Sinks.of("errors", FileSink.into(temp.resolve("out")).withRollMs(50), QUICK),
                        Produced.with(TEXT, TEXT));
        return builder.build();
    }

    private StreamsConfig config() {
        return StreamsConfig.of("errors")
                .with("state.dir", temp.resolve("state"))
                .with("commit.interval.ms", 10);
    }

    @Test
    void aFileGoesThroughATopologyIntoAnother() throws Exception {
        Files.writeString(temp.resolve("in"), "error one\nfine\nerror two\n");
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            for (int round = 0; round < 2; round++) {
                try (Pipeline pipeline = new Pipeline(topology(), config(), Embedded.on(splashdam))) {
                    pipeline.start();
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

    @Test
    void applicationWithoutPipelineRejectsConnectors() {
        try (Splashdam splashdam = Splashdam.inMemory();
                KafkaStreams app = new KafkaStreams(topology(), config(), Embedded.on(splashdam))) {
            assertThatThrownBy(app::start)
                    .isInstanceOf(StartFailure.class)
                    .hasMessageStartingWith(
                            "The topology has the connector lines, which an application alone does not run")
                    .hasMessageContaining("start a Pipeline");
        }
    }

    @Test
    void aSinkCannotBeReadAndANameNotTakenTwice() {
        ConnectorRef sink = Sinks.of("out", FileSink.into(temp));
        ConnectorRef source = Sources.of("out", FileTail.of(temp.resolve("in")));
        StreamsBuilder builder = new StreamsBuilder();
        assertThatThrownBy(() -> builder.stream(sink, Consumed.with(TEXT, TEXT)))
                .isInstanceOf(TopologyException.class)
                .hasMessageEndingWith("out is a sink, and gives nothing to read");
        var stream = builder.stream(source, Consumed.with(TEXT, TEXT));
        assertThatThrownBy(() -> stream.to(source, Produced.with(TEXT, TEXT)))
                .hasMessageEndingWith("out is a source, and takes nothing");
        assertThatThrownBy(() -> stream.to(sink, Produced.with(TEXT, TEXT)))
                .hasMessageContaining("two connectors are named out");
    }
}
