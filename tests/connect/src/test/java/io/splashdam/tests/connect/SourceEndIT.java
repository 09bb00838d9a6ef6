package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ends a pipeline whose source is a plugin. */
class SourceEndIT extends WithPlugins {
    private static final String RUN = "run p.properties --embedded data";
    private static final String RUN_AND_CLOSE = RUN + " --close-windows";

    /** Takes each number for its time, and counts them in windows of ten. */
    public static final class Tens {
        public static Topology topology() {
            Serde<String> text = Serdes.String();
            var builder = new StreamsBuilder();
            builder.stream(
                            "numbers",
                            Consumed.with(text, text)
                                    .withTimestampExtractor((record, previous) -> Long.parseLong("" + record.value())))
                    .groupBy((key, number) -> "all", Grouped.with(text, text))
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .count()
                    .toStream((window, count) -> "from " + window.window().start())
                    .mapValues((from, count) -> from + ": " + count)
                    .to("tens", Produced.with(text, text));
            return builder.build();
        }
    }

    @BeforeEach
    void writePipeline() throws IOException {
        machine.write(
                "p.properties",
                "app=" + Tens.class.getName(),
                "application.id=p",
                "classpath=" + Path.of("target/test-classes").toAbsolutePath(),
                "source.in." + TestPlugins.SOURCE,
                "source.in." + TestPlugins.STRINGS,
                "source.in.topic=numbers",
                "source.in.writes=numbers",
                "source.in.end.quiet.ms=2000",
                "sink.out." + TestPlugins.SINK,
                "sink.out." + TestPlugins.STRINGS,
                "sink.out.key.converter=org.apache.kafka.connect.storage.StringConverter",
                "sink.out.topics=tens",
                "sink.out.file=lines",
                "connect.offset.flush.interval.ms=100");
    }

    @Test
    @Tag("soak")
    void aQuietSourceEndsAndTheNextRunContinuesIt() throws Exception {
        machine.start(RUN_AND_CLOSE).awaitExit(0);
        assertThat(machine.lines("lines")).containsExactly("from 0: 10", "from 10: 10");

        machine.write("count", "25");
        machine.start(RUN_AND_CLOSE).awaitExit(0);

        assertThat(machine.lines("lines")).containsExactly("from 0: 10", "from 10: 10", "from 20: 5");
    }

    /** The status of the earlier run still says that the task is running. */
    @Test
    @Tag("soak")
    void theQuietTimeBeginsWhenTheTaskHasStarted() throws Exception {
        machine.start(RUN_AND_CLOSE).awaitExit(0);
        machine.write("count", "25");
        Path lock = machine.write("count.locked");
        var run = machine.start(RUN_AND_CLOSE);
        eventually(() -> assertThat(run.output().lines().filter(line -> line.endsWith("Waiting for the lock")))
                .hasSizeGreaterThan(40));

        Files.delete(lock);

        run.awaitExit(0);
        assertThat(machine.lines("lines")).endsWith("from 20: 5");
    }

    @Test
    @Tag("soak")
    void aSourceThatFailsOrIsDownOrPausedLeavesTheWindowsOpen() throws Exception {
        machine.write("count", "15");
        machine.start(RUN).awaitExit(0);

        machine.write("count", "unreadable");
        assertThat(machine.start(RUN_AND_CLOSE).awaitExit(1)).contains("source.in: ", "unreadable");

        machine.write("count", "15");
        machine.write("down");
        assertThat(machine.start(RUN_AND_CLOSE).awaitExit(1)).contains("source.in is quiet", "The database is down");

        var live = machine.start("serve p.properties --embedded data --console off");
        command(0, "connectors --pause p-in --connect " + live.field("connect"));
        live.stop();
        assertThat(machine.start(RUN_AND_CLOSE).awaitExit(1)).contains("source.in is PAUSED");

        assertThat(machine.lines("lines")).containsExactly("from 0: 10");
    }

    @Test
    @Tag("soak")
    void twoProcessesEndTogether() throws Exception {
        machine.write("count", "1005");
        try (Splashdam broker = Splashdam.inMemory()) {
            String run = "run p.properties --close-windows --bootstrap " + broker.listen(0) + " --set state.dir=";
            var one = machine.start(run + "one");
            var two = machine.start(run + "two");

            one.awaitExit(0);
            two.awaitExit(0);
        }
        assertThat(machine.lines("lines").stream().distinct()).hasSize(101).endsWith("from 1000: 5");
    }
}
