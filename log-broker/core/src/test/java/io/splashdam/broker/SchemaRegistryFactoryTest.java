package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaRegistryFactoryTest {
    @Test
    void withoutItsModuleTheErrorNamesTheArtifact() {
        assertThatThrownBy(() -> Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0")))
                .hasMessageContainingAll("schemas.listener=127.0.0.1:0", "io.splashdam:splashdam-registry");
    }

    @Test
    void withoutItsSettingTheErrorNamesTheSetting() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThatThrownBy(splashdam::schemaRegistryUrl).hasMessageContaining("schemas.listener");
        }
    }
}
