package io.splashdam.streams.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.serde.JsonSerde;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeysTest {
    @Test
    void jsonOfAQueryBecomesTheKeyOfTheStore() {
        var codec = Codecs.forStore(JsonSerde.of(Map.class).forKeys(), "store");

        assertThat(Keys.bytes(codec, "{\"b\": 1, \"a\": 2}")).asString(UTF_8).isEqualTo("{\"a\":2,\"b\":1}");
    }
}
