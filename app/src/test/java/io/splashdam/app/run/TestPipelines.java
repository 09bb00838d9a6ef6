package io.splashdam.app.run;

import io.splashdam.streams.Application;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Provides applications and files for tests of pipelines. Values are JSON with the fields {@code key}, {@code ms} and {@code n}. */
public final class TestPipelines {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Pattern NUMBER = Pattern.compile("\"(ms|n)\":\"(\\d+)\"");

    private TestPipelines() {}

    /** Builds a step for each entry of the setting {@code custom.steps}, which has the form {@code KIND:FROM:TO}. */
    public static final class Steps implements Application {
        @Override
        public Topology topology(StreamsConfig config) {
            StreamsBuilder builder = new StreamsBuilder();
            for (String step :
                    String.valueOf(config.originals().get("custom.steps")).split(",", -1)) {
                String[] words = step.split(":", -1);
                add(builder, words[0], words[1], words[2]);
            }
            return builder.build();
        }
    }

    /** Delays each iteration of its thread, like an overloaded machine. */
    private static final class SlowPunctuator implements Processor<String, String, Void, Void> {
        @Override
        public void init(ProcessorContext<Void, Void> context) {
            context.schedule(
                    Duration.ofMillis(1), PunctuationType.WALL_CLOCK_TIME, nowMs -> LockSupport.parkNanos(250_000_000));
        }

        @Override
        public void process(Record<String, String> record) {}
    }

    private static void add(StreamsBuilder builder, String kind, String from, String to) {
        var input = Consumed.with(TEXT, TEXT);
        var output = Produced.with(TEXT, TEXT);
        switch (kind) {
            case "minutes" -> sum(builder, from, Duration.ofMinutes(1), to);
            case "hours" -> sum(builder, from, Duration.ofHours(1), to);
            case "copy" -> builder.stream(from, input).to(to, output);
            case "delay" ->
                builder.stream(from, input).delay(Duration.ofSeconds(1)).to(to, output);
            case "slow" ->
                builder.stream(from, input.withWatermarks(Watermarks.ascending()))
                        .process(SlowPunctuator::new);
            case "global" -> builder.globalTable(from, input);
            case "join" ->
                builder.stream(from, input)
                        .join(builder.table(to, input), String::concat)
                        .to("joined", output);
            case "lookup" ->
                builder.stream(from, input)
                        .join(builder.globalTable(to, input), (key, value) -> key, String::concat)
                        .to("joined", output);
            case "fail" ->
                builder.stream(from, input)
                        .mapValues(value -> "" + Long.parseLong(value))
                        .to(to, output);
            case "countdown" -> {
                var values = builder.stream(from, input);
                values.filter((key, value) -> field(value, "n") == 0).to("result", output);
                values.filter((key, value) -> field(value, "n") > 0)
                        .mapValues((key, value) -> json(key, 0, field(value, "n") - 1))
                        .to(to, output);
            }
            default -> throw new IllegalArgumentException(kind);
        }
    }

    private static void sum(StreamsBuilder builder, String from, Duration size, String to) {
        builder.stream(
                        from,
                        Consumed.with(TEXT, TEXT)
                                .withTimestampExtractor((record, time) -> field((String) record.value(), "ms")))
                .mapValues(value -> field(value, "n"))
                .groupByKey(Grouped.with(TEXT, Serdes.Long()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(size))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(Long::sum, Materialized.as("sums-" + size.toMinutes()))
                .toStream()
                .mapValues((key, sum) -> json(key.key(), key.window().start(), sum))
                .selectKey((key, value) -> key.key())
                .to(to, Produced.with(TEXT, TEXT));
    }

    private static long field(String json, String name) {
        return NUMBER.matcher(json)
                .results()
                .filter(found -> found.group(1).equals(name))
                .mapToLong(found -> Long.parseLong(found.group(2)))
                .findFirst()
                .orElseThrow();
    }

    static String json(String key, long ms, long n) {
        return "{\"key\":\"" + key + "\",\"ms\":\"" + ms + "\",\"n\":\"" + n + "\"}";
    }

    /** Appends a record for each of ten keys in each of these minutes to the input. */
    static void appendMinutes(Path directory, int from, int to) throws IOException {
        append(
                directory,
                IntStream.range(10 * from, 10 * to)
                        .mapToObj(i -> json("k" + i % 10, i / 10 * 60_000L, 1))
                        .toList());
    }

    static void append(Path directory, List<String> lines) throws IOException {
        Files.write(directory.resolve("in.json"), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the sums by key and hour of the first minutes of {@link #appendMinutes}. */
    static List<String> sumsOfHours(int minutes) {
        return IntStream.range(0, (minutes + 59) / 60 * 10)
                .mapToObj(i -> json("k" + i % 10, i / 10 * 3_600_000L, Math.min(60, minutes - i / 10 * 60)))
                .toList();
    }

    /**
     * Writes a pipeline with a source for the topic {@code raw} and a sink for {@code result}.
     *
     * @param lines further keys. {@code NAME>STEPS} defines an application
     */
    static String file(Path directory, String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "source.in.type=log",
                "source.in.path=" + directory.resolve("in.json"),
                "source.in.format=json",
                "source.in.key=key",
                "source.in.topic=raw",
                "source.in.commit.interval.ms=10",
                "sink.out.type=file",
                "sink.out.roll.ms=50",
                "sink.out.topics=result",
                "sink.out.commit.interval.ms=5",
                "sink.out.directory=" + directory.resolve("out")));
        for (String line : lines) {
            all.add(line.replaceFirst(
                    "^(\\w+)>",
                    "app.$1.class=" + Steps.class.getName().replace("$", "\\$") + "\napp.$1.custom.steps="));
        }
        return Files.write(directory.resolve("sums.properties"), all).toString();
    }

    static List<String> results(Path directory) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(Files.createDirectories(directory.resolve("out")))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".txt")).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}
