package io.splashdam.pipeline.internal.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.SourceRecord;
import java.io.ByteArrayOutputStream;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a sample without an end. The event time of each record becomes the present time, and its other times keep their distance
 * from the event time. Owned by the thread of one source after its creation.
 */
final class Multiplier {
    private final String timeField;
    private final List<String> uniqueFields;
    private final UniqueValues uniqueValues;
    private final Map<String, Optional<TimeNotation>> notations = new HashMap<>();
    private final List<Template> templates;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    /** Returns the new text of a field. */
    private interface Filler {
        String text(long pass, long nowMs);
    }

    private record Gap(int from, int to, Filler filler) {}

    /** @param key null if the key stays */
    private record Template(
            SourceRecord record, List<Gap> gaps, @Nullable Filler key) {}

    /** @param namedTimeField null for the first field with a date and a time */
    Multiplier(Sample sample, @Nullable String namedTimeField, List<String> uniqueFields, UniqueValues uniqueValues) {
        this.timeField = namedTimeField == null ? firstTimeField(sample) : checked(sample, namedTimeField);
        this.uniqueFields = uniqueFields;
        this.uniqueValues = uniqueValues;
        String keyField = uniqueFields.stream()
                .filter(field -> sample.rows().stream().allMatch(row -> mayBeKey(row, field)))
                .findFirst()
                .orElse("");
        this.templates =
                sample.rows().stream().map(row -> template(row, keyField)).toList();
    }

    private static String firstTimeField(Sample sample) {
        return sample.rows().stream()
                .flatMap(row -> row.fields().stream())
                .filter(field -> TimeNotation.isDateTime(field.text()))
                .map(JsonField::name)
                .findFirst()
                .orElse("");
    }

    private static String checked(Sample sample, String field) {
        String text = sample.valuesOf(field).get(0).text();
        if (TimeNotation.of(text).isEmpty()) {
            throw new IllegalArgumentException("the field " + field + " of " + sample.name() + " has the value " + text
                    + "; expected a time such as 2026-03-02T09:15:00Z, or the seconds or milliseconds since 1970");
        }
        return field;
    }

    private static boolean mayBeKey(Sample.Row row, String name) {
        return row.field(name)
                .map(field ->
                        Arrays.equals(field.text().getBytes(UTF_8), row.record().key()))
                .orElse(true);
    }

    private Template template(Sample.Row row, String keyField) {
        Optional<Long> eventMs = row.field(timeField).flatMap(this::timeMs);
        List<Gap> gaps = new ArrayList<>();
        for (JsonField field : row.fields()) {
            eventMs.flatMap(ms -> shifted(field, ms))
                    .or(() -> Optional.of(field)
                            .filter(each -> uniqueFields.contains(each.name()))
                            .map(this::renewed))
                    .ifPresent(filler -> gaps.add(new Gap(field.from(), field.to(), filler)));
        }
        return new Template(
                row.record(), gaps, row.field(keyField).map(this::renewed).orElse(null));
    }

    private Optional<Filler> shifted(JsonField field, long eventMs) {
        boolean isTime = field.name().equals(timeField) || TimeNotation.isDateTime(field.text());
        return (isTime ? timeMs(field) : Optional.<Long>empty()).map(ms -> {
            TimeNotation notation = notation(field).orElseThrow();
            long distanceMs = ms - eventMs;
            return (pass, nowMs) -> notation.format(nowMs + distanceMs);
        });
    }

    /** Returns nothing for an invalid time, which the application then receives unchanged. */
    private Optional<Long> timeMs(JsonField field) {
        try {
            return notation(field).map(notation -> notation.parseMs(field.text()));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private Optional<TimeNotation> notation(JsonField field) {
        return notations.computeIfAbsent(TimeNotation.shapeOf(field.text()), shape -> TimeNotation.of(field.text()));
    }

    private Filler renewed(JsonField field) {
        UniqueValues.Renewal renewal = uniqueValues.of(field);
        return (pass, nowMs) -> pass == 0 ? field.text() : renewal.inPass(pass);
    }

    /** Returns the field with the event time, or an empty text if there is none. */
    String timeField() {
        return timeField;
    }

    /** Returns the event time of each record of the sample. */
    List<Optional<Long>> timesMs(Sample sample) {
        return sample.rows().stream()
                .map(row -> row.field(timeField).flatMap(this::timeMs))
                .toList();
    }

    /** Returns a record by its index, which counts from 0. */
    SourceRecord record(long index, long nowMs) {
        Template template = templates.get((int) (index % templates.size()));
        long pass = index / templates.size();
        SourceRecord original = template.record();
        byte[] key = template.key() == null
                ? original.key()
                : template.key().text(pass, nowMs).getBytes(UTF_8);
        byte[] value = original.value();
        return SourceRecord.of(key, value == null ? null : filled(value, template.gaps(), pass, nowMs));
    }

    private byte[] filled(byte[] value, List<Gap> gaps, long pass, long nowMs) {
        buffer.reset();
        int from = 0;
        for (Gap gap : gaps) {
            buffer.write(value, from, gap.from() - from);
            buffer.writeBytes(gap.filler().text(pass, nowMs).getBytes(UTF_8));
            from = gap.to();
        }
        buffer.write(value, from, value.length - from);
        return buffer.toByteArray();
    }
}
