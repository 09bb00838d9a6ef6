package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a task continues with the stream time and the partition time of its last commit. */
class StreamTimeAfterRestartIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({
        "EMBEDDED, local, exactly_once_v2",
        "EMBEDDED, local, at_least_once",
        "EMBEDDED, topic, exactly_once_v2",
        "STANDALONE, local, exactly_once_v2"
    })
    void timesSurviveARestart(Mode mode, String exchange, String guarantee) throws Exception {
        // The record changes its partition, so the time is kept with an offset that does not advance.
        rig.grow("in", 3);
        assertThat(PartitionHash.partition(new byte[] {'k'}, 0, 1, 3))
                .isNotEqualTo(PartitionHash.partition(new byte[] {'a'}, 0, 1, 3));
        List<String> seen = new CopyOnWriteArrayList<>();
        Consumer<StreamsBuilder> topology = builder -> {
            KStream<String, String> in = builder.stream("in", Consumed.with((record, partitionTimeMs) -> {
                seen.add("partition time " + partitionTimeMs);
                return record.timestamp();
            }));
            in.process(() -> new Clock("source", seen));
            in.selectKey((key, value) -> value).repartition().process(() -> new Clock("repartitioned", seen));
        };

        for (long timeMs : new long[] {5_000, 1_000}) {
            seen.clear();
            rig.lines.writeByKey("in", "k", "a", timeMs);
            try (KafkaStreams app =
                    rig.start(mode, topology, "exchange", exchange, "processing.guarantee", guarantee)) {
                Rig.catchUp(app);
            }
        }

        assertThat(seen).containsExactly("partition time 5000", "source 5000", "repartitioned 5000");
    }

    private static final class Clock implements Processor<String, String, Void, Void> {
        private final String name;
        private final List<String> seen;
        private ProcessorContext<Void, Void> context;

        Clock(String name, List<String> seen) {
            this.name = name;
            this.seen = seen;
        }

        @Override
        public void init(ProcessorContext<Void, Void> given) {
            context = given;
        }

        @Override
        public void process(Record<String, String> record) {
            seen.add(name + " " + context.currentStreamTimeMs());
        }
    }
}
