package io.splashdam.connect.internal.parse;

import io.splashdam.pipeline.internal.lines.LineRun;

/** Converts the usual lines of a format without an object for each of them. */
public interface PlainLines {
    /** Is returned for a line that is left to the general code of its format. */
    int NOT_PLAIN = -1;

    /** Adds the line at an index to a run, if it ends with LF or CR LF before {@code to}. Returns the index of the next line, or {@link #NOT_PLAIN}. */
    int addLine(byte[] text, int from, int to, LineRun into);
}
