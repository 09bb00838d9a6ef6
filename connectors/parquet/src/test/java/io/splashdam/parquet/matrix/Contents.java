package io.splashdam.parquet.matrix;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Describes values by their contents, because {@code equals} of a record compares its arrays by identity. */
final class Contents {
    private Contents() {}

    /** Returns a text that is the same for equal values of a declared type. Without scales, 9.5 equals 9.50. */
    static String of(Object value, boolean hasScales) {
        if (value instanceof Record record) {
            return record.getClass().getSimpleName() + fields(record, hasScales).values();
        } else if (value instanceof Optional<?> optional) {
            return "Optional" + each(optional.stream().toList(), hasScales);
        } else if (value instanceof Map<?, ?> map) {
            return each(map.entrySet(), hasScales).stream().sorted().collect(joining(", ", "{", "}"));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return of(entry.getKey(), hasScales) + ":" + of(entry.getValue(), hasScales);
        } else if (value instanceof Set<?> set) {
            return each(set, hasScales).stream().sorted().collect(joining(", ", "{", "}"));
        } else if (value instanceof List<?> list) {
            return each(list, hasScales).toString();
        } else if (value instanceof BigDecimal decimal) {
            return hasScales ? decimal.toString() : decimal.stripTrailingZeros().toPlainString();
        } else if (value instanceof String || value instanceof Character) {
            return value.toString().chars().mapToObj(Contents::escape).collect(joining("", "'", "'"));
        } else if (value instanceof byte[] bytes) {
            return Arrays.toString(bytes);
        }
        return value instanceof long[] numbers ? Arrays.toString(numbers) : String.valueOf(value);
    }

    /** Returns the text of each component by its name. */
    static Map<String, String> fields(Record record, boolean hasScales) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                fields.put(component.getName(), of(component.getAccessor().invoke(record), hasScales));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return fields;
    }

    static List<String> each(Collection<?> values, boolean hasScales) {
        return values.stream().map(value -> of(value, hasScales)).toList();
    }

    private static String escape(int character) {
        boolean isPlain = character >= ' ' && character <= '~' && character != '<' && character != '\'';
        return isPlain ? Character.toString(character) : "<" + Integer.toHexString(character) + ">";
    }
}
