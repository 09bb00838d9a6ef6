package io.splashdam.streams.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.TopologyTestDriver;
import io.splashdam.streams.engine.kafka.ClientSettingNames;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.assignment.assignors.StickyTaskAssignor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UnusedSettingsTest {
    private static final LogClient SINGLE_BROKER = new MemoryLog(1);
    private static final LogClient CLUSTER = KafkaCluster.at("localhost:1", Map.of());

    /** The settings that code of kafka-clients reads, or that have a single valid value. */
    private static final Set<String> READ_ELSEWHERE = Set.of(
            "built.in.metrics.version",
            "default.list.key.serde.inner",
            "default.list.key.serde.type",
            "default.list.value.serde.inner",
            "default.list.value.serde.type",
            "config.providers");

    private static List<String> warnings(LogClient log, String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("application.id", "a"));
        Stream.of(settings).map(each -> each.split("=")).forEach(pair -> all.put(pair[0], pair[1]));
        return new AppSettings(new StreamsConfig(all)).warnings(log, true);
    }

    @Test
    void eachSettingIsReadOrCausesAWarning() throws Exception {
        String code = codeThatReadsSettings();
        Map<Object, String> constants = new HashMap<>();
        for (var field : StreamsConfig.class.getFields()) {
            field.setAccessible(true);
            constants.put(field.get(null), field.getName());
        }
        SettingDefinitions.ALL.forEach((name, definition) -> {
            boolean isRead = code.contains('"' + name + '"')
                    || code.contains("." + constants.getOrDefault(name, name))
                    || (name.endsWith("exception.handler") && code.contains(name.replace("default.", "")))
                    || (definition.scope() == Scope.CLIENTS && ClientSettingNames.has(name))
                    || READ_ELSEWHERE.contains(name);
            assertThat(isRead || definition.scope() == Scope.NONE)
                    .as("Nothing reads %s; give it an effect, or Scope.NONE", name)
                    .isTrue();
        });
    }

    private static String codeThatReadsSettings() throws IOException {
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                // ClientConfigs only copies settings for clients that the application creates itself.
                if (!text.contains("extends SettingTable")
                        && !file.toString().matches(".*(SettingNames|UnusedSettings|ClientConfigs).java")) {
                    code.append(text);
                }
            }
        }
        return code.toString();
    }

    @Test
    void eachSettingCausesAWarningExactlyOutsideOfItsScope() {
        Set<String> names = new HashSet<>(SettingDefinitions.ALL.keySet());
        names.remove("bootstrap.servers");
        Map<Scope, UnusedSettings> modes = Map.of(
                Scope.TOPOLOGY, unused(null, "exchange", "topic"),
                Scope.APPLICATION, unused(SINGLE_BROKER, "exchange", "topic"),
                Scope.CLIENTS, unused(CLUSTER, "exchange", "local"),
                Scope.GROUP, unused(CLUSTER, "group.protocol", "streams"),
                Scope.ASSIGNMENT, unused(CLUSTER, "task.assignor.class", StickyTaskAssignor.class.getName()));
        modes.forEach((reach, unused) -> names.forEach(name -> assertThat(unused.warnings(Set.of(name)))
                .as("%s up to %s", name, reach)
                .hasSize(SettingDefinitions.ALL.get(name).scope().compareTo(reach) > 0 ? 1 : 0)));
    }

    private static UnusedSettings unused(LogClient log, String name, String value) {
        return new UnusedSettings(new AppSettings(StreamsConfig.of("a").with(name, value)), log, true);
    }

    @Test
    void unknownNamesAreReportedTogetherAndWithoutValues() {
        assertThat(warnings(SINGLE_BROKER, "num.partitions=4", "my.password=secret", "custom.limit=3"))
                .singleElement()
                .asString()
                .startsWith("my.password, num.partitions: unknown")
                .doesNotContain("secret");
        assertThat(warnings(CLUSTER, "producer.max.poll.records=1")).hasSize(1);
    }

    @Test
    void settingsOfClientsRequireClients() {
        String[] settings = {"linger.ms=1", "restore.consumer.max.poll.records=9", "auto.offset.reset=latest"};
        assertThat(warnings(CLUSTER, settings)).isEmpty();
        assertThat(warnings(SINGLE_BROKER, settings))
                .singleElement()
                .asString()
                .startsWith("linger.ms, restore.consumer.max.poll.records: no effect in the process of a single");
    }

    @Test
    void overriddenSettingsAreReported() {
        assertThat(warnings(CLUSTER, "producer.acks=1", "processing.guarantee=at_least_once"))
                .isEmpty();
        assertThat(warnings(CLUSTER, "producer.acks=1", "enable.auto.commit=true"))
                .singleElement()
                .asString()
                .startsWith("enable.auto.commit, producer.acks: no effect");
        assertThat(warnings(CLUSTER, "cache.max.bytes.buffering=1", "statestore.cache.max.bytes=2"))
                .containsExactly("cache.max.bytes.buffering: no effect, because statestore.cache.max.bytes is set too");
        assertThat(warnings(CLUSTER, "rack.aware.assignment.strategy=min_traffic"))
                .hasSize(1);
    }

    @Test
    void theTestDriverLogsWhatItAndTheBuilderHaveNotUsed() {
        Properties settings = new Properties();
        settings.putAll(Map.of("application.id", "unused", "topology.optimization", "all", "num.stream.threads", "2"));
        assertThat(loggedByDriver(settings, settings))
                .containsExactly("unused: num.stream.threads: no effect in the test driver");
        assertThat(loggedByDriver(new Properties(), settings))
                .contains("unused: topology.optimization: no effect, unless it is passed to StreamsBuilder.build");
    }

    private static List<String> loggedByDriver(Properties ofBuilder, Properties ofDriver) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).to("out");
        Logger logger = (Logger) LoggerFactory.getLogger(AppSettings.class.getPackageName());
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        logger.addAppender(events);
        try {
            new TopologyTestDriver(builder.build(ofBuilder), ofDriver).close();
        } finally {
            logger.detachAppender(events);
        }
        return events.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(message -> message.startsWith("unused: "))
                .toList();
    }
}
