package io.splashdam.connect.internal.file.read;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.format.WholeFiles;
import java.nio.charset.Charset;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Determines how the content of files is split into records.
 *
 * @param charset the charset of files without a byte order mark; if it is null, UTF-8 is assumed and text is not validated
 * @param maxRecordBytes the size above which a record is rejected
 */
public record RecordSettings(RecordFormat format, @Nullable Charset charset, int maxRecordBytes) {
    public static final int DEFAULT_MAX_RECORD_BYTES = 1 << 19;
    private static final int LARGEST_RECORD_BYTES = 1 << 28;

    /** Returns the settings that determine the records. Pipelines store this text, so it must stay the same in later versions. */
    public static String describe(FileFormat format, @Nullable Charset charset) {
        return "format=" + describe(format) + (charset == null ? "" : ", charset=" + charset.name());
    }

    private static String describe(FileFormat format) {
        if (format instanceof CsvLines csv) {
            return "csv, csv.separator='" + csv.separator() + "'" + describeKey(csv.key()) + describeDialect(csv);
        }
        if (format instanceof JsonLines json) {
            return "json" + describeKey(json.key());
        }
        if (format instanceof ParquetRows parquet) {
            return "parquet" + describeKey(parquet.key())
                    + (parquet.readsBinaryAsString() ? ", parquet.binary.as.string=true" : "");
        }
        if (format instanceof TextLines text) {
            return text.isUtf8() ? "utf8" : "text";
        }
        // The text of a user's format may contain an identity hash code.
        return format instanceof WholeFiles ? "whole" : format.getClass().getName();
    }

    private static String describeDialect(CsvLines csv) {
        Locale locale = csv.locale();
        return (csv.skippedLines() == 0 ? "" : ", csv.skip=" + csv.skippedLines())
                + (csv.names().isEmpty() ? "" : ", csv.names=" + csv.names())
                + (csv.nullTexts().isEmpty() ? "" : ", csv.nullstr=" + csv.nullTexts())
                // csv.escape.formulas is left out, so that a source can keep its earlier records by turning it off.
                + (csv.hasNullPadding() ? ", csv.null.padding=true" : "")
                + (locale == null
                        ? ""
                        : ", csv.locale=" + locale.toLanguageTag() + ", csv.locale.columns=" + csv.localeColumns());
    }

    private static String describeKey(@Nullable String key) {
        return key == null ? "" : ", key=" + key;
    }

    public static void checkMaxRecordBytes(int bytes) {
        if (bytes < 1 || bytes > LARGEST_RECORD_BYTES) {
            throw new IllegalArgumentException("max.record.bytes=" + bytes + ": expected 1 to " + LARGEST_RECORD_BYTES);
        }
    }
}
