package io.splashdam.pipeline.internal.benchmark;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Gives the unique fields new values in each pass over the samples. Values that are equal in the samples stay equal within a pass,
 * also in different fields and sources, so duplicates and joins of streams are kept. Immutable.
 *
 * <p>Whole numbers continue after the greatest one: 3, 7 become 8, 9 and then 10, 11. A UUID stays a UUID. Other texts get a suffix.
 */
final class UniqueValues {
    private static final Pattern WHOLE_NUMBER = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final long[] numbers;

    /** Returns the value of a field in a pass, which counts from 1. */
    interface Renewal {
        String inPass(long pass);
    }

    UniqueValues(List<JsonField> all) {
        this.numbers = all.stream()
                .map(JsonField::text)
                .filter(WHOLE_NUMBER.asMatchPredicate())
                .mapToLong(Long::parseLong)
                .distinct()
                .sorted()
                .toArray();
    }

    /** Returns the renewal for one of the fields that the constructor has received. */
    Renewal of(JsonField field) {
        String text = field.text();
        if (WHOLE_NUMBER.matcher(text).matches()) {
            long first = numbers[numbers.length - 1] + 1 + Arrays.binarySearch(numbers, Long.parseLong(text));
            return pass -> Long.toString(first + (pass - 1) * numbers.length);
        }
        if (!field.isQuoted()) {
            throw new IllegalArgumentException("the unique field " + field.name() + " has the value " + text
                    + "; expected a text, or a whole number with up to 18 digits");
        }
        if (UUID_TEXT.matcher(text).matches()) {
            UUID id = UUID.fromString(text);
            return pass -> new UUID(id.getMostSignificantBits() ^ (pass << Integer.SIZE), id.getLeastSignificantBits())
                    .toString();
        }
        return pass -> text + "-" + pass;
    }
}
