/**
 * Implements {@code DataFiles}. Depends on {@code file.read}, {@code format} and {@code table}, and recognizes the offsets of {@code file.log}.
 *
 * <pre>
 *   DataFileOptions ─► EventFileSource ── FileComparison: which files were edited ── NewLines: which lines are new ──┐
 *                  └─► TableFileSource ── TableReading: which rows have changed ─────────────────────────────────────┴─► DataFileReader
 * </pre>
 *
 * An open source belongs to the thread of its task.
 */
@NullMarked
package io.splashdam.connect.internal.file.data;

import org.jspecify.annotations.NullMarked;
