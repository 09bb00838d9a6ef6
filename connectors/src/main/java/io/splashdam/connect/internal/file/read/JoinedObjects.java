package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.internal.parse.JsonElements;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads JSON whose lines may have several objects, as in {@code {"a":1}{"a":2}}. It has to count the braces of each line. */
record JoinedObjects(JsonLines json) implements RecordFormat {
    @Override
    public int end(byte[] bytes, int from, int to) {
        return JsonElements.endOfFirst(bytes, from, to);
    }

    @Override
    public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
        return json.parse(record, columns);
    }
}
