package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.runtime.ProcessingGuarantee;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.processor.WallclockTimestampExtractor;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;

class StreamsConfigTest {
    @Test
    void settingsAreReadByKafkasNames() {
        AppConfig config = AppConfig.parse(Map.of(
                "application.id", "a",
                "state.dir", "/s",
                "default.dsl.store", "in_memory",
                "commit.interval.ms", "7",
                "auto.offset.reset", "latest",
                "statestore.cache.max.bytes", "0"));
        assertThat(config.applicationId()).isEqualTo("a");
        assertThat(config.stateDir()).isEqualTo(Path.of("/s"));
        assertThat(config.store()).isEqualTo(StoreKind.IN_MEMORY);
        assertThat(config.commitIntervalMs()).isEqualTo(7);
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
                .hasMessage("processing.guarantee=twice: expected exactly_once (or exactly_once_v2) or at_least_once");
    }

    private static ProcessingGuarantee guarantee(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("application.id", "app");
        return AppConfig.parse(all).guarantee();
    }

    @Test
    void bytesMayHaveAUnit() {
        assertThat(AppConfig.parse(Map.of("application.id", "a", "state.memory", "256mb"))
                        .stateMemoryBytes())
                .isEqualTo(256L << 20);
        assertThat(AppConfig.parse(Map.of("application.id", "a", "state.memory", "67108864"))
                        .stateMemoryBytes())
                .isEqualTo(64L << 20);
        assertThatThrownBy(() -> AppConfig.parse(Map.of("application.id", "a", "state.memory", "much")))
                .hasMessageContaining("state.memory=much");
    }

    @Test
    void anUnknownKeyIsRefusedWithTheNearestKnownOne() {
        assertThatThrownBy(() -> AppConfig.parse(Map.of("application.id", "a", "commit.intervall.ms", "7")))
                .hasMessage("commit.intervall.ms is not a setting; did you mean commit.interval.ms?");
    }

    @Test
    void wrongValuesAreRefusedWithTheirKey() {
        assertThatThrownBy(() -> AppConfig.parse(Map.of("application.id", "a", "commit.interval.ms", "soon")))
                .hasMessageContaining("commit.interval.ms=soon");
        assertThatThrownBy(() -> AppConfig.of("a").withCommitIntervalMs(-1))
                .hasMessageContaining("commit.interval.ms=-1");
        assertThatThrownBy(() -> AppConfig.of("a b")).hasMessageContaining("application.id=a b");
        assertThatThrownBy(() -> AppConfig.parse(Map.of())).hasMessageContaining("application.id is missing");
        assertThatThrownBy(() -> AppConfig.parse(Map.of("application.id", "a", "exchange", "radio")))
                .hasMessageContaining("exchange=radio: expected local or topic");
    }

    @Test
    void keysOfKafkaStreamsThatMeanNothingHereAreAccepted() {
        assertThat(AppConfig.parse(Map.of("application.id", "a", "poll.ms", "7", "upgrade.from", "4.0"))
                        .commitIntervalMs())
                .isEqualTo(AppConfig.of("a").commitIntervalMs());
    }

    @Test
    void settingsOfClientsAndOfTheApplicationItselfAreKept() {
        Map<String, String> settings = new HashMap<>(Map.of("application.id", "a", "schema.registry.url", "http://x"));
        ConsumerConfig.configNames().forEach(name -> settings.putIfAbsent(name, "1"));
        ProducerConfig.configNames().forEach(name -> settings.putIfAbsent(name, "1"));
        settings.put("auto.offset.reset", "latest");
        assertThat(AppConfig.parse(settings).given()).containsAllEntriesOf(settings);
    }

    @Test
    void topicsAreMadeWithTheSettingsForTopics() {
        Properties properties = new Properties();
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, "a");
        properties.put(StreamsConfig.topicPrefix("segment.bytes"), 1 << 24);
        assertThat(AppConfig.parse(properties).topicSettings()).isEqualTo(Map.of("segment.bytes", "16777216"));
    }

    @Test
    void anExtractorIsFoundByKafkasName() {
        String kafkas = "org.apache.kafka.streams.processor.WallclockTimestampExtractor";
        assertThat(AppConfig.parse(Map.of("application.id", "a", "default.timestamp.extractor", kafkas))
                        .defaultTimestampExtractor())
                .isInstanceOf(WallclockTimestampExtractor.class);
    }
}
