package io.splashdam.connect.internal.types;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpSinkSettingsTest {
    private static void expectRefusal(Map<String, String> settings, String start) {
        assertThatThrownBy(() -> SinkTypes.of(new ConnectorProperties("sink.chat.", settings)))
                .hasMessageStartingWith(start)
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }

    @Test
    void invalidSettingsAreRefusedWithoutTheirSecrets() {
        expectRefusal(Map.of("type", "http", "url", "https://chat/hunter2 x"), "url=https://chat…: Illegal character");
        expectRefusal(
                Map.of("type", "http", "url", "https://chat", "header.Authorization", "hunter2\nx"),
                "header.Authorization: expected a value without a line break");
    }
}
