/**
 * Implements {@code LogFiles}. Depends on {@code file.read}.
 *
 * <pre>
 *   LogOptions ─► TailSource ── LogScan: which files are next ── LogIdentity: which file is which ─► RecordReader
 * </pre>
 *
 * An open source belongs to the thread of its task.
 */
@NullMarked
package io.splashdam.connect.internal.file.log;

import org.jspecify.annotations.NullMarked;
