package io.splashdam.connect.internal.jdbc.sink;

import java.util.Collections;

/** A statement for any number of rows, in which the part with the parameters of a row is repeated. */
record RepeatedSql(String start, String row, String separator, String end) {
    String forRows(int count) {
        return start + String.join(separator, Collections.nCopies(count, row)) + end;
    }
}
