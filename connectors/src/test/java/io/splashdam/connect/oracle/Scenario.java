package io.splashdam.connect.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.DroppedRecords;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.KStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A pipeline with its input: the orders pass the steps, and then the output. */
record Scenario(Input orders, List<Step> steps, Output output, Split split) {
    private static final String BETWEEN = "between";

    /** Says which application reads the event times, if there are two. */
    enum Timing {
        ONE_APPLICATION,
        IN_FIRST,
        IN_SECOND,
        IN_BOTH
    }

    /** Divides the steps among the applications. The second one begins with the step at {@code index}. */
    record Split(Timing timing, int index, int partitions) {}

    List<Input> inputs() {
        return Stream.concat(Stream.of(orders), steps.stream().flatMap(step -> step.inputs().stream()))
                .toList();
    }

    Scenario withOrders(List<Input.Row> rows) {
        return new Scenario(orders.withRows(rows), steps, output, split);
    }

    void writeFiles(Path directory) throws IOException {
        for (Input input : inputs()) {
            input.write(directory);
        }
    }

    PipelineBuilder pipeline(Path directory) {
        return pipeline(directory, () -> {});
    }

    /** Returns the pipeline, which calls {@code onEvent} for each event before each step and before the output. */
    PipelineBuilder pipeline(Path directory, Runnable onEvent) {
        PipelineBuilder pipeline = Pipeline.builder("oracle");
        inputs().forEach(input -> input.addSource(pipeline, directory));
        var first = new StreamsBuilder().withTypes(Event.class);
        var events = first.stream(orders.name(), split.timing == Timing.IN_SECOND ? Step.UNTIMED : Step.TIMED);
        if (split.timing == Timing.ONE_APPLICATION) {
            write(apply(steps, first, events, onEvent));
            return pipeline.application("first", first.build());
        }
        apply(steps.subList(0, split.index), first, events, onEvent).to(BETWEEN);
        var second = new StreamsBuilder().withTypes(Event.class);
        var forwarded = second.stream(BETWEEN, split.timing == Timing.IN_FIRST ? Step.UNTIMED : Step.TIMED);
        write(apply(steps.subList(split.index, steps.size()), second, forwarded, onEvent));
        return pipeline.topic(BETWEEN, split.partitions)
                .application("first", first.build())
                .application("second", second.build());
    }

    private static KStream<String, Event> apply(
            List<Step> steps, StreamsBuilder builder, KStream<String, Event> input, Runnable onEvent) {
        KStream<String, Event> events = input.peek((shop, event) -> onEvent.run());
        for (Step step : steps) {
            events = step.operators().apply(builder, events).peek((shop, event) -> onEvent.run());
        }
        return events;
    }

    private void write(KStream<String, Event> events) {
        output.operators().apply(events).to(Output.TOPIC);
    }

    /** Runs the pipeline to its end, and requires that it reports no record. */
    void runWithoutReports(PipelineBuilder definition, LogConnection connection) throws InterruptedException {
        try (Pipeline pipeline = definition.build(connection)) {
            pipeline.run(new RunOptions().closeWindows());
            assertThat(reports(pipeline)).isEmpty();
        }
    }

    /** Returns what the applications report, except for events that precede a table. SQL finds no row for those either. */
    List<DroppedRecords> reports(Pipeline pipeline) {
        var names = split.timing == Timing.ONE_APPLICATION ? List.of("first") : List.of("first", "second");
        return names.stream()
                .flatMap(name -> pipeline.app(name).droppedRecords().stream())
                .filter(dropped -> dropped.cause() != DroppedRecords.Cause.BEFORE_TABLE)
                .toList();
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        inputs().forEach(input -> lines.add(input.toString()));
        steps.forEach(step -> lines.add("step: " + step.name()));
        lines.add("output: " + output.name());
        lines.add(split.toString());
        return String.join("\n", lines);
    }
}
