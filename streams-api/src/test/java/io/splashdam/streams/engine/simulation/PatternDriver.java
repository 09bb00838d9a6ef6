package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.MatchedKStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.pattern.Pattern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Runs a pattern in the test driver, with results in the form of the {@link PatternModel}. */
public final class PatternDriver {
    private static final Serde<String> TEXT = Serdes.String();

    /** @param read the events of the key that had been read when the result was reported, in the order of their arrival */
    record Report(int key, Timed result, List<Timed> read) {}

    private PatternDriver() {}

    /** Returns the results of each key. Without a cache, most records build the partial matches of their key again. */
    public static List<List<Timed>> results(
            Pattern<String> pattern, List<List<Timed>> ofKeys, boolean withIncomplete, boolean isCached) {
        return results(pattern, ofKeys, withIncomplete, isCached, Timed::timeMs);
    }

    /** @param arrivalMs gives the order in which the events are read */
    static List<List<Timed>> results(
            Pattern<String> pattern,
            List<List<Timed>> ofKeys,
            boolean withIncomplete,
            boolean isCached,
            ToLongFunction<Timed> arrivalMs) {
        List<List<Timed>> results = new ArrayList<>();
        ofKeys.forEach(key -> results.add(new ArrayList<>()));
        reports(pattern, ofKeys, withIncomplete, isCached, arrivalMs)
                .forEach(report -> results.get(report.key).add(report.result));
        return results;
    }

    /** Returns the results in the order in which they are reported. */
    static List<Report> reports(
            Pattern<String> pattern,
            List<List<Timed>> ofKeys,
            boolean withIncomplete,
            boolean isCached,
            ToLongFunction<Timed> arrivalMs) {
        StreamsBuilder builder = new StreamsBuilder();
        List<Report> reports = new ArrayList<>();
        Map<Integer, List<Timed>> read = new HashMap<>();
        texts(builder.stream("in", Consumed.with(TEXT, TEXT)).groupByKey().match(pattern), withIncomplete)
                .to("out", Produced.with(TEXT, TEXT));
        Properties settings = new Properties();
        if (!isCached) {
            settings.put("statestore.cache.max.bytes", "1");
        }
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
            var out = driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer());
            Runnable collect = () -> out.readRecordsToList().forEach(each -> {
                int key = Integer.parseInt(each.key());
                reports.add(new Report(key, new Timed(each.timestamp(), each.value()), List.copyOf(read.get(key))));
            });
            IntStream.range(0, ofKeys.size())
                    .boxed()
                    .flatMap(key -> ofKeys.get(key).stream().map(event -> Map.entry(key, event)))
                    .sorted(Comparator.comparingLong(each -> arrivalMs.applyAsLong(each.getValue())))
                    .forEach(each -> {
                        Timed event = each.getValue();
                        read.computeIfAbsent(each.getKey(), _ -> new ArrayList<>())
                                .add(event);
                        in.pipeInput(each.getKey().toString(), event.value(), event.timeMs());
                        collect.run();
                    });
            driver.advanceWallClockTime(Duration.ofHours(1));
            collect.run();
            return reports;
        }
    }

    static KStream<String, String> texts(MatchedKStream<String, String> matches, boolean withIncomplete) {
        KStream<String, String> complete = matches.complete().mapValues(match -> match.toString());
        return withIncomplete
                ? complete.merge(matches.incomplete().mapValues(match -> PatternModel.INCOMPLETE + match))
                : complete;
    }
}
