/**
 * Backups of a running cluster through its listeners (docs/internals/design/backups.md).
 *
 * <pre>
 *   the command's thread                             each broker's maintenance thread
 *   RemoteBackup ─► Cut, Download ─ BackupRequest ─► BackupSessions ─► BackupSession ─► hard links
 * </pre>
 */
@NullMarked
package io.splashdam.broker.backup.remote;

import org.jspecify.annotations.NullMarked;
