package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DynamicSettingsTest {
    static List<String> ofKafka() throws IOException {
        try (var in = DynamicSettingsTest.class.getResourceAsStream("kafka-4.4-dynamic-broker-keys.txt")) {
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void everyDynamicSettingOfKafkaIsDynamicOrHasAReason() throws IOException {
        assertThat(ofKafka())
                .hasSize(110)
                .allSatisfy(
                        name -> assertThat(DynamicSettings.names().contains(name) ^ ReadOnlyReasons.of(name) != null)
                                .as(name)
                                .isTrue());
    }

    @Test
    void durabilityIsTheOnlyDynamicSettingThatKafkaDoesNotHave() throws IOException {
        var own = new TreeSet<>(DynamicSettings.names());
        ofKafka().forEach(own::remove);
        assertThat(own).containsExactly("durability");
    }
}
