package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Preview.Change;
import io.splashdam.pipeline.Preview.Kind;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.row.RowNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes the differences in one topic to the user, and keeps a few examples and a count for each changed field. Used by one thread. */
final class Differences {
    private static final int MAX_EXAMPLES_OF_KIND = 3;

    /** An object may be a map with any number of names. */
    private static final int MAX_FIELDS = 1_000;

    private final ResultTopic topic;
    private final RecordTexts texts;
    private final @Nullable Consumer<Change> receiver;
    private final @Nullable RowNames rows;
    private final Map<Kind, List<Change>> examples = new EnumMap<>(Kind.class);
    private final Map<String, Long> fields = new HashMap<>();

    /** @param receiver gets all differences; null if only examples are wanted */
    Differences(ResultTopic topic, RecordTexts texts, @Nullable Consumer<Change> receiver) {
        this.topic = topic;
        this.texts = texts;
        this.receiver = receiver;
        this.rows = topic.keyFields().isEmpty() ? null : new RowNames(topic.keyFields());
    }

    /** Returns the key fields of a result as a text, or null if the key of its record counts. */
    @Nullable
    String rowName(Result result) {
        return rows == null ? null : rows.of(result.key(), result.value());
    }

    /** Returns false if a further difference of this kind would be dropped. */
    boolean wants(Kind kind) {
        return receiver != null || examplesOf(kind).size() < MAX_EXAMPLES_OF_KIND;
    }

    void onNew(Result candidate) {
        add(Kind.NEW, candidate, null, candidate.value(), List.of());
    }

    void onGone(Result live) {
        add(Kind.GONE, live, live.value(), null, List.of());
    }

    void onChanged(byte[] live, Result candidate) {
        List<Preview.FieldChange> changed = ChangedFields.of(live, Objects.requireNonNull(candidate.value()));
        for (Preview.FieldChange field : changed) {
            if (fields.size() < MAX_FIELDS || fields.containsKey(field.name())) {
                fields.merge(field.name(), 1L, Long::sum);
            }
        }
        add(Kind.CHANGED, candidate, live, candidate.value(), changed);
    }

    private void add(
            Kind kind,
            Result result,
            byte @Nullable [] live,
            byte @Nullable [] candidate,
            List<Preview.FieldChange> changed) {
        if (!wants(kind)) {
            return;
        }
        String row = rowName(result);
        var change = new Change(
                topic.name(),
                kind,
                row != null ? row : texts.key(result.key()),
                texts.value(live),
                texts.value(candidate),
                changed);
        if (examplesOf(kind).size() < MAX_EXAMPLES_OF_KIND) {
            examplesOf(kind).add(change);
        }
        if (receiver != null) {
            receiver.accept(change);
        }
    }

    private List<Change> examplesOf(Kind kind) {
        return examples.computeIfAbsent(kind, any -> new ArrayList<>());
    }

    Preview.Topic report(Preview.Counts counts) {
        List<Preview.Field> mostChanged = fields.entrySet().stream()
                .map(each -> new Preview.Field(each.getKey(), each.getValue()))
                .sorted(Comparator.comparingLong(Preview.Field::changed)
                        .reversed()
                        .thenComparing(Preview.Field::name))
                .toList();
        return new Preview.Topic(
                topic.name(),
                topic.isTable(),
                topic.keyFields(),
                counts,
                mostChanged,
                examples.values().stream().flatMap(List::stream).toList());
    }
}
