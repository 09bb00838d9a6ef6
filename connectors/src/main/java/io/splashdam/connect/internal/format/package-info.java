/**
 * Converts between records and the content of files or requests: encodings, added fields, and the columns of CSV and Parquet.
 * Depends on the public formats and on {@code parse}. All classes are pure.
 *
 * <pre>
 *   bytes ─ TextEncoding.end ─► bytes of one record ─ toUtf8, parse ─► key and value, or the reason for the rejection
 * </pre>
 */
@NullMarked
package io.splashdam.connect.internal.format;

import org.jspecify.annotations.NullMarked;
