package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.pipeline.connector.FieldType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the reading of plain objects with that of any other JSON, which follows a line end here. */
class ColumnReaderTest {
    private static final String TYPES =
            "boolean int long float double decimal(5,2) decimal(2,2) decimal(38,0) decimal(38,18)"
                    + " date time timestamp timestamp(9) timestamptz timestamptz(9) text bytes json";

    private static final String VALUES = """
            null true "true" 5 -0 0.0 -0.0 0.25 5.0 "5" "" "a" "\\u00e9\\"" 1e3 1E400 2147483648 9223372036854775807 16777217
            9007199254740993 0.30000000000000004 999.99 1000.5 0.125 [1,2] {"a":1} {"a":1,"a":2} "\\\\x00ff" "12:00:05" "2026-03-01"
            "2026-02-30" "2026-03-01T12:00:05Z" "2026-03-01T12:00:05.000000001Z" "9999-03-01T12:00:05Z" "2026-03-01T12:00:05.25"
            "2026-03-01T12:00:05+01:00" 1,"v":2 1,"new":2""";

    @Test
    void aPlainObjectHasTheResultOfAnyOther() throws BadFormat {
        List<String> values = new ArrayList<>(List.of(VALUES.split("\\s+")));
        var random = new Random(126);
        for (int i = 0; i < 100; i++) {
            values.add(BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(18))
                    .toPlainString());
        }
        for (Columns columns : allKindsOfColumns()) {
            for (String value : values) {
                String object = "{\"v\":" + value + "}";

                assertThat(outcome(columns, object))
                        .as("%s in %s", value, columns.toLine())
                        .isEqualTo(outcome(columns, "\n" + object));
            }
        }
    }

    @Test
    void fieldsFindTheirColumnsWhenTheirNamesChangeFromRowToRow() throws BadFormat {
        List<String> names =
                List.of("a", "ab", "ø", "a_name_of_more_than_16_bytes", "a_name_of_more_than_16_bytez", "");
        var types = new LinkedHashMap<String, FieldType>();
        names.forEach(name -> types.put(name, FieldType.parse("long")));
        var reader = new ColumnReader(Columns.NONE.declaring(types, true));
        var random = new Random(126);
        List<String> present = new ArrayList<>(names);
        for (int round = 0; round < 2_000; round++) {
            if (random.nextBoolean()) {
                Collections.swap(present, random.nextInt(names.size()), random.nextInt(names.size()));
            }
            List<String> fields = present.subList(0, names.size() - random.nextInt(2));
            byte[] json = fields.stream()
                    .map(name -> "\"" + name + "\":" + names.indexOf(name))
                    .collect(Collectors.joining(",", "{", "}"))
                    .getBytes(UTF_8);

            RowValues row = reader.convert(json, 0, json.length);

            for (int column = 0; column < names.size(); column++) {
                assertThat(row.isNull(column) ? -1 : row.integer(column))
                        .isEqualTo(fields.contains(names.get(column)) ? column : -1);
            }
        }
    }

    private static List<Columns> allKindsOfColumns() throws BadFormat {
        List<Columns> all = new ArrayList<>();
        for (boolean isTyped : List.of(true, false)) {
            for (String type : TYPES.split(" ", -1)) {
                all.add(Columns.NONE.declaring(Map.of("v", FieldType.parse(type)), isTyped));
            }
        }
        for (String first : List.of("null", "1", "1.5", "\"2026-03-01\"", "\"2026-03-01T12:00:05Z\"", "\"a\"")) {
            all.add(Columns.NONE
                    .declaring(Map.of(), true)
                    .accepting(("{\"v\":" + first + "}").getBytes(UTF_8), Map.of()));
        }
        return all;
    }

    private static String outcome(Columns before, String object) {
        byte[] json = object.getBytes(UTF_8);
        try {
            Columns after = new ColumnReader(before).accept(json, Map.of());
            Columns settled = after.settled();
            RowValues row = new ColumnReader(settled).convert(json, 0, json.length);
            return after.toLine() + (row.isNull(0) ? null : valueOf(row, settled));
        } catch (BadFormat e) {
            return e.getMessage();
        }
    }

    private static String valueOf(RowValues row, Columns columns) {
        return switch (columns.isTyped() ? columns.types().get("v").kind() : FieldType.Kind.TEXT) {
            case TEXT, JSON, BYTES -> Arrays.toString(Arrays.copyOfRange(row.bytes(0), row.start(0), row.end(0)));
            case DECIMAL -> row.decimal(0).toString();
            default -> Long.toString(row.integer(0));
        };
    }
}
