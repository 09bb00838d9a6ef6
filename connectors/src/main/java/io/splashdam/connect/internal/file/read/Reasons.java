package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.connect.internal.parse.StrictText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;

/** Adds to the reason of a format what only the reader of the file knows. Pure. */
final class Reasons {
    static final String CHARSET = "; set charset to that of the file, such as windows-1252"
            + PipelineRemedies.inJava("withCharset") + ", or save the file as UTF-8";

    static final String WORKBOOK = "is a workbook of a spreadsheet; save it as CSV";

    static final String NOT_CLOSED = "not JSON: the object has a quote, brace or bracket that is not closed";

    static final String REST_OF_LINE =
            "; correct it, because skipping an object that is not closed skips the rest of its line";

    private Reasons() {}

    /**
     * Returns why a record is rejected.
     *
     * @param endsFile whether the file ends with this record, and without a line end
     */
    static String of(BadFormat failure, TextEncoding text, byte[] record, boolean endsFile) {
        String reason = String.valueOf(failure.getMessage());
        if (reason.equals(failureOfDecoding(text, record))) {
            return reason + CHARSET;
        }
        if (failure.isUnterminated() && JsonElements.hasSeveralElements(record)) {
            return reason + REST_OF_LINE;
        }
        return endsFile && failure.lacksEnd()
                ? reason.split("; ", 2)[0]
                        + "; the file ends within this line, so it may be cut off: replace it with a complete copy"
                : reason;
    }

    private static String failureOfDecoding(TextEncoding text, byte[] record) {
        try {
            StrictText.decodeUtf8(text.toUtf8(record), BadFormat::new);
            return "";
        } catch (BadFormat e) {
            return String.valueOf(e.getMessage());
        }
    }
}
