/**
 * {@code splashdam backup} and {@code splashdam restore}: copies of a data directory.
 *
 * <pre>
 *   BackupCommand, RestoreCommand (the flags) ─► io.splashdam.broker.backup ─► CopyReport (progress and result)
 * </pre>
 *
 * Both commands work on files of this machine; no address of a broker is needed.
 */
@NullMarked
package io.splashdam.app.backup;

import org.jspecify.annotations.NullMarked;
