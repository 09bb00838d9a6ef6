/**
 * {@code splashdam backup} and {@code splashdam restore}: copies of a data directory.
 *
 * <pre>
 *   BackupCommand, RestoreCommand (the flags) ─► io.splashdam.broker.backup ─► CopyReport (progress and result)
 * </pre>
 *
 * {@code NetworkBrokers} and {@code TopicRestore} connect them to a running cluster.
 */
@NullMarked
package io.splashdam.app.backup;

import org.jspecify.annotations.NullMarked;
