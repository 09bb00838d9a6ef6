/**
 * Backups of a data directory, and their restore: {@code splashdam backup} and {@code splashdam restore}.
 *
 * <pre>
 *  Backup ─ request ─► running broker ─ hard links to all files at one moment ─► Backup ─ copies, then manifest ─► folder
 *  Restore: manifest ─► copies and checks every file ─► an ordinary data directory
 * </pre>
 *
 * Works on files alone and depends on no other package. The broker's part is {@code
 * io.splashdam.broker.maintenance.SnapshotRequests}.
 */
@NullMarked
package io.splashdam.broker.backup;

import org.jspecify.annotations.NullMarked;
