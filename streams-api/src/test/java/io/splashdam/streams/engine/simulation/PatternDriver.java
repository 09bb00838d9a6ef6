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
        StreamsBuilder builder = new StreamsBuilder();
        texts(builder.stream("in", Consumed.with(TEXT, TEXT)).groupByKey().match(pattern), withIncomplete)
                .to("out", Produced.with(TEXT, TEXT));
        Properties settings = new Properties();
        if (!isCached) {
            settings.put("statestore.cache.max.bytes", "1");
        }
        try (var driver = new TopologyTestDriver(builder.build(), settings)) {
            var in = driver.createInputTopic("in", TEXT.serializer(), TEXT.serializer());
            IntStream.range(0, ofKeys.size())
                    .boxed()
                    .flatMap(key -> ofKeys.get(key).stream().map(event -> Map.entry(key.toString(), event)))
                    .sorted(Comparator.comparingLong(each -> arrivalMs.applyAsLong(each.getValue())))
                    .forEach(each -> in.pipeInput(
                            each.getKey(),
                            each.getValue().value(),
                            each.getValue().timeMs()));
            driver.advanceWallClockTime(Duration.ofHours(1));
            List<List<Timed>> results = new ArrayList<>();
            ofKeys.forEach(key -> results.add(new ArrayList<>()));
            driver.createOutputTopic("out", TEXT.deserializer(), TEXT.deserializer())
                    .readRecordsToList()
                    .forEach(each ->
                            results.get(Integer.parseInt(each.key())).add(new Timed(each.timestamp(), each.value())));
            return results;
        }
    }

    static KStream<String, String> texts(MatchedKStream<String, String> matches, boolean withIncomplete) {
        KStream<String, String> complete = matches.complete().mapValues(match -> match.toString());
        return withIncomplete
                ? complete.merge(matches.incomplete().mapValues(match -> PatternModel.INCOMPLETE + match))
                : complete;
    }
}
