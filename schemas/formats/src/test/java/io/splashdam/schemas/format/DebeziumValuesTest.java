package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inputs are what Debezium 3.7 has written in {@code DebeziumTypesIT}. */
class DebeziumValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long | MicroDuration  | 5400000000           | "PT1H30M"
            long | MicroDuration  | -500000              | "PT-0.5S"
            long | MicroDuration  | 2629800000000        | 2629800000000
            long | MicroTime      | 86400000000          | "24:00:00"
            long | MicroTime      | -3600500000          | "-01:00:00.5"
            int  | Time           | 1234                 | "00:00:01.234"
            int  | Date           | 2146033979           | "infinity"
            int  | Date           | -2147472691          | "-infinity"
            long | MicroTimestamp | 9223372036854775807  | "infinity"
            long | Timestamp      | -9223372036832400000 | "-infinity"
            """)
    void aNumberGetsItsUnitUnlessItIsUncertain(String type, String name, String value, String row) {
        assertThat(row("{'type':'" + type + "','connect.name':'io.debezium.time." + name + "'}", value))
                .isEqualTo(row);
    }

    @Test
    void aDecimalWithoutAScaleIsANumber() {
        String type =
                record("data.VariableScaleDecimal", "{'name':'scale','type':'int'},{'name':'value','type':'bytes'}");

        assertThat(row(type, "{'scale':3,'value':'9Q=='}")).isEqualTo("-0.011");
    }

    @Test
    void bitsAreDigitsIfTheirNumberIsKnown() {
        String type = "{'type':'bytes','connect.name':'io.debezium.data.Bits','connect.parameters':{'length':'%d'}}";

        assertThat(row(type.formatted(10), "'oAE='")).isEqualTo("\"0110100000\"");
        assertThat(row(type.formatted(Integer.MAX_VALUE), "'BQ=='")).isEqualTo("\"\\\\x05\"");
    }

    @Test
    void aStructuredTimeKeepsItsOffset() {
        String type = record(
                "time.StructuredZonedTime",
                "{'name':'hour','type':['null','int']},{'name':'nanos','type':'int'},"
                        + "{'name':'offsetSeconds','type':'int'},{'name':'specialValue','type':['null','string']}");

        assertThat(row(type, "{'hour':10,'nanos':500000000,'offsetSeconds':7200,'specialValue':null}"))
                .isEqualTo("\"10:00:00.5+02:00\"");
    }

    private static String record(String name, String fields) {
        return "{'type':'record','name':'V','connect.name':'io.debezium." + name + "','fields':[" + fields + "]}";
    }

    private static String row(String type, String value) {
        ParsedSchema schema =
                SchemaType.AVRO.parse(("{'type':'array','items':" + type + "}").replace('\'', '"'), Map.of());
        String array = schema.toRow(ByteBuffer.wrap(schema.fromJson("[" + value.replace('\'', '"') + "]", null)));
        return array.substring(1, array.length() - 1);
    }
}
