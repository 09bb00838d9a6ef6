package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.serde.JsonSerde;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

class TopicWritersTest {
    record Sum(String city, long cents) {}

    record Mean(String city, double cents) {}

    record Order(@JsonProperty("no") int id, LocalDate firstDay, byte[] scan, List<Sum> sums, Object note) {}

    private static TopicWriters writers(StreamsBuilder builder, Serde<?> defaultValues) {
        builder.stream("in", Consumed.of(String.class))
                .mapValues(text -> (Object) text)
                .to("out");
        var config = new StreamsConfig(Map.of("application.id", "a", "default.value.serde", defaultValues));
        var application = new PipelineApplication("a", config, builder.build());
        return new PartGraph("p", List.of(application), List.of()).formatsOf("out");
    }

    private static String convert(RowTypes types, String json) throws BadRowException {
        RowTypes.Typed typed = types.convert(json.getBytes(UTF_8));
        return new String(typed.bytes(), UTF_8) + " " + typed.types();
    }

    @Test
    void textsOfAFileGetTheFormsOfTheirKindsAndOtherFieldsStay() throws Exception {
        RowTypes types =
                writers(new StreamsBuilder(), JsonSerde.of(Order.class)).valueTypes(null);

        assertThat(convert(types, """
                {"no":"7","first_day":"","scan":"AP8=","sums":"[{\\"city\\":\\"a\\",\\"cents\\":1}]","note":"5","x":1.10}""")).isEqualTo("""
                {"no":7,"first_day":null,"scan":"\\\\x00ff","sums":[{"city":"a","cents":1}],"note":"5","x":1.10} \
                {no=int, first_day=date, scan=bytes, sums=json}""");
        assertThatThrownBy(() -> convert(types, "{\"firstDay\":\"soon\"}"))
                .hasMessageContainingAll("firstDay", "\"soon\"", "LocalDate");
        assertThat(types.unchanged(new byte[0]).types()).hasToString("{no=int, firstDay=date, scan=text, sums=json}");
    }

    @Test
    void anIntegerOfPandasLosesItsPoint() throws Exception {
        RowTypes types = TopicWriters.NONE.valueTypes(Sum.class);

        assertThat(convert(types, "{\"cents\":5.0}")).isEqualTo("{\"cents\":5} {cents=long}");
        assertThatThrownBy(() -> convert(types, "{\"cents\":5.5}")).hasMessageContainingAll("cents", "5.5", "long");
    }

    @Test
    void declaredTypesWithTheSameFieldsGiveOnlyTheTypesOnWhichTheyAgree() throws Exception {
        TopicWriters writers = writers(new StreamsBuilder().withTypes(Sum.class, Mean.class), Serdes.String());
        String json = "{\"city\":\"Oslo\",\"cents\":5}";

        assertThat(convert(writers.valueTypes(null), json)).endsWith(" {city=text}");
        assertThat(convert(writers.valueTypes(null), "{\"city\":\"Oslo\"}")).endsWith(" {}");
        assertThat(convert(writers.valueTypes(Mean.class), json)).endsWith(" {city=text, cents=double}");
    }

    @Test
    void aMapperOfTheApplicationNamesTheFieldsAndItsOwnFormatsHaveNoType() {
        var mapper = JsonSerde.newMapper()
                .rebuild()
                .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
                .addModule(new SimpleModule().addSerializer(long.class, ToStringSerializer.instance))
                .build();

        RowTypes types =
                writers(new StreamsBuilder(), JsonSerde.of(Sum.class, mapper)).valueTypes(Sum.class);

        assertThat(types.unchanged(new byte[0]).types()).hasToString("{CITY=text}");
    }

    @Test
    void theDigitsThatASourceWritesAreNotReadAsTheBytesOfANumber() throws Exception {
        byte[] digits = "12345678".getBytes(UTF_8);

        RowTypes.Typed key = new TopicWriters(List.of(), List.of(), true, false)
                .keyTypes(Long.class)
                .convert(digits);

        assertThat(key.bytes()).isEqualTo(digits);
        assertThat(key.types()).hasToString("{=long}");
    }
}
