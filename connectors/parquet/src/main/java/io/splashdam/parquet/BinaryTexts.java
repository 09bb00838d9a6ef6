package io.splashdam.parquet;

import io.splashdam.connect.format.ParquetRows;
import io.splashdam.pipeline.internal.row.TopicReaders;
import io.splashdam.streams.serde.FieldNames;
import java.util.List;
import org.apache.parquet.schema.MessageType;

/** Decides which binary columns without an annotation have texts, as in the files of Impala (docs/internals/design/files.md). */
record BinaryTexts(MessageType schema, ParquetRows format, TopicReaders readers) {
    /** Returns true if the valid UTF-8 of a field is read as text. */
    boolean includes(List<String> field) {
        return !readers.declareBytes(field) && (readers.declareText(field) || (isKey(field) && !annotatesTexts()));
    }

    /** A class need not have the column of the key, whose text must still equal the keys of other inputs. */
    private boolean isKey(List<String> field) {
        String key = format.key();
        return key != null && FieldNames.simplify(String.join(".", field)).equals(FieldNames.simplify(key));
    }

    private boolean annotatesTexts() {
        return schema.getColumns().stream()
                .anyMatch(column -> Scalars.isText(column.getPrimitiveType().getLogicalTypeAnnotation()));
    }
}
