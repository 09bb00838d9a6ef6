package io.splashdam.tests.streams.dropin;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The programs of {@code kafka-streams-examples}, each with an input and the output that Kafka Streams writes for it.
 */
// The lists are unmodifiable.
@SuppressWarnings("ImmutableEnumChecker")
enum Example {
    PIPE("pipe.PipeDemo", lines(), "streams-pipe-output", "k To be 1000", "null or not to be 2500"),
    WORD_COUNT(
            "wordcount.WordCountDemo",
            lines(),
            "streams-wordcount-output",
            "to <0000000000000001> 1000",
            "be <0000000000000001> 1000",
            "or <0000000000000001> 2500",
            "not <0000000000000001> 2500",
            "to <0000000000000002> 2500",
            "be <0000000000000002> 2500"),
    WORD_COUNT_PROCESSOR(
            "wordcount.WordCountProcessorDemo", lines(), "streams-wordcount-processor-output", punctuatedCounts()),
    WORD_COUNT_TRANSFORMER(
            "wordcount.WordCountTransformerDemo", lines(), "streams-wordcount-processor-output", punctuatedCounts()),
    TEMPERATURE(
            "temperature.TemperatureDemo",
            List.of(
                    record("iot-temperature", 1, null, "15"),
                    record("iot-temperature", 2, null, "25"),
                    record("iot-temperature", 3, null, "22"),
                    record("iot-temperature", 5001, null, "30")),
            "iot-temperature-max",
            "temp<0000000000000000> 25 2",
            "temp<0000000000000000> 25 3",
            "temp<0000000000001388> 30 5001"),
    PAGE_VIEW_TYPED(
            "pageview.PageViewTypedDemo",
            views("'_t':'up',", "'_t':'pv',"),
            "streams-pageviewstats-typed-output",
            json("{'_t':'wpvbr','windowStart':0,'region':'europe'} {'_t':'rc','count':1,'region':'europe'} 500"),
            json("{'_t':'wpvbr','windowStart':0,'region':'UNKNOWN'} {'_t':'rc','count':1,'region':'UNKNOWN'} 1500"),
            json("{'_t':'wpvbr','windowStart':1000,'region':'UNKNOWN'} {'_t':'rc','count':1,'region':'UNKNOWN'} 1500")),
    PAGE_VIEW_UNTYPED(
            "pageview.PageViewUntypedDemo",
            views("", ""),
            "streams-pageviewstats-untyped-output",
            json("{'window-start':0,'region':'europe'} {'count':1} 500"),
            json("{'window-start':0,'region':'UNKNOWN'} {'count':1} 1500"),
            json("{'window-start':1000,'region':'UNKNOWN'} {'count':1} 1500"));

    final String mainClass;
    final List<ProducerRecord<String, String>> input;
    final String outputTopic;
    final List<String> output;

    Example(String name, List<ProducerRecord<String, String>> input, String outputTopic, String... output) {
        this.mainClass = "org.apache.kafka.streams.examples." + name;
        this.input = input;
        this.outputTopic = outputTopic;
        this.output = List.of(output);
    }

    private static List<ProducerRecord<String, String>> lines() {
        return List.of(
                record("streams-plaintext-input", 1000, "k", "To be"),
                record("streams-plaintext-input", 2500, null, "or not to be"));
    }

    private static String[] punctuatedCounts() {
        return new String[] {"be 1 1000", "to 1 1000", "be 2 2500", "not 1 2500", "or 1 2500", "to 2 2500"};
    }

    private static List<ProducerRecord<String, String>> views(String profileType, String viewType) {
        return List.of(
                record(
                        "streams-userprofile-input",
                        9000,
                        "ada",
                        json("{" + profileType + "'region':'europe','timestamp':1}")),
                record(
                        "streams-pageview-input",
                        9000,
                        "ada",
                        json("{" + viewType + "'user':'ada','page':'a','timestamp':500}")),
                record(
                        "streams-pageview-input",
                        9000,
                        "bob",
                        json("{" + viewType + "'user':'bob','page':'a','timestamp':1500}")));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static ProducerRecord<String, String> record(String topic, long timestampMs, String key, String value) {
        return new ProducerRecord<>(topic, 0, timestampMs, key, value);
    }
}
