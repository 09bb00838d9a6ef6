/**
 * Reads the records of one text file, for {@code file.data} and {@code file.log}.
 *
 * <pre>
 *   TextFile: decompresses ─► FileBuffer ─► RecordReader: finds the header, splits and parses
 * </pre>
 *
 * An open file belongs to the thread of its task. {@code WriteEvents} has a thread that only wakes the task up.
 */
@NullMarked
package io.splashdam.connect.internal.file.read;

import org.jspecify.annotations.NullMarked;
