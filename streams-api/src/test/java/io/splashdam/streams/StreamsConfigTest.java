package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.testing.MemoryLog;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.processor.WallclockTimestampExtractor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class StreamsConfigTest {
    private static AppSettings parse(Map<?, ?> settings) {
        return new AppSettings(new StreamsConfig(settings));
    }

    @Test
    void anObjectMayStandInPlaceOfItsClass() {
        Serde<String> serde = Serdes.String();
        StreamsConfig config = StreamsConfig.of("a").with("default.key.serde", serde);

        assertThat(config.getClass("default.key.serde")).isEqualTo(serde.getClass());
        assertThat(config.defaultKeySerde()).isSameAs(serde);
        assertThat(new AppSettings(config).serdes().key()).isSameAs(serde);
    }

    @Test
    void aClassOfTheWrongTypeIsRefused() {
        assertThatThrownBy(() -> parse(Map.of("application.id", "a", "default.key.serde", String.class)))
                .hasMessageContainingAll(
                        "default.key.serde", "java.lang.String", "implements " + Serde.class.getName());
    }

    @Test
    void settingsAreReadByKafkasNames() {
        AppSettings config = parse(Map.of(
                "application.id", "a",
                "state.dir", "/s",
                "default.dsl.store", "in_memory",
                "commit.interval.ms", "7",
                "auto.offset.reset", "latest",
                "statestore.cache.max.bytes", "0"));
        assertThat(config.applicationId()).isEqualTo("a");
        assertThat(config.stateDirectory(new MemoryLog(1))).isEqualTo(Path.of("/s"));
        assertThat(config.hasStoresInMemory()).isTrue();
        assertThat(config.number("commit.interval.ms")).isEqualTo(7);
        assertThat(config.offsetReset()).isEqualTo(OffsetReset.LATEST);
        assertThat(config.maxCacheBytes()).isZero();
    }

    @Test
    void theGuaranteeIsReadInBothSpellingsAndIsExactlyOnceByDefault() {
        assertThat(guarantee(Map.of())).isEqualTo(ProcessingGuarantee.EXACTLY_ONCE);
        assertThat(guarantee(Map.of("processing.guarantee", "exactly_once_v2")))
                .isEqualTo(ProcessingGuarantee.EXACTLY_ONCE);
        assertThat(guarantee(Map.of("processing.guarantee", "at_least_once")))
                .isEqualTo(ProcessingGuarantee.AT_LEAST_ONCE);
        assertThatThrownBy(() -> guarantee(Map.of("processing.guarantee", "twice")))
                .hasMessageContainingAll("processing.guarantee", "twice", "at_least_once, exactly_once_v2");
    }

    private static ProcessingGuarantee guarantee(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("application.id", "app");
        return parse(all).guarantee();
    }

    @Test
    void bytesMayHaveAUnit() {
        assertThat(parse(Map.of("application.id", "a", "state.memory", "256mb")).number("state.memory"))
                .isEqualTo(256L << 20);
        assertThat(parse(Map.of("application.id", "a", "state.memory", "67108864"))
                        .number("state.memory"))
                .isEqualTo(64L << 20);
        assertThatThrownBy(() -> parse(Map.of("application.id", "a", "state.memory", "much")))
                .hasMessageContaining("state.memory=much");
    }

    @Test
    void anUnknownKeyIsRefusedWithTheNearestKnownOne() {
        assertThatThrownBy(() -> parse(Map.of("application.id", "a", "commit.intervall.ms", "7")))
                .hasMessage("commit.intervall.ms is not a setting; did you mean commit.interval.ms?");
    }

    @Test
    void wrongValuesAreRefusedWithTheirKey() {
        assertThatThrownBy(() -> parse(Map.of("application.id", "a", "commit.interval.ms", "soon")))
                .hasMessageContainingAll("commit.interval.ms", "soon");
        assertThatThrownBy(() -> StreamsConfig.of("a").with("commit.interval.ms", -1))
                .hasMessageContainingAll("commit.interval.ms", "-1", "at least 0");
        assertThatThrownBy(() -> parse(Map.of("application.id", "a b")))
                .hasMessageContainingAll("application.id", "a b", "expected letters");
        assertThatThrownBy(() -> parse(Map.of())).hasMessageContainingAll("Missing", "application.id");
        assertThatThrownBy(() -> parse(Map.of("application.id", "a", "exchange", "radio")))
                .hasMessageContainingAll("exchange", "radio", "local, packed, topic");
    }

    @Test
    void keysOfKafkaStreamsThatMeanNothingHereAreAccepted() {
        assertThat(parse(Map.of("application.id", "a", "poll.ms", "7", "upgrade.from", "4.0"))
                        .number("commit.interval.ms"))
                .isEqualTo(100);
    }

    @Test
    void settingsOfClientsAndOfTheApplicationItselfAreKept() {
        Map<String, String> settings = new HashMap<>(Map.of("application.id", "a", "schema.registry.url", "http://x"));
        ConsumerConfig.configNames().forEach(name -> settings.putIfAbsent(name, "1"));
        ProducerConfig.configNames().forEach(name -> settings.putIfAbsent(name, "1"));
        settings.keySet()
                .removeIf(name -> !name.equals("application.id")
                        && StreamsConfig.configDef().names().contains(name));
        settings.put("auto.offset.reset", "latest");
        assertThat(parse(settings).given()).containsAllEntriesOf(settings);
    }

    @Test
    void topicsAreMadeWithTheSettingsForTopics() {
        Properties properties = new Properties();
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, "a");
        properties.put(StreamsConfig.topicPrefix("segment.bytes"), 1 << 24);
        assertThat(parse(properties).topicSettings()).isEqualTo(Map.of("segment.bytes", "16777216"));
    }

    @Test
    void anExtractorIsFoundByKafkasName() {
        String kafkas = "org.apache.kafka.streams.processor.WallclockTimestampExtractor";
        assertThat(parse(Map.of("application.id", "a", "default.timestamp.extractor", kafkas))
                        .timestampExtractor())
                .isInstanceOf(WallclockTimestampExtractor.class);
    }
}
