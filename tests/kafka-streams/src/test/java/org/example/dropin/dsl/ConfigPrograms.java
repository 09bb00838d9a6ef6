package org.example.dropin.dsl;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;

/** Reads and checks settings. */
@SuppressWarnings("deprecation")
final class ConfigPrograms {
    private static final List<String> PROBES = List.of(
            "",
            " ",
            "-2",
            "-1",
            "0",
            "1",
            "59999",
            "60000",
            "true",
            "x",
            "a,a",
            "a,b",
            "a,",
            "host:1",
            "http://host:1",
            "host:x",
            "none",
            "NONE",
            "all",
            "all,none",
            "merge.repartition.topics, single.store.self.join",
            "latest",
            "in_memory",
            "read_committed",
            "headers",
            "streams",
            "DEBUG",
            "debug",
            "exactly_once",
            "exactly_once_v2",
            "min_traffic",
            "ssl",
            "2.3",
            "2.4",
            "4.3",
            "4.4");

    private ConfigPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put("definitions of settings", ConfigPrograms::definitions);
        programs.put("combinations of settings", ConfigPrograms::combinations);
        programs.put("settings of clients", ConfigPrograms::clients);
        programs.put("settings of a topology", ConfigPrograms::topologySettings);
        programs.put("settings of a processor", ConfigPrograms::processorSettings);
        programs.put("explicit names", ConfigPrograms::explicitNames);
        programs.put(
                "task ids",
                () -> Stream.of("1_2", "name__1_2", "__1_2", "1", "a__b")
                        .map(text -> Runs.outcome(() -> TaskId.parse(text) + " "
                                + Integer.signum(TaskId.parse(text).compareTo(new TaskId(1, 3, "name")))))
                        .toList());
    }

    /** The default directories differ on purpose, because the files in them have different formats. */
    private static List<String> definitions() {
        List<String> seen = new ArrayList<>();
        new TreeMap<>(StreamsConfig.configDef().configKeys()).forEach((name, key) -> {
            seen.add(name + " " + key.type + " "
                    + (!key.hasDefault() || name.equals("state.dir") ? key.hasDefault() : key.defaultValue));
            if (key.type != ConfigDef.Type.CLASS) {
                ConfigDef alone = new ConfigDef().define(key);
                PROBES.forEach(text ->
                        seen.add(name + "=" + text + ": " + Runs.outcome(() -> alone.parse(Map.of(name, text)))));
            }
        });
        return seen;
    }

    private static List<String> combinations() {
        return Stream.of(
                        Runs.settings("processing.guarantee", "exactly_once_v2"),
                        Runs.settings("processing.guarantee", "exactly_once_v2", "commit.interval.ms", 10_001),
                        Runs.settings(
                                "processing.guarantee",
                                "exactly_once_v2",
                                "commit.interval.ms",
                                10_001,
                                "producer.transaction.timeout.ms",
                                "20000"),
                        Runs.settings("reconnect.backoff.ms", 7),
                        Runs.settings("client.tag.zone", "a", "rack.aware.assignment.tags", "zone"),
                        Runs.settings("client.tag.zone", "a", "rack.aware.assignment.tags", "rack"),
                        Runs.settings("client.tag.zone", " "),
                        Runs.settings("client.tag." + "k".repeat(21), "a"),
                        Runs.settings("client.tag.zone", "v".repeat(31)),
                        Runs.settings("consumer.enable.metrics.push", false),
                        Runs.settings("consumer.enable.metrics.push", false, "main.consumer.enable.metrics.push", true),
                        Runs.settings("admin.enable.metrics.push", false),
                        Runs.settings("admin.enable.metrics.push", false, "enable.metrics.push", false),
                        Runs.settings("topology.optimization", "all"),
                        Runs.settings("topology.optimization", "some"),
                        Runs.settings("default.key.serde", "no.such.Serde"),
                        Runs.settings("max.warmup.replicas", 0))
                .map(settings -> Runs.outcome(() -> describe(new StreamsConfig(settings))) + " "
                        + Runs.outcome(() -> start(settings)))
                .toList();
    }

    private static String describe(StreamsConfig config) {
        return config.getLong("commit.interval.ms") + " " + config.getLong("reconnect.backoff.max.ms") + " "
                + config.getClientTags() + " "
                + new TreeSet<>(
                        StreamsConfig.verifyTopologyOptimizationConfigs(config.getString("topology.optimization")));
    }

    private static String start(Properties settings) {
        new TopologyTestDriver(new Topology().addSource("source", "in").addSink("sink", "out", "source"), settings)
                .close();
        return "started";
    }

    private static List<String> clients() {
        List<String> seen = new ArrayList<>();
        for (String guarantee : List.of("at_least_once", "exactly_once_v2")) {
            StreamsConfig config = new StreamsConfig(Runs.settings(
                    "processing.guarantee",
                    guarantee,
                    "own.setting",
                    "own",
                    "security.protocol",
                    "SSL",
                    "linger.ms",
                    1,
                    "group.instance.id",
                    "one",
                    "isolation.level",
                    "read_uncommitted",
                    "consumer.enable.auto.commit",
                    "true",
                    "consumer.max.poll.records",
                    2,
                    "main.consumer.max.poll.records",
                    3,
                    "restore.consumer.fetch.min.bytes",
                    4,
                    "global.consumer.auto.offset.reset",
                    "latest",
                    "producer.transactional.id",
                    "mine",
                    "producer.enable.idempotence",
                    false,
                    "admin.retries",
                    5,
                    "topic.segment.ms",
                    6));
            Map<String, Object> main = config.getMainConsumerConfigs("group", "client", 7);
            // The assignor is an internal class of Kafka Streams.
            main.remove("partition.assignment.strategy");
            Stream.of(
                            main,
                            config.getRestoreConsumerConfigs("client"),
                            config.getGlobalConsumerConfigs("client"),
                            config.getProducerConfigs("client"),
                            config.getAdminConfigs("client"))
                    .forEach(settings -> new TreeMap<>(settings).forEach((key, value) -> seen.add(key + "=" + value)));
            seen.add(Runs.outcome(() -> new StreamsConfig(Runs.settings(
                            "processing.guarantee", guarantee, "max.in.flight.requests.per.connection", "6"))
                    .getProducerConfigs("client")
                    .size()));
        }
        return seen;
    }

    private static List<String> topologySettings() {
        StreamsConfig application = new StreamsConfig(Runs.settings("task.timeout.ms", 5));
        Properties overrides = new Properties();
        overrides.putAll(Map.of(
                "max.task.idle.ms",
                3,
                "statestore.cache.max.bytes",
                4,
                "default.dsl.store",
                "in_memory",
                "deserialization.exception.handler",
                LogAndContinueExceptionHandler.class));
        List<String> seen = new ArrayList<>();
        for (TopologyConfig config : List.of(
                new TopologyConfig(application),
                new TopologyConfig(null, application, overrides),
                new TopologyConfig("name", application, overrides))) {
            TopologyConfig.TaskConfig task = config.getTaskConfig();
            seen.add(List.of(
                            config.isNamedTopology(),
                            config.cacheSize,
                            config.storeType,
                            task.maxTaskIdleMs,
                            task.taskTimeoutMs,
                            task.maxBufferedSize,
                            task.eosEnabled,
                            task.timestampExtractor.getClass(),
                            task.deserializationExceptionHandler.getClass())
                    .toString());
            StreamsBuilder builder = new StreamsBuilder(config);
            builder.stream("in", Consumed.with(Serdes.String(), Serdes.Integer()))
                    .foreach((key, number) -> seen.add("read " + number));
            try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), Runs.settings())) {
                seen.add(Runs.outcome(() -> {
                            Runs.input(driver, "in").pipeInput("k", "bad");
                            return "skipped";
                        })
                        .replaceFirst(".*\\..*", "failed"));
            }
        }
        return seen;
    }

    private static List<String> processorSettings() {
        List<String> seen = new ArrayList<>();
        Topology topology = new Topology()
                .addSource("source", "in")
                .addProcessor(
                        "processor",
                        () -> new Processor<Object, Object, Void, Void>() {
                            @Override
                            public void init(ProcessorContext<Void, Void> context) {
                                for (String key : List.of(
                                        "own.setting",
                                        "bootstrap.servers",
                                        "poll.ms",
                                        "commit.interval.ms",
                                        "default.key.serde")) {
                                    Object value = context.appConfigs().get(key);
                                    seen.add(key + " " + value + " " + (value instanceof Long));
                                }
                                seen.add(context.appConfigsWithPrefix("own.").toString());
                            }

                            @Override
                            public void process(Record<Object, Object> record) {}
                        },
                        "source");
        new TopologyTestDriver(topology, Runs.settings("own.setting", "own", "poll.ms", "7")).close();
        return seen;
    }

    private static List<String> explicitNames() {
        Stream<Consumer<StreamsBuilder>> topologies = Stream.of(
                builder -> builder.stream("in").groupBy((key, value) -> value).count(),
                builder -> builder.stream("in").groupBy((key, value) -> value).count(Materialized.as("counts")),
                builder -> builder.stream("in").repartition().to("out"),
                builder -> builder.table("in", Materialized.as("rows"))
                        .suppress(Suppressed.untilTimeLimit(Duration.ZERO, Suppressed.BufferConfig.unbounded())),
                builder -> builder.stream("in").join(builder.table("table"), (one, other) -> one),
                builder -> builder.stream("in")
                        .join(
                                builder.stream("other"),
                                (one, other) -> one,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ZERO)));
        return topologies
                .map(topology -> {
                    StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(
                            new StreamsConfig(Runs.settings("ensure.explicit.internal.resource.naming", true))));
                    topology.accept(builder);
                    try {
                        builder.build();
                        return "built";
                    } catch (TopologyException e) {
                        return "refused " + generatedNames(e.getMessage());
                    }
                })
                .toList();
    }

    /** Returns the generated names in a message. Kafka Streams does not list the buffer of suppress as a store. */
    private static List<String> generatedNames(String message) {
        return Stream.of(message.split("[^\\w-]+"))
                .filter(word -> word.matches(".*-\\d{10}.*"))
                .filter(name -> !name.contains("SUPPRESS") || name.endsWith("-changelog"))
                .toList();
    }
}
