package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.values.IdDigest;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.serde.JsonSerde;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** Is in this module, because its class path has both versions of Jackson. */
class Jackson2Test {
    private static final String STEP = "import tools.jackson.databind instead of com.fasterxml.jackson.databind";

    @JsonNaming(SnakeCaseStrategy.class)
    record Named(int unitPrice) {}

    record WithSerializer(
            @JsonSerialize(using = ToStringSerializer.class) long id) {}

    record WithTree(JsonNode payload) {}

    record Nested(Map<String, List<? extends Named>> orders) {}

    @JsonNaming(SnakeCaseStrategy.class)
    interface Snake {}

    record Heir(int unitPrice) implements Snake {}

    sealed interface Event {}

    record Member(Named[] orders) implements Event {}

    @Retention(RetentionPolicy.RUNTIME)
    @JacksonAnnotationsInside
    @JsonNaming(SnakeCaseStrategy.class)
    @interface Bundle {}

    @Bundle
    record Bundled(int unitPrice) {}

    @JsonNaming(SnakeCaseStrategy.class)
    @tools.jackson.databind.annotation.JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
    record Shared(int unitPrice, @JsonIgnore JsonNode cache) {}

    @ParameterizedTest
    @ValueSource(
            classes = {
                JsonNode.class,
                ObjectNode.class,
                Named.class,
                WithSerializer.class,
                WithTree.class,
                Nested.class,
                Heir.class,
                Event.class,
                Bundled.class
            })
    void aDeclaredClassIsRefusedBeforeItsFirstRecord(Class<?> type) {
        assertThatThrownBy(() -> Consumed.of(type)).hasMessageEndingWith(STEP);
        assertThatThrownBy(() -> JsonSerde.of(type, new JsonMapper())).hasMessageEndingWith(STEP);
        assertThatThrownBy(() -> new StreamsBuilder().withTypes(type)).hasMessageEndingWith(STEP);
    }

    @Test
    void theRefusalNamesTheField() {
        assertThatThrownBy(() -> JsonSerde.of(Nested.class))
                .hasMessage("Nested.orders cannot be converted with Jackson 3: Named has @JsonNaming of Jackson 2; "
                        + STEP);
    }

    @Test
    void anObjectThatNoFieldDeclaresIsRefusedWhenItIsWritten() {
        var any = JsonSerde.of(Object.class).serializer();
        JsonNode tree = JsonNodeFactory.instance.objectNode();

        assertThatThrownBy(() -> any.serialize("", List.of(new Named(1)))).hasMessageContaining(STEP);
        assertThatThrownBy(() -> any.serialize("", tree)).hasMessageContaining(STEP);
        assertThatThrownBy(() -> new IdDigest(Class::getName, value -> any.serialize("", value)).bytesOf(tree))
                .hasMessageContaining(STEP);
    }

    @Test
    void aClassMayHaveTheAnnotationsOfBothVersions() {
        assertThat(JsonSerde.of(Shared.class).serializer().serialize("", new Shared(1, null)))
                .asString()
                .isEqualTo("{\"unit_price\":1}");
    }
}
