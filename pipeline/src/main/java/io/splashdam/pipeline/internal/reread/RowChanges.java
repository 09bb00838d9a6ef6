package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Says how the present rows of a table differ from all versions that its topic has, in the fields that the applications read.
 *
 * @param hasOtherRows true if the topic has a version that is not a present row
 * @param hasNewRows true if the topic lacks a present row
 */
public record RowChanges(boolean hasOtherRows, boolean hasNewRows) {

    /**
     * Reads the origin and the topic, and changes nothing.
     *
     * @param readers the formats with which the applications read the values
     */
    public static RowChanges of(Origin origin, InputReview review, InputTopic topic, List<SerdeFormat> readers)
            throws IOException {
        Set<Long> present = new HashSet<>();
        origin.read(review.offsets(), row -> present.add(hash(row, readers)));
        Set<Long> stored = new HashSet<>();
        topic.readHistory((offset, row) -> {
            if (review.isReplaced().test(row)) {
                stored.add(hash(row, readers));
            }
        });
        return new RowChanges(!present.containsAll(stored), !stored.containsAll(present));
    }

    private static long hash(SourceRecord row, List<SerdeFormat> readers) {
        byte[] value = row.value();
        if (value == null) {
            return RecordBag.hash(row.key(), null);
        }
        ByteSink fields = new ByteSink(value.length);
        readers.forEach(reader -> reader.writeVisiblePart(value, fields));
        return RecordBag.hash(row.key(), Arrays.copyOf(fields.array(), fields.size()));
    }
}
