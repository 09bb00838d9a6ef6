package io.splashdam.console.messages;

import io.splashdam.broker.record.RecordView;
import io.splashdam.console.filter.Columns;
import io.splashdam.console.read.Gap;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.UnavailableException;
import io.splashdam.console.schemas.Decoder;
import io.splashdam.console.search.Search;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Converts the matches of one request to the rows of a table. */
final class Rows {
    private static final int PREVIEW_BYTES = 200;
    private static final int SUGGESTED_COLUMNS = 4;

    /** Matches that are this close are read together, because they are probably in the same batch. */
    private static final int NEARBY_OFFSETS = 100;

    private static final JsonFactory JSON =
            JsonFactory.builderWithJackson2Defaults().build();
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}\\w@$-]{1,60}");
    private static final Pattern FILTERED_FIELD =
            Pattern.compile("\\bvalue\\.([\\w-]+(?:\\.[\\w-]+|\\[\\d{1,9}])*)[\\s!<>=]");

    record Row(
            int partition,
            long offset,
            long timestampMs,
            Outcome transaction,
            @Nullable Content key,
            @Nullable Content value,
            List<String> cells) {}

    private final Decoder decoder;
    private final String where;
    private @Nullable List<String> names;
    private Columns columns;

    Rows(SearchRequest request, Decoder decoder) {
        this.decoder = decoder;
        where = Objects.requireNonNullElse(request.where(), "");
        names = request.columns();
        columns = SearchRequest.orRefuse(() -> new Columns(Objects.requireNonNullElse(request.columns(), List.of())));
    }

    /** Returns null if no columns were requested, and there was no row from which to choose them. */
    @Nullable
    List<String> columns() {
        return names;
    }

    /** Reads the matches again, and reports those that have disappeared since. */
    List<Row> read(TopicReader reader, List<Search.Match> matches, Consumer<Gap> gaps) {
        Set<Search.Match> wanted = new HashSet<>(matches);
        Map<Search.Match, Row> found = new HashMap<>();
        for (Search.Match match : matches) {
            try {
                if (!found.containsKey(match)) {
                    readUpTo(match, reader, wanted, found);
                }
                if (!found.containsKey(match)) {
                    gaps.accept(new Gap(match.partition(), match.offset(), match.offset() + 1, Gap.DELETED));
                }
            } catch (UnavailableException e) {
                gaps.accept(new Gap(match.partition(), match.offset(), match.offset() + 1, e.reason()));
            }
        }
        return matches.stream().map(found::get).filter(Objects::nonNull).toList();
    }

    private void readUpTo(
            Search.Match last, TopicReader reader, Set<Search.Match> wanted, Map<Search.Match, Row> found) {
        long from = wanted.stream()
                .filter(each -> each.partition() == last.partition() && each.offset() > last.offset() - NEARBY_OFFSETS)
                .mapToLong(Search.Match::offset)
                .reduce(last.offset(), Math::min);
        reader.read(last.partition(), from, last.offset() + 1, new TopicReader.Visitor() {
            @Override
            public void onRecord(RecordView record, Outcome outcome) {
                var position = new Search.Match(last.partition(), record.offset());
                if (wanted.contains(position)) {
                    found.put(position, row(last.partition(), record, outcome));
                }
            }

            @Override
            public void onGap(Gap gap) {
                if (gap.to() > last.offset()) {
                    throw new UnavailableException(gap.reason());
                }
            }
        });
    }

    private Row row(int partition, RecordView record, Outcome outcome) {
        Content value = Content.ofValue(record, decoder, PREVIEW_BYTES);
        RecordView decoded = decoder.decode(record);
        if (names == null) {
            names = value != null && value.format().equals("json") ? suggest(decoded) : List.of();
            columns = new Columns(names);
        }
        Content key = Content.ofKey(decoder.decode(record.key(), true), PREVIEW_BYTES);
        return new Row(partition, record.offset(), record.timestampMs(), outcome, key, value, columns.of(decoded));
    }

    /** Chooses the fields of the filter, and then the first simple fields of a value. */
    private List<String> suggest(RecordView record) {
        List<String> fields = new ArrayList<>();
        FILTERED_FIELD.matcher(where).results().forEach(field -> fields.add(field.group(1)));
        try (JsonParser parser = JSON.createParser(
                ObjectReadContext.empty(), record.buffer().array(), record.valuePosition(), record.valueBytes())) {
            parser.nextToken();
            for (String name = parser.nextName();
                    name != null && fields.size() < 2 * SUGGESTED_COLUMNS;
                    name = parser.nextName()) {
                if (parser.nextToken().isScalarValue()
                        && PLAIN_NAME.matcher(name).matches()) {
                    fields.add(name);
                }
                parser.skipChildren();
            }
        } catch (JacksonException e) {
            // Without columns, the table shows whole values.
            return List.of();
        }
        return fields.stream().distinct().limit(SUGGESTED_COLUMNS).toList();
    }
}
