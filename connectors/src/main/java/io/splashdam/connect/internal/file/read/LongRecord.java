package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.connect.internal.parse.JsonObjectEnd;
import io.splashdam.connect.internal.parse.LineEnds;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the end of a record that is too long to be held: that of its JSON object, or else that of its line. It gets the text
 * in pieces, with one byte for each code unit. Owned by one thread.
 */
final class LongRecord {
    private final byte[] beginning;
    private final String reason;
    private final boolean mayHaveLines;
    private @Nullable JsonObjectEnd object;
    private boolean followsObject;
    private boolean isRejected;
    private int lineEnds;

    /**
     * Creates the search.
     *
     * @param beginning the bytes for the dead letter
     * @param json the first units of a record of JSON; null for another format
     */
    LongRecord(byte[] beginning, byte @Nullable [] json, int maxBytes) {
        boolean isObject = json != null && JsonElements.beginsObject(json);
        boolean isValid = json != null && isObject && JsonElements.isValidSoFar(json);
        this.beginning = beginning;
        this.mayHaveLines = json != null && isValid && !JsonElements.isPlainLine(json, 0, json.length);
        this.object = isObject ? new JsonObjectEnd(mayHaveLines) : null;
        this.reason = "has more than max.record.bytes=" + maxBytes
                + (isObject && !isValid ? ", and is not JSON" + Reasons.REST_OF_LINE : "");
    }

    /** Returns true if the record is known to continue after a line end, because it begins as an indented object. */
    boolean mayHaveLines() {
        return mayHaveLines;
    }

    /** Passes the beginning and the reason on. Later calls have no effect. */
    void rejectOnce(BiConsumer<byte[], String> output) {
        if (!isRejected) {
            output.accept(beginning, reason);
            isRejected = true;
        }
    }

    /** Returns the index after the record in its next piece, or -1 if it continues. */
    int endIn(byte[] units) {
        int end = find(units);
        for (int i = 0; i < (end < 0 ? units.length : end); i++) {
            lineEnds += units[i] == '\n' ? 1 : 0;
        }
        return end;
    }

    private int find(byte[] units) {
        int at = 0;
        if (object != null) {
            at = object.in(units, 0, units.length);
            if (at < 0) {
                return -1;
            }
            object = null;
            followsObject = true;
        }
        while (followsObject && at < units.length) {
            if (units[at] == ',' || units[at] == '{') {
                return at;
            }
            followsObject = units[at] == ' ' || units[at] == '\t';
            at += followsObject ? 1 : 0;
        }
        return LineEnds.next(units, at, units.length);
    }

    /** Returns the number of line ends in the record so far. */
    int lineEnds() {
        return lineEnds;
    }
}
