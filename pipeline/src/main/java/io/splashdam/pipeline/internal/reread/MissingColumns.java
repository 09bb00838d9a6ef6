package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds the fields for which the stored rows of a database have no column, because their table has got it later
 * (docs/internals/design/recalculation.md). It changes nothing.
 *
 * @param readers the formats with which applications read the values
 */
public record MissingColumns(InputTopic topic, InputReview source, List<SerdeFormat> readers) {
    /** Names a field that the oldest rows lack. Reads only the beginning of each partition. */
    public Optional<String> inOldestRows() {
        if (source.kind() != InputReview.Kind.KEYED_FEED) {
            return Optional.empty();
        }
        return topic.firstOfEachPartition(this::isRow).stream()
                .flatMap(row -> missingIn(row).stream())
                .findFirst();
    }

    /** Names a field that some rows would still lack after a new reading: deleted rows, or all rows of a table without that column. */
    public Optional<String> after(OriginComparison reading) {
        var fields = new TreeSet<String>();
        reading.firstPresent().flatMap(this::missingIn).ifPresent(fields::add);
        topic.readHistory((_, record) -> {
            if (fields.isEmpty() && isRow(record) && !reading.isReplaced(record)) {
                missingIn(record).ifPresent(fields::add);
            }
        });
        return fields.stream().findFirst();
    }

    /** The row of a database has a mark, but no line of a file. */
    private boolean isRow(SourceRecord record) {
        return record.value() != null
                && LineHeader.markOf(record.headers()) != null
                && LineHeader.fileOf(record.headers()) == null
                && source.isReplaced().test(record);
    }

    private Optional<String> missingIn(SourceRecord row) {
        byte[] value = row.value();
        return value == null
                ? Optional.empty()
                : readers.stream()
                        .flatMap(reader -> reader.missingColumn(value).stream())
                        .findFirst();
    }
}
