package org.example.dropin.dsl;

import static java.time.Duration.ofMillis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.processor.ProcessorContext;
import org.apache.kafka.streams.processor.To;

/** Uses the deprecated parts of the API. */
@SuppressWarnings("deprecation")
public final class DeprecatedPrograms {
    private static final List<String> HANDLED = new ArrayList<>();

    private DeprecatedPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put(
                "old left join",
                () -> Runs.random(
                        builder -> builder.<String, String>stream("a")
                                .leftJoin(
                                        builder.<String, String>stream("b"),
                                        (a, b) -> a + "+" + b,
                                        JoinWindows.of(ofMillis(60)))
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "old outer join with a grace period",
                () -> Runs.random(
                        builder -> builder.<String, String>stream("a")
                                .outerJoin(
                                        builder.<String, String>stream("b"),
                                        (a, b) -> a + "+" + b,
                                        JoinWindows.of(ofMillis(60))
                                                .grace(ofMillis(500))
                                                .before(ofMillis(10)))
                                .to("out"),
                        "a",
                        "b"));
        programs.put(
                "old join windows",
                () -> List.of(
                        JoinWindows.of(ofMillis(60)).after(ofMillis(5)).toString(),
                        JoinWindows.of(Duration.ofDays(1)).toString(),
                        Runs.outcome(() -> JoinWindows.ofTimeDifferenceWithNoGrace(ofMillis(1))
                                .grace(ofMillis(1))),
                        To.child("child").withTimestamp(3).toString()));
        programs.put("old deserialization exception handler", DeprecatedPrograms::oldHandler);
    }

    private static List<String> oldHandler() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.Integer()))
                .mapValues(number -> "number " + number)
                .to("out");
        Properties settings =
                Runs.settings(StreamsConfig.DEFAULT_DESERIALIZATION_EXCEPTION_HANDLER_CLASS_CONFIG, OldHandler.class);
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            Runs.input(driver, "in").pipeInput("k", "bad", 1);
            Runs.input(driver, "in").pipeInput("k", "good", 2);
            HANDLED.addAll(Runs.output(driver, "out"));
        }
        return HANDLED;
    }

    /** Overrides only the oldest method. */
    public static final class OldHandler implements DeserializationExceptionHandler {
        @Override
        public DeserializationHandlerResponse handle(
                ProcessorContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
            HANDLED.add(context.applicationId() + " " + context.taskId() + " "
                    + context.appConfigs().get("application.id"));
            HANDLED.add(record.topic() + " " + record.offset() + " " + exception.getClass());
            return DeserializationHandlerResponse.CONTINUE;
        }

        @Override
        public void configure(Map<String, ?> configs) {}
    }
}
