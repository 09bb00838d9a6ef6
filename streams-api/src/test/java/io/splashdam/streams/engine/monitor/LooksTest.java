package io.splashdam.streams.engine.monitor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.splashdam.broker.console.LookReport;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.metrics.AppMeter;
import io.splashdam.streams.engine.metrics.AppMetrics;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Named;
import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Looks into a step that forwards each record {@link #copies} times. */
class LooksTest {
    private static final String STEP = "step";

    private final AppMeter meter = AppMetrics.unreported(false).meter();
    private final TaskMeter task = new TaskMeter("0_0", List.of("source", STEP), () -> 0);
    private final Output source = new Output(task.of("source"), null);
    private Looks looks;
    private int copies = 1;

    private static final class Plain {
        final int[] sizes = {1, 2};
        final Plain next = null;

        @SuppressWarnings("unused")
        int getTotal() {
            throw new AssertionError("Expected that no getter is called, but " + sizes.length + next);
        }
    }

    private record Broken() {
        @Override
        public String toString() {
            throw new StackOverflowError();
        }
    }

    @BeforeEach
    void connect() {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.as("source")).peek((key, value) -> {}, Named.as(STEP));
        ProcessorTopology topology = builder.build().unwrap(ProcessorTopology.class);
        looks = new Looks(meter, () -> topology);
        Output step = new Output(task.of(STEP), null);
        source.add(
                STEP,
                row -> {
                    for (int i = 0; i < copies; i++) {
                        step.forward(row);
                    }
                },
                task.of(STEP),
                false,
                null);
        meter.add(task);
    }

    @Test
    void aLookThatIsNotReadExpires() {
        looks.read("a", STEP, 0);
        looks.check(Looks.EXPIRY_NS);
        assertThat(isProbed()).isTrue();

        looks.check(Looks.EXPIRY_NS + 1);

        assertThat(isProbed()).isFalse();
    }

    @Test
    void aCompleteLookKeepsItsRecordsWithoutAProbe() {
        copies = Look.MAX_OUTPUTS_PER_INPUT + 3;
        looks.read("a", STEP, 0);
        IntStream.range(0, 100).forEach(i -> send(Field.of(i)));

        LookReport report = looks.read("a", STEP, 0);

        assertThat(isProbed()).isFalse();
        assertThat(report.isComplete()).isTrue();
        assertThat(report.entries()).hasSize(Look.MAX_INPUTS).allSatisfy(entry -> {
            assertThat(entry.outputs()).hasSize(Look.MAX_OUTPUTS_PER_INPUT);
            assertThat(entry.omittedOutputs()).isEqualTo(3);
        });
    }

    @Test
    void aViewerAboveTheLimitEndsTheOldestLook() {
        IntStream.range(0, Looks.MAX_VIEWERS).forEach(i -> looks.read("v" + i, STEP, 0));
        send(Field.of("tea"));

        assertThat(looks.read("last", STEP, 0).entries()).isEmpty();

        assertThat(looks.read("v1", STEP, 0).entries()).hasSize(1);
        assertThat(looks.read("v0", STEP, 0).entries()).isEmpty();
    }

    @Test
    void recordsAllocateNothingAfterALook() {
        looks.read("a", STEP, 0);
        Row row = new Row(Field.NULL, Field.of("tea"), 0, List.of(), null);
        source.forward(row);
        looks.check(Looks.EXPIRY_NS + 1);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 10_000; i++) {
            source.forward(row);
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
    }

    @Test
    void aLookLeavesBytesUnread() {
        Field bytes = Field.of("tea".getBytes(UTF_8), StandardCodecs.STRING);

        assertThat(shown(bytes)).isEqualTo("tea");
        assertThat(bytes.object()).isNull();
    }

    @Test
    void failuresOfSerdesAndOfToStringDoNotReachTheTask() {
        var unreadable = Serdes.<String>serdeFrom((topic, value) -> null, (topic, bytes) -> {
            throw new NoClassDefFoundError();
        });

        assertThat(shown(Field.of(new byte[] {0, 7}, Codecs.forStore(unreadable, "t"))))
                .isEqualTo("0x0007");
        assertThat(shown(Field.of(new Broken()))).contains("Broken that cannot be shown");
    }

    @Test
    void anObjectWithoutToStringShowsItsFields() {
        assertThat(shown(Field.of(List.of(new Plain())))).isEqualTo("[Plain[sizes=[1, 2], next=null]]");
    }

    @Test
    void aLargeValueIsCut() {
        assertThat(shown(Field.of(Collections.nCopies(Integer.MAX_VALUE, "tea"))))
                .hasSize(2_003)
                .endsWith("...");
    }

    private String shown(Field value) {
        var reports = looks.open(STEP);
        send(value);
        return reports.get().entries().get(0).input().value();
    }

    private void send(Field value) {
        source.forward(new Row(Field.NULL, value, 0, List.of(), null));
    }

    private boolean isProbed() {
        return task.of(STEP).probe() != null;
    }
}
